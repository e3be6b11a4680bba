// The engine for the JavaScript of other pages: `import { Run } from "https://…/playground.js"`; see docs/embedding.md.
import start, { Run, check, engine, linearize, list } from "./consensus-playground.js";

await start();

export { Run, check, engine, linearize, list };
