// Delays a click, a key or a choice in a menu until the part of the program that handles it has arrived. Meanwhile the run plays on.
//
// `tests/e2e/profile/visits.mjs` operates the controls that are named here, which puts their code into these parts.
import { stop } from "./downloads.js";
import { PART } from "./names.mjs";
import { showNotice } from "./notice.js";

/** The part that a click needs. The first selector that matches an ancestor decides; without one, it needs the rest. */
const CLICKS = /** @type {const} */ ([
  [PART.first, "#play, #scrub, select, form.command input, a[target]"],
  [PART.runs, "#suggestion.intervenes, #protocol, .panel :is(.icon, summary), .card[id^=protocol-][aria-pressed]"],
  [PART.rest, "a[href], .choices.offered, #settings, form.command"],
  [PART.lessons, ".lesson .choices .card"],
  [PART.embeds, ".embed"],
]);
/** The other controls of the opening run. For its protocol, their code is in the part that loads next. */
const OPENING_CONTROLS = `.page[data-protocol=raft]:not(.embed) :is(
  .beat-step, .changes, .node, .closer, #close-details, #network, #nodes, .panel :is(.numbers, .three), #network-step, #repair, #add-fault,
  #whole-text, dialog .head, #fault-list, #take-over, #actions > .options > :is(:first-child, :last-child))`;
/** A click elsewhere does nothing, or only closes a popover. */
const CLICKABLE = "#app [data-event] :is(a, button, input, label, summary, canvas, [role=button], .stage)";

/** The keys that move or change the run, or close something. */
const RUN_KEYS = /^(Arrow(Left|Right)|Page(Up|Down)|Home|End|Escape|[.,clzp])$/;

/** @param {Event} event */
const isClickOnControl = ({ type, target }) => type === "click" && target instanceof Element && target.closest(CLICKABLE) !== null;

/** @param {Event} event */
const isChoice = ({ type }) => type === "input" || type === "change";

/**
 * Returns the key of an event, or "" if it has none or is a shortcut of the browser.
 * @param {Event} event
 */
const plainKey = (event) => (event instanceof KeyboardEvent && !event.ctrlKey && !event.altKey && !event.metaKey ? event.key : "");

/**
 * Returns whether the browser's own response to an event is enough for now: it moves the focus, types, or makes a click.
 * @param {Event} event
 */
function isLeftToBrowser(event) {
  const togglesPlayback = plainKey(event) === " " && event.target === document.body;
  return event.type.startsWith("focus") || (event.type === "keydown" && !togglesPlayback);
}

/**
 * Returns the part that handles an event.
 * @param {Event} event
 */
function requiredPart(event) {
  const { target } = event;
  const isEmbed = document.querySelector(".embed") !== null;
  const anyScreen = isEmbed ? PART.embeds : PART.rest;
  if (event.type.startsWith("focus")) return PART.first;
  if (event.type === "popstate" || !(target instanceof Element)) return anyScreen;
  if (isChoice(event)) return target.matches("select, [type=range]") ? anyScreen : PART.first;
  if (isClickOnControl(event) && target.closest(OPENING_CONTROLS) && document.querySelector(".steady")) return PART.runs;
  if (isClickOnControl(event)) return CLICKS.find(([, selector]) => target.closest(selector))?.[0] ?? PART.rest;
  const key = target.closest("form.command, select") ? "" : plainKey(event);
  if (key === "?" || (key === "/" && !isEmbed)) return PART.rest;
  if (!RUN_KEYS.test(key)) return PART.first;
  // After the last step of a lesson comes the list of lessons, and the next slide can show anything.
  return document.querySelector(".lesson, .deck") ? anyScreen : PART.embeds;
}

/**
 * Names the control or the key of an event, followed by a space, or returns "".
 * @param {Event} event
 */
function describe(event) {
  const control = event.type === "click" && event.target instanceof Element ? event.target.closest("a, button, label, summary") : null;
  const name = plainKey(event) || (control?.querySelector("b") ?? control)?.textContent?.trim() || control?.getAttribute("aria-label");
  return name ? `“${name}” ` : "";
}

/**
 * Returns a function that dispatches an event again.
 * @param {Event} event
 */
function replayOf(event) {
  const { target, type } = event;
  // The browser closes a dialog only for a real key.
  const dialog = plainKey(event) === "Escape" && target instanceof Element && target.closest("dialog");
  if (dialog) return () => dialog.close();
  if (event instanceof KeyboardEvent) return () => target?.dispatchEvent(new KeyboardEvent(type, event));
  if (event instanceof MouseEvent) return () => target?.dispatchEvent(new MouseEvent(type, event));
  if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) {
    // A playing run moves its slider meanwhile.
    const { value } = target;
    return () => Object.assign(target, { value }).dispatchEvent(new Event(type, event));
  }
  // The page may write its present run into the address meanwhile.
  const [address, state] = [location.href, history.state];
  return () => {
    history.replaceState(state, "", address);
    dispatchEvent(new PopStateEvent(type, { state }));
  };
}

/**
 * Returns whether an event takes the place of one that waits. All keys wait, and so do a sent command and each control's last choice.
 * @param {Event} event
 * @param {Event} earlier
 */
function replaces(event, earlier) {
  if (event.type !== earlier.type || event.type === "keydown") return false;
  const isCommand = earlier.target instanceof Element && earlier.target.closest("form.command") !== null;
  return event.target === earlier.target || !(isChoice(event) || isCommand);
}

/**
 * Holds back each request whose part is missing, and says so.
 * @param {import("./downloads.js").PageParts} parts
 */
export function holdInput(parts) {
  /** @type {Event[]} */
  let held = [];
  const status = Object.assign(document.createElement("p"), { className: "still-loading" });
  status.setAttribute("aria-live", "polite");
  const removeStatus = showNotice(status);
  parts.addEventListener("added", () => parts.has(PART.rest) && !parts.isStopped && removeStatus());
  parts.addEventListener("stopped", () => {
    document.querySelector("#app")?.toggleAttribute("inert", true);
    status.textContent = "Still loading …";
  });

  /** @param {Event[]} events */
  function setHeld(events) {
    held = events;
    status.textContent = held.length > 0 ? `Still loading ${describe(held[held.length - 1])}…` : "";
  }

  /**
   * Returns whether an event only continues one that waits: the second half of a double click, or text for the search.
   * @param {Event} event
   */
  function continuesHeld(event) {
    if (event instanceof MouseEvent) return event.detail > 1 && held.some(({ target }) => target === event.target);
    return plainKey(event).length === 1 && held.some((earlier) => plainKey(earlier) === "/");
  }

  /** @param {Event} event */
  async function intercept(event) {
    if (event.target instanceof Element && event.target.closest(".not-loaded")) return;
    if (parts.isStopped) return event.stopImmediatePropagation();
    if (continuesHeld(event)) return stop(event);
    const part = requiredPart(event);
    // The program's handlers for keys and for the focus are spread over several parts.
    if (part === PART.first && !parts.has(PART.embeds) && isLeftToBrowser(event)) return event.stopImmediatePropagation();
    if (parts.has(part)) return;
    stop(event);
    const replay = replayOf(event);
    setHeld([...held.filter((earlier) => !replaces(event, earlier)), event]);
    await parts.load(part);
    // The page renders between two requests.
    await new Promise((resolve) => setTimeout(resolve));
    if (!held.includes(event) || parts.isStopped) return;
    setHeld(held.filter((other) => other !== event));
    replay();
  }

  for (const type of ["click", "keydown", "input", "change", "popstate", "focusin", "focusout"]) addEventListener(type, intercept, true);
}
