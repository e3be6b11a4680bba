// Lighthouse's scores of the built page, on a host that compresses its files: `cargo xtask lighthouse`.
import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { PART_FILES } from "../../www/scripts/loader/names.mjs";
import { browserPath, FLAGS, serve } from "./lib.mjs";

/** The required score of each category. */
const LEAST = { performance: 95, accessibility: 100, "best-practices": 100, seo: 0 };

/** Returns the report of one visit with a fresh profile. */
async function visit(url) {
  const options = ["--preset=desktop", "--output=json", "--quiet", `--chrome-flags=--headless ${FLAGS.join(" ")}`];
  const environment = { ...process.env, CHROME_PATH: browserPath() };
  const lighthouse = spawn("lighthouse", [url, ...options], { env: environment, stdio: ["ignore", "pipe", "inherit"] });
  const ended = new Promise((resolve, reject) => lighthouse.on("error", reject).on("close", resolve));
  const [report, status] = await Promise.all([text(lighthouse.stdout), ended]);
  if (status !== 0) throw new Error(`lighthouse ended with ${status}`);
  return JSON.parse(report);
}

/** Returns the audits with the largest losses in a category, as lines. */
function costs({ auditRefs }, audits) {
  const lost = ({ id, weight }) => weight * (1 - (audits[id].score ?? 1));
  const costly = auditRefs.filter((audit) => lost(audit) > 0).sort((a, b) => lost(b) - lost(a));
  return costly.map(({ id }) => {
    const { title, displayValue, details } = audits[id];
    const where = (details?.items ?? []).map(({ node, description }) => node?.snippet ?? description);
    return [`${id}: ${title}`, displayValue, ...where].filter(Boolean).join("; ");
  });
}

/** Prints the scores of the page at an address; returns whether they are high enough. */
async function judge(title, url) {
  const { categories, audits, runtimeError } = await visit(url);
  if (runtimeError) throw new Error(`lighthouse: ${runtimeError.message}`);
  console.log(title);
  let good = true;
  for (const [name, least] of Object.entries(LEAST)) {
    const score = Math.round(categories[name].score * 100);
    console.log(`  ${name.padEnd(14)}  ${String(score).padStart(3)}  ${least ? `≥ ${least}` : ""}`.trimEnd());
    for (const line of costs(categories[name], audits)) console.log(`      ${line}`);
    good &&= score >= least;
  }
  return good;
}

const host = await serve({ compress: true });
try {
  // The host compresses a file when it is first asked for, which takes seconds.
  for (const part of PART_FILES) await fetch(host.url + part, { headers: { "accept-encoding": "br" } });
  const page = await judge("the page", host.url);
  const embedded = await judge("the page as it is embedded", `${host.url}?view=embed`);
  if (!page || !embedded) process.exitCode = 1;
} finally {
  await host.close();
}
