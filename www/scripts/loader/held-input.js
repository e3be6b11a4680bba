// Delays a click or a key until the part of the program that handles it has arrived. Meanwhile the run plays on.
//
// `tests/e2e/profile/visits.mjs` operates the controls that are named here, which puts their code into these parts.
import { PART } from "./names.mjs";

/** The part that a click needs. The first selector that matches an ancestor decides; without one, it needs the rest. */
const CLICKS = /** @type {const} */ ([
  [PART.first, "#play, #suggestion.intervenes, #scrub, select, form.command, #protocol, .panel .icon, a[target]"],
  [PART.runs, ".card[id^=protocol-][aria-pressed]"],
  [PART.rest, "a[href], .choices.offered"],
  [PART.lessons, ".lesson .choices .card"],
  [PART.embeds, ".embed, .lesson"],
]);
/** A click elsewhere does nothing, or only closes a popover. */
const CLICKABLE = "#app [data-event] :is(a, button, input, label, summary, canvas, [role=button], .stage)";

/** The keys that open the search and a dialog, and those that move or change the run. */
const [TOOL_KEYS, RUN_KEYS] = [/^[/?]$/, /^(Arrow(Left|Right)|Page(Up|Down)|Home|End|[.,clzp])$/];

/**
 * Returns the part that handles an event.
 * @param {Event} event
 */
function requiredPart(event) {
  const { target } = event;
  // The browser's history can lead to any screen.
  if (!(target instanceof Element)) return PART.rest;
  if (event instanceof KeyboardEvent) {
    if (event.ctrlKey || event.altKey || event.metaKey || target.closest("form.command, select")) return PART.first;
    if (TOOL_KEYS.test(event.key)) return PART.rest;
    return RUN_KEYS.test(event.key) ? PART.embeds : PART.first;
  }
  if (!target.closest(CLICKABLE)) return PART.first;
  return CLICKS.find(([, selector]) => target.closest(selector))?.[0] ?? PART.rest;
}

/**
 * Returns a function that dispatches an event again.
 * @param {Event} event
 */
function replayOf(event) {
  const { target, type } = event;
  if (event instanceof KeyboardEvent) return () => target?.dispatchEvent(new KeyboardEvent(type, event));
  if (event instanceof MouseEvent) return () => target?.dispatchEvent(new MouseEvent(type, event));
  // The page may write its present run into the address meanwhile.
  const [address, state] = [location.href, history.state];
  return () => {
    history.replaceState(state, "", address);
    dispatchEvent(new PopStateEvent(type, { state }));
  };
}

/**
 * Holds back each request whose part is missing, and says so. A later click replaces the request that waits.
 * @param {import("./parts.js").Parts} parts
 */
export function holdInput(parts) {
  /** @type {Event | undefined} */
  let held;
  const status = Object.assign(document.createElement("p"), { className: "still-loading" });
  status.setAttribute("aria-live", "polite");
  document.querySelector("#app")?.after(status);

  /** @param {Event | undefined} event */
  function setHeld(event) {
    held = event;
    status.textContent = held ? "Still loading …" : "";
  }

  /** @param {Event} event */
  async function intercept(event) {
    const part = requiredPart(event);
    if (parts.has(part) && !(held && event.type === "keydown" && part > PART.first)) {
      if (held && event.type === "click" && event.target instanceof Element && event.target.closest(CLICKABLE)) setHeld(undefined);
      return;
    }
    event.stopImmediatePropagation();
    event.preventDefault();
    // The letters that follow "/" are meant for the search, and are no shortcuts.
    if (held && event.type === "keydown") return;
    const replay = replayOf(event);
    setHeld(event);
    await parts.load(part);
    if (held !== event) return;
    setHeld(undefined);
    replay();
  }

  for (const type of ["click", "keydown", "popstate"]) addEventListener(type, intercept, { capture: true });
}
