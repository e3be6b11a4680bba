// The text of the guide, and its blocks of code.
import { readFileSync } from "node:fs";

export const GUIDE = readFileSync(new URL("../../docs/your-own-protocol.md", import.meta.url), "utf8").replaceAll("\r\n", "\n");

/** Returns the blocks in this language. */
export const blocks = (language) => [...GUIDE.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, "gm"))].map((match) => match[1]);
