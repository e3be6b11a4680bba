// The notices of the site, which the single file and the npm package also carry.
//
// The manual and the course notes add no notice: their Markdown is rendered and their code is coloured during the build, so
// the site includes no code of those libraries.
//
// A package under MIT or Apache-2.0 that has no licence file gets the names of its authors and the standard texts. Any
// other package without a licence file stops the build.
import { noticesText } from "./notices.mjs";
import { crateNotices, npmNotices } from "./packages.mjs";
import { quickJsNotices } from "./quickjs.mjs";
import { standardLibraryNotices } from "./rust.mjs";

/**
 * Returns the content of the site's `licences.txt`.
 * @param {Iterable<string>} packages The npm packages whose code is part of the site.
 */
export function licences(packages) {
  const crates = crateNotices({ name: "consensus-playground", target: "wasm32-unknown-unknown" });
  return noticesText([...quickJsNotices(), ...npmNotices(packages), ...crates, ...standardLibraryNotices()]);
}
