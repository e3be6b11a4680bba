// What the element says.

export const TITLE = "Consensus playground";
export const LOADING = "Loading the consensus playground …";
export const TRY_AGAIN = "Try again";
export const NOT_PRINTED = "This figure was not ready. Wait a moment, then print again.";
export const NO_PAGE = 'The address of the playground is unknown: load embed.js with <script src>, or name it as page="…".';
export const FROM_DISK =
  'The playground cannot start from a folder on disk: serve these notes over HTTP, or name its single file as page="…".';
export const NO_SOURCE =
  "The element names nothing to show: give it a protocol, scenario, link, src or json attribute, since some site generators remove a script inside it.";
export const REMOVED = "The playground was removed from the page.";

/** @param {string} address */
export const notStarted = (address) => `The playground has not started yet: open ${address} to see why.`;

/** @param {string[]} sources */
export const severalSources = (sources) => `The element has ${sources.join(" and ")}: keep one of them.`;

/** @param {string} name */
export const empty = (name) => `The attribute ${name} is empty.`;

/**
 * @param {string} name
 * @param {string} value
 */
export const notATime = (name, value) => `The attribute ${name} expects milliseconds, such as 3500, not "${value}".`;

/**
 * @param {string} name
 * @param {string} value
 */
export const notANumber = (name, value) => `The attribute ${name} expects a whole number, not "${value}".`;

/**
 * @param {string} address
 * @param {string} cause
 */
export const notLoaded = (address, cause) => `${address} could not be loaded: ${cause}.`;
export const UNREACHABLE = "its host is unreachable, or does not allow this page to read it";
export const FILE_ON_DISK = "a page on disk cannot read files, so write the scenario inside the element";
export const WEB_PAGE = "the host sends a web page in its place";

/** @param {number} status */
export const answers = (status) => (status === 404 ? "there is no such file" : `the host answers ${status}`);

/**
 * Returns the page's reason for a refusal as a sentence. A reason that begins with a file or a field keeps its spelling.
 * @param {string} reason
 */
export function sentence(reason) {
  const text = /^[a-z]+ (?!expects)/.test(reason) ? reason[0].toUpperCase() + reason.slice(1) : reason;
  return /[.?!]$/.test(text) ? text : `${text}.`;
}
