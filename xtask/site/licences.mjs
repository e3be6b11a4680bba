// The licences of the npm packages whose code is part of the site.
import { readdirSync, readFileSync } from "node:fs";

/**
 * Returns the text of `licences.txt`.
 * @param {Iterable<string>} packages
 */
export function licences(packages) {
  const texts = [...new Set(packages)].sort().map((name) => {
    const folder = new URL(`../../node_modules/${name}/`, import.meta.url);
    const { version, license } = JSON.parse(readFileSync(new URL("package.json", folder), "utf8"));
    const files = readdirSync(folder).filter((file) => /^licen[cs]e/i.test(file)).sort();
    return [`== ${name} ${version} (${license}) ==`, ...files.map((file) => readFileSync(new URL(file, folder), "utf8").trim())];
  });
  return `The playground is under MIT or Apache-2.0. It includes these npm packages.\n\n${texts.flat().join("\n\n")}\n`;
}
