// The figures for printing. A frame cannot start while the browser prints, so one hidden frame computes the figures of all
// elements beforehand, while the page is idle.
import { Connection } from "./connection.js";
import { withoutContent } from "./source.js";

/** @import { Paper, Place } from "../frame/messages.js" */
/** @import { Content } from "./source.js" */

/** The longest wait for an idle moment, ms. */
const IDLE_MS = 1000;
/** The longest wait for a visible frame that is opening, ms. */
const OPENING_MS = 5000;

/**
 * The hidden frame of each playground on this page, and the last job in its queue.
 * @type {Map<string, {connection: Connection, last: Promise<unknown>}>}
 */
const hidden = new Map();

/** @type {Promise<unknown>} Resolves when no visible frame is opening. */
let visibleFrames = Promise.resolve();

/**
 * Makes `idle` wait for a visible frame, so that the hidden one does not compete with it for the processor.
 * @param {Promise<unknown>} opened
 */
export function giveWayTo(opened) {
  const timeout = new Promise((done) => setTimeout(done, OPENING_MS));
  visibleFrames = Promise.allSettled([visibleFrames, Promise.race([opened, timeout])]).then(() => {});
}

/** Waits until the page and its visible frames have loaded, and the page is idle. */
export async function idle() {
  if (document.readyState !== "complete") await new Promise((done) => addEventListener("load", done, { once: true }));
  await visibleFrames;
  await new Promise((done) => {
    if (typeof requestIdleCallback === "function") requestIdleCallback(done, { timeout: IDLE_MS });
    else setTimeout(done, IDLE_MS / 4);
  });
}

/**
 * Opens the content in the hidden frame, and returns what is printed of it.
 * @param {Content} content
 * @param {() => boolean} isWanted Is asked when the content's turn has come.
 * @param {Place} [place]
 * @returns {Promise<Paper | undefined>}
 */
export function compute(content, isWanted, place) {
  const { search, hash } = content.address;
  const plain = { ...content, address: withoutContent(content.address) };
  const key = `${content.sandbox} ${plain.address}`;
  const queue = hidden.get(key) ?? { connection: start(plain), last: Promise.resolve() };
  const job = queue.last.then(async () => {
    if (!isWanted()) return undefined;
    // The element can still play if the code for figures cannot be loaded.
    if (!(await queue.connection.send("configure", { whole: true }).catch(() => false))) return undefined;
    await queue.connection.open(content, { address: content.inAddress ? search + hash : undefined, place });
    return queue.connection.send("paper").catch(() => undefined);
  });
  const last = job
    .catch(() => {})
    .then(() => {
      if (queue.last !== last) return;
      queue.connection.close();
      hidden.delete(key);
    });
  hidden.set(key, Object.assign(queue, { last }));
  return job;
}

/** @param {Content} content */
function start(content) {
  const connection = new Connection(content);
  connection.frame.style.display = "none";
  document.body.append(connection.frame);
  return connection;
}
