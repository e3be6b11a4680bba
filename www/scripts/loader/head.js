// The script at the top of the page. It runs before the page's content-security policy, also where `boot.js` cannot.
import { isShared } from "./shared.js";
import { explain, missingFeature, startFiles, watch } from "./trouble.js";

// A sandboxed frame has no origin, and there WebKit lets 'self' match nothing. So the frame gets the same policy with the
// page's host spelled out. The comment that is opened here hides the policy that follows this script.
if (POLICY && self.origin === "null" && location.protocol.startsWith("http")) {
  const policy = document.createElement("meta");
  policy.httpEquiv = "Content-Security-Policy";
  policy.content = POLICY.replace(/'self'/g, `'self' ${location.origin}`);
  document.write(`${policy.outerHTML}<!--`);
}

// Another address opens on something other than the picture in the HTML.
if (location.search.length > 1 || location.hash.length > 1) document.documentElement.dataset.elsewhere = "";

// The program is by far the largest file. The small ones come first: then the page shows something early, and the browser
// compiles the program while it arrives.
function preloadProgram() {
  for (const { url: href, type } of startFiles()) {
    if (type !== "application/wasm" || isShared(href)) continue;
    const link = { rel: "preload", as: "fetch", type, crossOrigin: "", fetchPriority: "high", href };
    document.head.append(Object.assign(document.createElement("link"), link));
  }
}
document.addEventListener("readystatechange", preloadProgram, { once: true });

watch();
if (missingFeature()) explain();
addEventListener("error", ({ target }) => target instanceof HTMLScriptElement && target.id === "boot" && explain(), true);
