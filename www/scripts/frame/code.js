// Loads the part of the program that a command needs, so that the command does not block the page.
import { PART } from "../loader/names.mjs";

/** @import { Parts } from "../loader/parts.js" */
/** @import { Remote } from "./commands.js" */
/** @import { Command } from "./messages.js" */

/** The commands that go beyond opening and playing a run. */
const LATER_COMMANDS = ["next", "previous", "figure", "paper"];

/**
 * @param {Remote} remote
 * @param {Command} command
 */
export async function loadCodeFor(remote, command) {
  /** @type {Parts | undefined} The single file has the whole program. */
  const parts = Reflect.get(globalThis, "playgroundParts");
  await parts?.tryLoad(requiredPart(remote, command));
}

/**
 * @param {Remote} remote
 * @param {Command} command
 */
function requiredPart(remote, { playground: name, link, file, address, place, captions }) {
  const minimum = place || captions || LATER_COMMANDS.includes(name) ? PART.embeds : PART.runs;
  const text = link ?? (file instanceof ArrayBuffer || file instanceof Uint8Array ? new TextDecoder().decode(file) : file);
  if (typeof text === "string") return Math.max(minimum, remote.partForText(text));
  return typeof address === "string" ? Math.max(minimum, remote.partForAddress(address)) : minimum;
}
