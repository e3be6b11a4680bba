// A learning platform with the rules of Moodle's `mod/scorm` for SCORM 1.2, as far as a package can notice them.

/**
 * Runs in the page of the platform, which gets `API`, its `server` and the switch `refuses`.
 *
 * - A request has the values that changed since the last request, whether or not that one arrived.
 * - A request that cannot reach the server is repeated as a beacon, whose fate is unknown, and counts as a success. Only an
 *   answer of the server that is an error counts as a failure.
 * - An attempt that is passed, completed or failed opens for review.
 * - Comments are appended, and the end of a visit turns "not attempted" into "completed".
 * - In its standard mode, a response has at most 255 characters.
 * @param {{stored?: Record<string, string>, preview?: boolean, standard?: boolean}} activity
 */
function platform({ stored = {}, preview = false, standard = false }) {
  const STATUS = "cmi.core.lesson_status";
  const mode = preview ? "browse" : ["passed", "completed", "failed"].includes(stored[STATUS]) ? "review" : "normal";
  const cmi = {
    [STATUS]: "not attempted",
    ...stored,
    "cmi.core.student_id": "s1",
    "cmi.core.lesson_mode": mode,
    "cmi.core.credit": mode === "normal" ? "credit" : "no-credit",
  };
  let requested = { ...cmi };
  const host = Object.assign(window, { server: { ...stored }, refuses: false, closing: false, ended: false });
  const commit = () => {
    const changed = Object.entries(cmi).filter(([name, value]) => requested[name] !== value && name !== "cmi.core.session_time");
    requested = { ...cmi };
    try {
      // Browsers forbid such a request while a page closes. The beacon then arrives if there is a connection.
      if (host.closing && !navigator.onLine) return "true";
      const request = new XMLHttpRequest();
      request.open("GET", "/package/imsmanifest.xml?store", false);
      if (!host.closing) request.send();
    } catch {
      return "true";
    }
    if (!host.refuses) Object.assign(host.server, Object.fromEntries(changed));
    return String(!host.refuses);
  };
  const API = {
    LMSInitialize: () => "true",
    LMSGetValue: (/** @type {string} */ name) => /** @type {Record<string, string>} */ (cmi)[name] ?? "",
    LMSSetValue(/** @type {string} */ name, /** @type {string} */ value) {
      const question = Number(/^cmi\.interactions\.(\d+)/.exec(name)?.[1] ?? 0);
      if (question > 0 && !(`cmi.interactions.${question - 1}.id` in cmi)) return "false";
      if (standard && name.endsWith(".student_response") && value.length > 255) return "false";
      host.closing ||= name === "cmi.core.session_time";
      const text = name.startsWith("cmi.core.score.") ? String(Number(value)) : value;
      Object.assign(cmi, { [name]: name === "cmi.comments" ? API.LMSGetValue(name) + text : text });
      return "true";
    },
    LMSCommit: commit,
    LMSFinish() {
      if (cmi[STATUS] === "not attempted") cmi[STATUS] = "completed";
      host.ended = true;
      return commit();
    },
  };
  Object.assign(window, { API });
}

/** The page of the platform. Its address has the activity as JSON behind the `#`. */
export const MOODLE = `<!doctype html><title>Platform</title><link rel="icon" href="data:,">
<script>(${platform})(JSON.parse(decodeURIComponent(location.hash.slice(1))));</script>
<iframe src="/package/index.html" title="Activity" width="1300" height="850"></iframe>`;

/**
 * Returns the interactions report for the student s1, as Moodle exports it.
 * @param {Record<string, string>} server
 */
export function interactionsReport(server) {
  const numbers = Object.keys(server).flatMap((name) => /^cmi\.interactions\.(\d+)\.id$/.exec(name)?.[1] ?? []);
  const headings = ["Name", "Username", "Email address", "Attempt", "Score", ...numbers.map((number) => `Response ${number}`)];
  const responses = numbers.map((number) => server[`cmi.interactions.${number}.student_response`] ?? "");
  const row = ["Mira Okafor", "s1", "mira@example.org", "1", server["cmi.core.score.raw"], ...responses];
  return `${headings.join("\t")}\n${row.join("\t").replaceAll("&", "&amp;")}\n`;
}
