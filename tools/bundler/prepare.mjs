// Installs or names what a build needs, before the long compilation: `node tools/bundler/prepare.mjs`. Trunk runs it before each build.
// It imports no package, because it installs them.
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./folder.mjs";

const TARGET = "wasm32-unknown-unknown";

/** @param {string} name */
const text = (name) => (existsSync(join(ROOT, name)) ? readFileSync(join(ROOT, name), "utf8") : "");

/**
 * Returns what a command prints, or nothing if it fails. On Windows, only a shell can start npm.
 * @param {string} command
 */
const output = (command) => spawnSync(command, { cwd: ROOT, shell: true, encoding: "utf8" }).stdout.trim();

/**
 * Runs a command that installs something, and ends the build if it fails.
 * @param {string} what
 * @param {string} command
 */
function install(what, command) {
  console.log(`Installing ${what}: ${command}`);
  if (spawnSync(command, { cwd: ROOT, shell: true, stdio: "inherit" }).status !== 0) stop(`The page needs ${what}, and “${command}” failed.`);
}

/** @param {string} sentence */
function stop(sentence) {
  console.error(sentence);
  process.exit(1);
}

function checkNode() {
  const oldest = JSON.parse(text("package.json")).engines.node.replace(">=", "");
  if (process.versions.node.localeCompare(oldest, "en", { numeric: true }) < 0) {
    stop(`The page needs Node.js ${oldest} or newer, and this is ${process.versions.node}. Install it from https://nodejs.org.`);
  }
}

/** Trunk downloads a missing wasm-bindgen only after the compilation. */
function nameWasmBindgen() {
  const version = text("Cargo.lock").match(/name = "wasm-bindgen"\s+version = "(.*?)"/)?.[1];
  if (output("wasm-bindgen --version").split(" ")[1] === version) return;
  console.log(
    `wasm-bindgen ${version} is not on the search path, so Trunk will download it from GitHub unless it has a copy. ` +
      `Without access to GitHub, stop now and run: cargo install wasm-bindgen-cli --version ${version}`,
  );
}

checkNode();
if (!existsSync(join(output("rustc --print sysroot"), "lib/rustlib", TARGET))) install(`the Rust target ${TARGET}`, `rustup target add ${TARGET}`);

/** A copy of the lock file that was installed, so that a new one is noticed. `tools/xtask/src/tools.rs` keeps it, too. */
const INSTALLED = "node_modules/.installed-lock.json";
if (text(INSTALLED) !== text("package-lock.json")) {
  install("the packages of package.json", "npm ci --include=dev --no-audit --no-fund");
  copyFileSync(join(ROOT, "package-lock.json"), join(ROOT, INSTALLED));
}
nameWasmBindgen();
