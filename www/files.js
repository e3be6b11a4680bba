// The site's own files. Everything that is loaded on demand comes through here, so that it also works offline and in the
// single file. Bundles import this module; Rust reaches it through `src/files.rs`.
import { hosted } from "./hosted.js";

/**
 * Where the files come from.
 * @typedef {object} Source
 * @property {(name: string) => Promise<Response>} file
 * @property {(name: string) => Promise<any>} load
 * @property {() => Worker} worker
 */

// Each bundle has its own copy of this module, and all share the source that was set first.
const shared = /** @type {{playgroundFiles?: Source}} */ (globalThis);
const source = (shared.playgroundFiles ??= hosted);

/**
 * Fetches a file by its path in the site, such as `lessons/paxos.json`.
 * @param {string} name
 */
export const file = (name) => source.file(name);

/**
 * Imports a bundle by its path in the site, such as `editor.js`.
 * @param {string} name
 */
export const load = (name) => source.load(name);
