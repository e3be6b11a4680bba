// What the site holds beside the program and the bundles.
import { interpreterWasm } from "./interpreter/build.mjs";

/** The bundles that a plain `<script src>` loads. All others are ES modules. */
export const CLASSIC_SCRIPTS = ["embed"];

/** The folders of `www/` that are copied as they are. */
export const FOLDERS = ["schemas", "lessons", "challenges", "decks", "exercises"];

/**
 * Files that are derived at build time: the path in the site, and a function that returns the content.
 * @type {Record<string, () => Uint8Array | string | Promise<Uint8Array | string>>}
 */
export const DERIVED = { "interpreter.wasm": interpreterWasm };
