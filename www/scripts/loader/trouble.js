// Finds out why the page cannot start. It must run in old browsers.
import { MIN_VERSIONS } from "./browsers.mjs";
import { lastPartForStart } from "./first-parts.js";
import { BINDINGS, PART_FILES, SINGLE_FILE } from "./names.mjs";

const EMPTY_PROGRAM = [0, 97, 115, 109, 1, 0, 0, 0];
/** A program that declares the type of a function that returns a vector. */
const VECTOR_PROGRAM = [...EMPTY_PROGRAM, 1, 5, 1, 96, 0, 1, 123];

/** The directives that have blocked a file of the page. The script in the head and `boot.js` share them. */
const shared = /** @type {{playgroundBlocked?: string[]}} */ (self);

/** Begins to note what a content-security policy blocks. */
export function watch() {
  // The page's own text says that scripts are blocked.
  const running = () => {
    const late = document.querySelector("#app .late");
    if (late) late.textContent = "This takes longer than usual. The program is still on its way.";
  };
  running();
  addEventListener("DOMContentLoaded", running);
  if (shared.playgroundBlocked) return;
  shared.playgroundBlocked = [];
  addEventListener("securitypolicyviolation", ({ blockedURI, disposition, effectiveDirective }) => {
    if (disposition !== "report" && blockedURI.startsWith(location.origin)) {
      shared.playgroundBlocked?.push(effectiveDirective.replace("-elem", ""));
    }
  });
}

/** Returns a sentence if the browser lacks something that the page needs. */
export function missingFeature() {
  if (typeof WebAssembly !== "object") {
    return "WebAssembly is switched off in this browser, as in Safari's Lockdown Mode, or the browser is too old for it.";
  }
  const features = {
    "the vector instructions of WebAssembly": WebAssembly.validate(new Uint8Array(VECTOR_PROGRAM)),
    "the CSS function color-mix()": CSS.supports("color", "color-mix(in oklab, red, red)"),
    "CSS subgrids": CSS.supports("grid-template-columns", "subgrid"),
    "the array methods of JavaScript 2023": "toSorted" in Array.prototype,
  };
  const missing = Object.entries(features).find(([, present]) => !present);
  return missing && `This browser lacks ${missing[0]}. ${updateAdvice()}`;
}

/** Says what to update. On an iPhone or iPad, every browser uses the engine of the system. */
function updateAdvice() {
  const { chrome, firefox, safari, ios } = MIN_VERSIONS;
  // An iPad identifies itself as a Mac, but no Mac has a touch screen.
  const isIos = /iPhone|iPad|iPod/.test(navigator.userAgent) || (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);
  if (isIos) return `Update iOS or iPadOS to ${ios} or later, under Settings, General, Software Update.`;
  return `Use Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}, or a newer one.`;
}

/** Returns the files without which the page cannot start, and the MIME type of each. The single file has none. */
export function startFiles() {
  const boot = document.querySelector("script#boot[src]");
  if (!(boot instanceof HTMLScriptElement)) return [];
  const [script, styles, program] = ["text/javascript", "text/css", "application/wasm"];
  const parts = PART_FILES.slice(0, lastPartForStart() + 1).map((name) => [name, program]);
  const types = { "boot.js": script, [BINDINGS]: script, "style.css": styles };
  return [...Object.entries(types), ...parts].map(([name, type]) => ({ name, type, url: new URL(name + new URL(boot.src).search, boot.src).href }));
}

/**
 * Replaces the page by the reason why it cannot start.
 * @param {string} [known] The reason, if the caller knows it.
 * @param {unknown} [error]
 */
export async function explain(known, error) {
  const reason = known ?? missingFeature() ?? (await hostTrouble());
  const unknown = `${error ? `The browser says: “${error}” ` : ""}Reload the page.`;
  const sentence = document.createElement("p");
  sentence.className = "cannot-start";
  sentence.setAttribute("role", "alert");
  sentence.textContent = `The playground could not start. ${reason ?? unknown}`;
  if (document.readyState === "loading") await new Promise((parsed) => addEventListener("DOMContentLoaded", parsed));
  const app = document.getElementById("app");
  if (!app) return;
  app.textContent = "";
  app.append(sentence);
  if (missingFeature()) return;
  const retry = Object.assign(document.createElement("button"), { className: "button retry-start", textContent: "Try again" });
  retry.addEventListener("click", () => location.reload());
  app.append(retry);
}

/** Returns a sentence if the host keeps the page from starting. */
export async function hostTrouble() {
  const files = startFiles();
  if (location.protocol === "file:" && files.length > 0) {
    return `This page needs a web server. From a disk, open ${SINGLE_FILE}, which is in the same folder.`;
  }
  const policy = "The content-security policy of its host";
  const compiles = await WebAssembly.compile(new Uint8Array(EMPTY_PROGRAM)).catch(() => undefined);
  if (!compiles) return `${policy} forbids WebAssembly. The host must add 'wasm-unsafe-eval' to script-src.`;
  const findings = await Promise.all(files.map(fileTrouble));
  // A violation is reported a moment after its request has failed.
  await new Promise((done) => setTimeout(done, 100));
  const blocked = [...new Set(shared.playgroundBlocked)].join(" and ");
  return blocked ? `${policy} blocks its files. The host must allow 'self' in ${blocked}.` : findings.find(Boolean);
}

/** @param {{name: string, type: string, url: string}} file */
async function fileTrouble({ name, type, url }) {
  const response = await fetch(url).catch(() => undefined);
  if (!response) {
    const arrives = await fetch(url, { mode: "no-cors" }).catch(() => undefined);
    if (!arrives) return `${name} could not be loaded. Check the connection, and reload the page.`;
    return self.origin === "null"
      ? "It is in a sandboxed frame, and its host does not send the header “Access-Control-Allow-Origin: *”. " +
          "Add the header on the host, or remove “sandbox” from the frame."
      : undefined;
  }
  response.body?.cancel();
  if (!response.ok) return `Its host answers the request for ${name} with status ${response.status}.`;
  const sent = (response.headers.get("Content-Type") ?? "").split(";")[0].toLowerCase();
  // The program loads under any type, but an HTML page in its place is the host's answer for a missing file.
  const fits = name.endsWith(".wasm") ? sent !== "text/html" : sent === type || (name.endsWith(".js") && /(java|ecma)script$/.test(sent));
  return fits ? undefined : `Its host sends ${name} with the MIME type “${sent}”. It must be “${type}”.`;
}
