// Serves a built site on localhost, until its standard input closes: `node tools/bundler/serve.mjs FOLDER PORT`.
import { context } from "esbuild";

const [servedir, port] = process.argv.slice(2);
// A sandboxed frame has no origin, so it needs CORS to load modules.
const server = await (await context({})).serve({ servedir, host: "127.0.0.1", port: Number(port), cors: { origin: "*" } });
console.log(`\n  consensus playground: http://127.0.0.1:${server.port}/\n\n  Ctrl-C ends it.`);
process.stdin.on("end", () => process.exit()).resume();
