// The page's side of a frame: it obeys the page around it, and reports to it. `src/browser/embed/host.rs` loads this in frames only.
import { loadCodeFor, programParts } from "./code.js";
import { promptCollector } from "./collector.js";
import { commands } from "./commands.js";
import { Height } from "./height.js";
import { forwardKeys } from "./keys.js";
import { Places } from "./places.js";
import { Sight } from "./sight.js";

/** @import { Remote } from "./commands.js" */
/** @import { Command, Report } from "./messages.js" */

/** By then the frame has started, so a collection does not delay it. */
const COLLECT_AFTER_MS = 1000;

/** @param {Report} report */
const post = (report) => parent.postMessage(report, "*");

/**
 * Connects the frame with its parent. Returns the function to call whenever the status may have changed.
 * @param {Remote} remote
 */
export function connect(remote) {
  const height = new Height((height) => post({ playground: "height", height }));
  const sight = new Sight(remote);
  const places = new Places(remote, sight, (place) => post({ playground: "place", place }));
  const known = commands(remote, { height, sight, places, forwardKeys: () => forwardKeys(post) });
  let reported = "";
  let queue = Promise.resolve();

  /** @param {Command} command */
  async function obey(command) {
    const { playground: name, id } = command;
    try {
      if (!Object.hasOwn(known, name)) throw `there is no command "${name}", only ${Object.keys(known).join(", ")}`;
      await loadCodeFor(remote, command);
      const result = (await known[name](command)) ?? remote.status();
      remote.publish();
      changed();
      post({ playground: "reply", id, result });
    } catch (error) {
      post({ playground: "reply", id, error: error instanceof Error ? error.message : String(error) });
    }
  }

  function changed() {
    sight.follow();
    places.follow();
    const status = remote.status();
    const text = JSON.stringify(status);
    if (status.kind === "loading" || text === reported) return;
    post(reported ? { playground: "change", status } : { playground: "ready", status, error: remote.refusal() });
    reported = text;
    height.follow(status);
  }

  addEventListener("message", async ({ source, data }) => {
    if (source !== parent || typeof data?.playground !== "string") return;
    // An element asks for this as it starts. Other commands must not wait in the queue while its code is downloaded.
    // `obey` reports a failure.
    if (data.playground === "paper") await loadCodeFor(remote, data).catch(() => {});
    queue = queue.then(() => obey(data));
  });
  programParts()?.addEventListener("stopped", () => post({ playground: "stopped" }));
  addEventListener("playground-result", (event) => {
    post({ playground: "result", result: /** @type {CustomEvent} */ (event).detail });
  });
  // Frames of another origin have a process of their own, in which the element cannot do this when it removes one.
  setTimeout(promptCollector, COLLECT_AFTER_MS);
  return changed;
}
