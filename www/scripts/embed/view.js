// What an element displays: a sentence, a figure or the frame.
import { nodesOf, turnIfWide } from "./printed.js";
import { usualHeight } from "./room.mjs";
import { centreSlide, heightOnSlide } from "./slide.js";
import * as words from "./words.js";

/** @import { Paper } from "../frame/messages.js" */

/** The least scale at which a frame is shown so that the text below it stays in place. */
const LEAST_SCALE = 0.8;

// The host's own rules for the element win over those for `:host`.
const STYLE = `
:host { display: block; position: relative; margin-block: 1em; overflow: clip; break-inside: avoid; }
:host([hidden]) { display: none; }
.box { display: flow-root; height: 100%; outline-offset: -2px; }
iframe { position: absolute; inset: 0; width: 100%; border: 0; border-radius: 6px; transform-origin: top; }
.box:not(.ready) iframe { opacity: 0; pointer-events: none; }
.box > p { margin: 0; padding: 12px 16px; font: 16px/1.45 system-ui, sans-serif; text-align: start; overflow-wrap: anywhere; }
.error > p { border-inline-start: 4px solid #c8551b; }
button { min-height: 32px; margin: 8px 20px; font: 16px system-ui, sans-serif; }
img { display: none; max-width: 100%; max-height: 100%; margin: auto; }
.loading img[src] { display: block; opacity: 0.4; }
.ready > p, .loading[data-figure] > p, .box > .unprinted, .words, slot, ::slotted(:not([data-at], [data-event])) { display: none; }
@media print {
  :host { height: auto !important; }
  iframe, button, .loading > p { display: none; }
  .box img[src] { display: block; max-height: 85vh; opacity: 1; }
  .words, slot { display: block; font: 10pt/1.35 system-ui, sans-serif; text-align: start; }
  .words :is(p, ul, ol, dl, table) { margin-block: 0.4em; }
  slot { font-size: 0; }
  ::slotted(:is([data-at], [data-event])) { font-size: 10pt !important; }
  .box:not([data-figure]) ::slotted(img) { display: block !important; max-width: 100%; margin: auto; }
  .heading { font-weight: bold; }
  table { margin-inline: 1px; border-collapse: collapse; font-size: 8pt; }
  th, td { padding: 2px 4px; border: 1px solid #888; font-weight: normal; text-align: start; }
  .box:not(.error, [data-figure], [data-words], [data-still]) > .unprinted { display: block; }
}
@media print and (orientation: portrait) {
  .box img.sideways[src] {
    width: var(--length); max-width: none; max-height: none; rotate: -90deg;
    margin: calc((var(--length) - var(--breadth)) / 2) calc(50% - var(--length) / 2);
  }
}`;

/** The shadow tree of an element. */
export class View {
  #host;
  #box = document.createElement("div");
  #sentence = document.createElement("p");
  #retry = Object.assign(document.createElement("button"), { type: "button", textContent: words.TRY_AGAIN });
  #figure = new Image();
  #words = Object.assign(document.createElement("div"), { className: "words" });
  /** Holds the height. A style attribute on the element would overrule the host's rules. */
  #size = new CSSStyleSheet();
  #root;
  /** @type {HTMLIFrameElement | undefined} */
  #frame;
  /** @type {number | undefined} The height that the frame needs, px. */
  #needed;
  /** The width and the attributes for which the element has its height. */
  #setting = "";
  /** Whether those have changed since the frame was last measured. */
  #rearranged = false;

  /**
   * @param {HTMLElement} host
   * @param {Element} probe
   */
  constructor(host, probe) {
    this.#host = host;
    const style = new CSSStyleSheet();
    style.replaceSync(STYLE);
    const unprinted = Object.assign(document.createElement("p"), { className: "unprinted", textContent: words.NOT_PRINTED });
    this.#figure.addEventListener("load", () => turnIfWide(this.#figure));
    this.#box.setAttribute("role", "group");
    // The slot prints the author's captions, and the still until there is a figure.
    const slot = document.createElement("slot");
    slot.addEventListener("slotchange", () => {
      const still = host.querySelector(":scope > img");
      // A lazy image would never load, because it is not displayed.
      still?.setAttribute("loading", "eager");
      this.#box.toggleAttribute("data-still", still !== null);
    });
    this.#box.append(this.#sentence, unprinted, this.#words, this.#figure, slot);
    this.#root = host.attachShadow({ mode: "open" });
    this.#root.adoptedStyleSheets = [style, this.#size];
    this.#root.append(probe, this.#box);
  }

  /** Says that the content is on its way, or shows its figure. The focus stays in the element when its frame goes. */
  loading() {
    const hadFocus = this.#hasFocus();
    this.#show("loading", words.LOADING);
    if (hadFocus) this.#box.focus({ preventScroll: true });
  }

