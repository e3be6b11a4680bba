// The script of a package: it opens the playground in a frame, and reports to the learning platform.

/**
 * The `detail` of the event `playground-result`, which the page dispatches on its window.
 * @typedef {object} Result
 * @property {"lesson" | "challenge" | "claim" | "practice-set"} kind a claim is one that a handout cannot judge
 * @property {string} id
 * @property {string} [link] the link to hand in, from its `#` on
 * @property {{right: number, of: number, pass: number}} [score]
 */

/**
 * The part of the SCORM 1.2 run-time API that the launcher uses.
 * @typedef {Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish",
 *   (...values: string[]) => string>} Api
 */

/**
 * Runs in the package. Its text is copied there, so it must use nothing outside itself.
 * @param {{start: string, tasks: string[]}} contents
 */
export function launch({ start, tasks }) {
  /** The greatest length of `cmi.suspend_data` and of `cmi.comments`. */
  const LONG_TEXT = 4096;
  const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));
  const status = /** @type {HTMLElement} */ (document.querySelector("p"));
  const began = Date.now();

  /**
   * Returns the API of the nearest window around `inner` that has one.
   * @param {any} inner
   * @returns {Api | undefined}
   */
  function apiAround(inner) {
    for (let outer = inner; outer; outer = outer.parent === outer ? null : outer.parent) {
      try {
        if (outer.API) return outer.API;
      } catch {
        // A window of another origin cannot be read, but one around it may be.
      }
    }
  }

  const found = apiAround(window) ?? apiAround(window.top?.opener);
  let api = String(found?.LMSInitialize("")) === "true" ? found : undefined;
  if (!api) status.textContent = "No learning platform is connected, so your result is not recorded.";
  const get = (/** @type {string} */ name) => String(api?.LMSGetValue(name) ?? "");
  const set = (/** @type {string} */ name, /** @type {string | number} */ value) => api?.LMSSetValue(name, `${value}`);

  // Earlier visits: a digit for each task that says whether it is done, and then the address of the page.
  const [, flags = "", address = ""] = /^([01]+)(\?.*)?$/.exec(get("cmi.suspend_data")) ?? [];
  const done = tasks.map((_, place) => flags.length === tasks.length && flags[place] === "1");
  const student = get("cmi.core.student_id");
  const opening = `${start}${student && `&student=${encodeURIComponent(student)}`}`;
  const counts = get("cmi.core.lesson_mode") !== "review";
  const finished = () => ["passed", "completed"].includes(get("cmi.core.lesson_status"));
  if (counts && ["", "not attempted"].includes(get("cmi.core.lesson_status"))) {
    set("cmi.core.lesson_status", "incomplete");
  }

  function commit() {
    const { search = "", hash = "" } = frame.contentWindow?.location ?? {};
    // The student may have gone on to a run that is no part of the homework.
    const places = /[?&](lesson|challenge|set)=/.test(search) ? [search + hash, search] : [];
    const texts = [...places, ""].map((place) => done.map(Number).join("") + place);
    set("cmi.suspend_data", texts.find((text) => text.length <= LONG_TEXT) ?? "");
    // Some platforms drop that data unless the visit ends this way.
    set("cmi.core.exit", "suspend");
    if (api) {
      const saved = String(api.LMSCommit("")) === "true";
      status.textContent = saved ? "" : "The learning platform has not recorded your result. Keep your link.";
    }
  }

  /** @param {number} share from 0 to 1 */
  function setScore(share) {
    set("cmi.core.score.min", 0);
    set("cmi.core.score.max", 100);
    set("cmi.core.score.raw", Math.round(share * 10_000) / 100);
  }

  /** @param {string} text */
  function handIn(text) {
    const earlier = get("cmi.comments");
    if (earlier.endsWith(text) || earlier.length + text.length > LONG_TEXT) return;
    set("cmi.comments", text);
    // Some platforms append to the comments. Others replace them, and would lose the links of the other challenges.
    if (tasks.length > 1 && earlier && get("cmi.comments") === text) set("cmi.comments", earlier + text);
  }

  /** @param {Result} result */
  function report({ kind, id, link, score }) {
    const place = tasks.indexOf(`${kind === "claim" ? "challenge" : kind}:${id}`);
    if (place < 0 || !counts) return;
    if (link) handIn(`${link} `);
    if (score) {
      setScore(score.right / score.of);
      set("cmi.core.lesson_status", score.right >= score.pass ? "passed" : "failed");
    } else if (kind !== "claim" && !finished()) {
      done[place] = true;
      const challenges = done.filter((_, place) => tasks[place].startsWith("challenge:"));
      if (challenges.length > 0) setScore(challenges.filter(Boolean).length / challenges.length);
      if (done.every(Boolean)) set("cmi.core.lesson_status", challenges.length > 0 ? "passed" : "completed");
    }
    commit();
  }

  function finish() {
    const seconds = Math.round((Date.now() - began) / 1000);
    const parts = [Math.min(seconds / 3600, 9999), (seconds / 60) % 60, seconds % 60];
    set("cmi.core.session_time", parts.map((part) => `${Math.floor(part)}`.padStart(2, "0")).join(":"));
    commit();
    api?.LMSFinish("");
    api = undefined;
  }

  frame.addEventListener("load", () => {
    frame.contentWindow?.addEventListener("playground-result", (event) => {
      report(/** @type {CustomEvent<Result>} */ (event).detail);
    });
  });
  frame.src = `playground.html${address || opening}`;
  api?.LMSCommit("");
  // Browsers may refuse a platform's requests while the page is closing.
  document.addEventListener("visibilitychange", () => document.hidden && commit());
  addEventListener("pagehide", finish);
}
