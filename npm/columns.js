// The flags that choose the columns of a table.

const TEXTS = /** @type {const} */ ({ type: "string", multiple: true });

export const COLUMN_FLAGS = { "name-column": TEXTS, "answer-column": TEXTS };

/**
 * Returns the flags as options of `gradeClass` and `readSubmissions`.
 * @param {{"name-column"?: string[], "answer-column"?: string[]}} flags
 */
export function chosenColumns(flags) {
  return { nameColumn: flags["name-column"], answerColumn: flags["answer-column"] };
}

/**
 * Returns what `work` returns. An error that asks for one of these options names the flag instead.
 * @template T
 * @param {() => T} work
 */
export function withFlags(work) {
  try {
    return work();
  } catch (error) {
    throw new Error(/** @type {Error} */ (error).message.replace(/the option (\w+)Column$/, "--$1-column"), { cause: error });
  }
}