  /**
   * Shows the frame.
   * @param {string} title
   */
  ready(title) {
    if (this.#frame) this.#frame.title = this.#title(title);
    const hadFocus = this.#root.activeElement === this.#box;
    this.#show("ready", "");
    if (hadFocus) this.#frame?.focus({ preventScroll: true });
  }

  /**
   * Shows a sentence in place of the content.
   * @param {string} sentence
   * @param {() => void} [retry]
   */
  error(sentence, retry) {
    this.paper(undefined);
    this.#show("error", sentence);
    if (retry) this.#sentence.after(Object.assign(this.#retry, { onclick: retry }));
  }

  /**
   * Keeps what is printed, or nothing. In an image, an SVG can neither run scripts nor load files.
   * @param {Paper | undefined} paper
   */
  paper(paper) {
    this.#figure.alt = this.#title(paper?.title ?? "");
    this.#box.setAttribute("aria-label", this.#figure.alt);
    if (paper?.svg) this.#figure.src = `data:image/svg+xml,${encodeURIComponent(paper.svg)}`;
    else this.#figure.removeAttribute("src");
    this.#words.replaceChildren(...nodesOf(paper?.words ?? []));
    this.#box.toggleAttribute("data-figure", Boolean(paper?.svg));
    this.#box.toggleAttribute("data-words", this.#words.hasChildNodes());
  }

  /**
   * Adds the frame, which stays invisible until it is ready.
   * @param {HTMLIFrameElement} frame
   */
  attach(frame) {
    this.#frame = Object.assign(frame, { title: this.#title(""), inert: true });
    this.layOut();
    this.#box.append(frame);
  }

  /** The height as the styles count it, px. The host may have given the element a border. */
  get height() {
    return parseFloat(getComputedStyle(this.#host).height);
  }

  /**
   * Notes the height that the frame needs.
   * @param {number} needed
   */
  measured(needed) {
    this.#needed = needed;
    this.layOut();
    this.#rearranged = false;
  }

  /** Gives the element the height that the frame needs. Where it gets less, the frame is scaled down. */
  layOut() {
    const fixed = parseFloat(this.#host.getAttribute("height") ?? "");
    const isError = this.#box.classList.contains("error");
    const setting = [this.#host.clientWidth, fixed, this.#host.hasAttribute("lecture"), isError].join();
    this.#rearranged ||= this.#needed !== undefined && setting !== this.#setting;
    this.#setting = setting;
    const before = this.#host.offsetHeight;
    const wanted = fixed > 0 ? fixed : this.#keepsHeight() ? this.height : this.#needed;
    this.#size.replaceSync(`:host { height: ${isError ? "auto" : wanted === undefined ? usualHeight(this.#host) : `${wanted}px`}; }`);
    const fitting = heightOnSlide(this.#host);
    if (!(fixed > 0) && fitting < this.#host.offsetHeight) this.#size.replaceSync(`:host { height: ${fitting}px; }`);
    if (this.#host.offsetHeight !== before) centreSlide(this.#host);
    const needed = this.#needed ?? this.#host.clientHeight;
    const room = this.#host.clientHeight || needed;
    const transform = room < needed ? `scale(${room / needed})` : "";
    if (this.#frame) Object.assign(this.#frame.style, { height: `${Math.max(room, needed)}px`, transform });
  }

  /** Returns whether another height would shift what the reader sees, and the frame can do without it. */
  #keepsHeight() {
    if (this.#needed === undefined || this.#rearranged || this.#host.closest(".reveal")) return false;
    const { top, bottom, height } = this.#host.getBoundingClientRect();
    if (bottom <= 0 || top >= innerHeight) return false;
    // It grows freely below the window, and for a reader who works in the frame.
    return height >= this.#needed * (bottom >= innerHeight || this.#hasFocus() ? 1 : LEAST_SCALE);
  }

  #hasFocus() {
    return this.#root.activeElement !== null && [this.#frame, this.#retry].some((element) => element === this.#root.activeElement);
  }

  /**
   * @param {"loading" | "ready" | "error"} state
   * @param {string} sentence
   */
  #show(state, sentence) {
    this.#box.className = `box ${state}`;
    // The keyboard stops at an element without a frame, which brings it into the window and starts it.
    if (state === "loading") this.#box.tabIndex = 0;
    else this.#box.removeAttribute("tabindex");
    this.#sentence.textContent = sentence;
    this.#retry.remove();
    if (state === "error") this.#sentence.setAttribute("role", "alert");
    else this.#sentence.removeAttribute("role");
    if (this.#frame) this.#frame.inert = state !== "ready";
    this.layOut();
  }

  /** @param {string} own */
  #title(own) {
    return this.#host.getAttribute("label") || own || words.TITLE;
  }
}
