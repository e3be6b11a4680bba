// The worker that runs the checker. The page hands it its own program, which is compiled already.
import "./files.js";
import start from "./consensus-playground.js";

const program = new Promise((hear) => addEventListener("message", hear, { once: true }));
postMessage(null);
await start({ module_or_path: (await program).data });
