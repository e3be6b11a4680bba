// Writes the licences for an archive of `consensus`, as built on this system with these features:
// `node tools/bundler/licences/cli.mjs FOLDER [FEATURE…]`. It needs no npm packages.
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LICENCES } from "../../../www/scripts/loader/names.mjs";
import { noticesText, OWN, ROOT } from "./notices.mjs";
import { crateNotices } from "./packages.mjs";
import { askRust, standardLibraryNotices } from "./rust.mjs";

const [folder, ...features] = process.argv.slice(2);
if (!folder) {
  console.error("Usage: node tools/bundler/licences/cli.mjs FOLDER [FEATURE…]");
  process.exit(2);
}

const crates = crateNotices({ name: "consensus-cli", target: askRust("host-tuple"), features });
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, LICENCES), noticesText([...crates, ...standardLibraryNotices()]));
for (const file of Object.values(OWN)) copyFileSync(new URL(file, ROOT), join(folder, file));
