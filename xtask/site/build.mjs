// Completes the site around the program that Trunk has built: `node xtask/site/build.mjs [FOLDER]`.
// Trunk runs it after each build. It needs no Rust, and can be run again on a site that is complete.
import { build } from "esbuild";
import { cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { CLASSIC_SCRIPTS, DERIVED, FOLDERS } from "./contents.mjs";

const www = fileURLToPath(new URL("../../www", import.meta.url));
const site = resolve(process.argv[2] ?? process.env.TRUNK_STAGING_DIR ?? join(www, "../dist"));

const bundles = readdirSync(www).filter((name) => existsSync(join(www, name, "index.js")));
await Promise.all([
  ...["boot", "worker", "playground"].map((name) => bundle(name, `${name}.js`)),
  ...bundles.map((name) => bundle(name, `${name}/index.js`)),
]);
for (const folder of FOLDERS.filter((folder) => existsSync(join(www, folder)))) {
  cpSync(join(www, folder), join(site, folder), { recursive: true });
}
for (const [name, derive] of Object.entries(DERIVED)) {
  mkdirSync(dirname(join(site, name)), { recursive: true });
  writeFileSync(join(site, name), await derive());
}

/**
 * @param {string} name
 * @param {string} entry
 */
function bundle(name, entry) {
  return build({
    entryPoints: [join(www, entry)],
    outfile: join(site, `${name}.js`),
    bundle: true,
    minify: true,
    format: CLASSIC_SCRIPTS.includes(name) ? "iife" : "esm",
    external: ["./consensus-playground.js", "node:*"],
    logLevel: "warning",
  });
}
