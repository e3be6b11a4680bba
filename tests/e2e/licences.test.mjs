// The notices cover all that the site and the command line include. The tests of each download check that it carries them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { filesIn } from "../../tools/bundler/folder.mjs";
import { packageNotice } from "../../tools/bundler/licences/packages.mjs";
import { DIST } from "./server.mjs";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "licences-"));
const SITE = readFileSync(join(DIST, "licences.txt"), "utf8");
const run = (program, ...words) => execFileSync(program, words, { cwd: ROOT, encoding: "utf8" });

after(() => rmSync(folder, { recursive: true }));

const TERMS = /Permission is (hereby )?granted|Permission to use|Redistribution and use|Apache License|public domain/i;

/** Returns the text under the title that begins with `name`, and the texts to which it refers. */
function notice(notices, name) {
  const text = notices.split(/^== /m).find((section) => section.startsWith(`${name} `)) ?? "";
  const earlier = [...text.matchAll(/^For “.*”, see (.*) above\.$/gm)].map(([, title]) => notices.split(`== ${title} ==`)[1]);
  return [text, ...earlier.map((rest) => rest.split(/^== /m)[0])].join("\n");
}

const withoutNotice = (notices, names) => [...names].filter((name) => !TERMS.test(notice(notices, name)));

/** Returns the crates of others that Cargo links into a program, each as its name and version. */
function linkedCrates(...selection) {
  const tree = run("cargo", "tree", "--locked", "--edges=normal,no-proc-macro", "--prefix=none", ...selection);
  return [...tree.matchAll(/^(?!consensus-)(\S+) v(\S+)/gm)].map(([, name, version]) => `${name} ${version}`);
}

test("the site has a notice for each crate in its program", () => {
  const linked = linkedCrates("--package=consensus-playground", "--target=wasm32-unknown-unknown");
  // The program itself names the source files in which it can panic.
  const program = readFileSync(join(DIST, "consensus-playground_bg.wasm"), "latin1");
  const paths = program.matchAll(/registry[/\\]src[/\\][^/\\]+[/\\]([\w-]+?)-(\d+\.\d+\.\d+[^/\\]*)[/\\]src/g);
  const named = [...paths].map(([, name, version]) => `${name} ${version}`);
  assert(linked.some((name) => name.startsWith("yew ")));
  const ofLibrary = (name) => SITE.includes(`== ${name.replace(" ", "-")}, a dependency of the Rust standard library`);
  assert.deepEqual(withoutNotice(SITE, new Set([...linked, ...named.filter((name) => !ofLibrary(name))])), []);
  assert.match(notice(SITE, "Rust standard library"), /The Rust Project Developers/);
});

test("the site has a notice for each npm package that it imports, and for the interpreter", () => {
  const { packages } = JSON.parse(readFileSync(join(ROOT, "package-lock.json"), "utf8"));
  const sources = filesIn(join(ROOT, "www")).filter(([path]) => /\.m?js$/.test(path)).map(([, bytes]) => bytes);
  const imports = sources.join("\n").matchAll(/(?:from |import\(?) ?"((?:@[\w.-]+\/)?[\w.-]+)/g);
  const names = new Set([...imports].map(([, name]) => name).filter((name) => packages[`node_modules/${name}`]));
  assert(names.has("@codemirror/view"));
  names.add("quickjs-wasi");
  // A package may list a dependency that the imported part of it leaves out. These are certain to be in the editor.
  for (const name of Object.keys(packages["node_modules/@codemirror/view"].dependencies)) names.add(name);
  assert.deepEqual(withoutNotice(SITE, [...names].map((name) => `${name} ${packages[`node_modules/${name}`].version}`)), []);
  assert.match(notice(SITE, "QuickJS-NG"), /Fabrice Bellard[^]*Permission is hereby granted/);
  assert.deepEqual(withoutNotice(SITE, ["Consensus playground", "wasi-libc,", "musl,", "cloudlibc,"]), []);
});

test("a package without a licence file gets the standard texts, or stops the build", () => {
  const bare = join(folder, "bare");
  mkdirSync(join(bare, "vendor"), { recursive: true });
  const under = (license) => packageNotice(bare, { name: "bare", version: "1.0.0", license, authors: ["Its authors"] }).texts;
  assert.match(under("MIT/Apache-2.0").join("\n"), /^Copyright \(c\) Its authors\nMIT License\s+Permission[^]*Apache License/);
  for (const license of [undefined, "BSD-3-Clause", "MIT OR Apache-2.0 AND Zlib"]) {
    assert.throws(() => under(license), /bare 1\.0\.0 has no licence file/);
  }
  writeFileSync(join(bare, "COPYING"), "own");
  writeFileSync(join(bare, "vendor/LICENSE.md"), "included");
  assert.deepEqual(under("BSD-3-Clause"), ["own", "included"]);
});

test("an archive of the command line has a notice for each crate that the release links", () => {
  const workflow = readFileSync(join(ROOT, ".github/workflows/release.yml"), "utf8");
  const [, built] = workflow.match(/cargo build .*--features (\S+)/);
  const [, script, features] = workflow.match(/node (\S+cli\.mjs) "\$NAME" (.*)/);
  const archive = join(folder, "consensus");
  run(process.execPath, script, archive, ...features.split(" "));
  assert.deepEqual(readdirSync(archive).sort(), ["LICENSE-APACHE", "LICENSE-MIT", "licences.txt"]);
  const notices = readFileSync(join(archive, "licences.txt"), "utf8");
  const linked = linkedCrates("--package=consensus-cli", `--features=${built}`);
  assert(linked.some((name) => name.startsWith("resvg ")));
  assert.deepEqual(withoutNotice(notices, [...linked, "Rust standard library"]), []);
  assert.match(notice(notices, "libmimalloc-sys"), /Microsoft/, "the C library inside the crate");
  assert.match(notice(notices, "dejavu"), /Bitstream/, "the fonts inside the crate");
});
