// The messages between a frame and the page around it, as types. docs/embedding.md describes them.

/**
 * What a frame shows at one moment.
 * @typedef {object} Status
 * @property {"loading" | "run" | "lesson" | "challenge" | "practice" | "homework" | "list"} kind
 * @property {string} title The title of the scenario, the lesson or the challenge.
 * @property {number} event The number of events up to the cursor.
 * @property {number} ms The virtual time.
 * @property {string} hash The hash of the trace up to the cursor.
 * @property {boolean} playing
 * @property {string} beat The title of the beat that is being told; otherwise empty.
 * @property {boolean} ended Whether the run rests at its end.
 * @property {number} step The step of a lesson, from 1; otherwise 0.
 */

/**
 * What `open` opens. Without a `link`, a `scenario`, a `file` or an `address`, the present run stays.
 * @typedef {object} Source
 * @property {string} [address] The address of a lesson, a challenge, a practice question, the map or choices, from its `?` on.
 * @property {string} [link]
 * @property {string} [scenario] The name of a scenario that comes with the playground.
 * @property {string | ArrayBuffer} [file] The content of a scenario, a lesson or a challenge.
 * @property {string} [heading] The heading of a run.
 * @property {number} [at] The virtual time at which the run opens, ms.
 * @property {number[]} [stops] The virtual times at which `next` and `previous` stop, ms.
 * @property {Array<{event?: number, beat?: number, at?: number, text: string}>} [captions] The author's texts, each with the event or the
 *   virtual time (ms) at which the run stops for it.
 * @property {Place} [place] Where the visitor has left the same content.
 */

/**
 * Where a visitor is: the moment, the interventions, and the step of a lesson with its answer. Only a frame reads the text.
 * @typedef {{text: string, playing: boolean}} Place
 */

/**
 * What is printed in place of a frame.
 * @typedef {{title: string, svg?: string, words: Words}} Paper
 */

/** @typedef {Array<string | Part>} Words */
/** @typedef {{tag: string, columns: number, words: Words}} Part An element, and the columns that it spans in a table. */

/**
 * A message to a frame: the name of a command, and its arguments.
 * @typedef {{playground: string, id?: unknown, [argument: string]: unknown}} Command
 */

/**
 * A message from a frame.
 * @typedef {{playground: "ready", status: Status, error?: string}
 *   | {playground: "reply", id: unknown, result?: any, error?: string}
 *   | {playground: "change", status: Status}
 *   | {playground: "stopped"}
 *   | {playground: "height", height: number}
 *   | {playground: "place", place?: Place}
 *   | {playground: "result", result: object}
 *   | {playground: "key", key: string, keyCode: number}} Report
 */

export {};
