// What an element displays: a sentence, a figure or the frame.
import { centreSlide, heightOnSlide } from "./slide.js";
import * as words from "./words.js";

/** The height of an element whose frame has not been measured yet, px. */
const USUAL_HEIGHT = 600;

// The host's own rules for the element win over those for `:host`.
const STYLE = `
:host { display: block; position: relative; margin-block: 1em; overflow: clip; break-inside: avoid; }
:host([hidden]) { display: none; }
div { height: 100%; }
iframe { position: absolute; inset: 0; width: 100%; border: 0; border-radius: 6px; transform-origin: top; }
div:not(.ready) iframe { opacity: 0; pointer-events: none; }
p { margin: 0; padding: 12px 16px; font: 16px/1.45 system-ui, sans-serif; text-align: start; overflow-wrap: anywhere; }
.error p { border-inline-start: 4px solid #c8551b; }
img { display: none; max-width: 100%; max-height: 100%; margin: auto; }
.loading img[src] { display: block; opacity: 0.4; }
.ready p, .loading:has(img[src]) p, .unprinted { display: none; }
@media print {
  :host { height: auto !important; }
  div:has(img[src]) > :not(img), div:not(.ready) iframe, .loading p { display: none; }
  div:not(.error) img[src] { display: block; max-height: 90vh; opacity: 1; }
  iframe { position: static; display: block; transform: none !important; }
  .loading:not(:has(img[src])) .unprinted { display: block; }
}`;

/** The shadow tree of an element. */
export class View {
  #host;
  #box = document.createElement("div");
  #sentence = document.createElement("p");
  #figure = new Image();
  /** Holds the height. A style attribute on the element would overrule the host's rules. */
  #size = new CSSStyleSheet();
  /** @type {HTMLIFrameElement | undefined} */
  #frame;
  #needed = USUAL_HEIGHT;

  /**
   * @param {HTMLElement} host
   * @param {Element} probe
   */
  constructor(host, probe) {
    this.#host = host;
    const style = new CSSStyleSheet();
    style.replaceSync(STYLE);
    const unprinted = Object.assign(document.createElement("p"), { className: "unprinted", textContent: words.NOT_PRINTED });
    this.#box.append(this.#sentence, unprinted, this.#figure);
    const root = host.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [style, this.#size];
    root.append(probe, this.#box);
  }

  /** Says that the content is on its way. */
  loading() {
    this.#figure.removeAttribute("src");
    this.#show("loading", words.LOADING);
  }

  /**
   * Shows the frame.
   * @param {string} title
   */
  ready(title) {
    if (this.#frame) this.#frame.title = this.#title(title);
    this.#show("ready", "");
  }

  /**
   * Shows a sentence in place of the content.
   * @param {string} sentence
   */
  error(sentence) {
    this.#figure.removeAttribute("src");
    this.#show("error", sentence);
  }

  /**
   * Keeps a figure for printing, or none. In an image, an SVG can neither run scripts nor load files.
   * @param {string | undefined} svg
   * @param {string} title
   */
  figure(svg, title) {
    this.#figure.alt = this.#title(title);
    if (svg) this.#figure.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
    else this.#figure.removeAttribute("src");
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

  /**
   * Gives the element the height that the frame needs. Where the host or a slide allows less, the frame is scaled down.
   * @param {number} [needed]
   */
  layOut(needed = this.#needed) {
    this.#needed = needed;
    const fixed = parseFloat(this.#host.getAttribute("height") ?? "");
    const height = this.#box.className === "error" ? "auto" : `${fixed > 0 ? fixed : needed}px`;
    const before = this.#host.offsetHeight;
    this.#size.replaceSync(`:host { height: ${height}; }`);
    const fitting = heightOnSlide(this.#host);
    if (!(fixed > 0) && fitting < this.#host.offsetHeight) this.#size.replaceSync(`:host { height: ${fitting}px; }`);
    if (this.#host.offsetHeight !== before) centreSlide(this.#host);
    const room = this.#host.clientHeight || needed;
    const transform = room < needed ? `scale(${room / needed})` : "";
    if (this.#frame) Object.assign(this.#frame.style, { height: `${Math.max(room, needed)}px`, transform });
  }

  /**
   * @param {"loading" | "ready" | "error"} state
   * @param {string} sentence
   */
  #show(state, sentence) {
    this.#box.className = state;
    this.#sentence.textContent = sentence;
    this.#sentence.role = state === "error" ? "alert" : null;
    if (this.#frame) this.#frame.inert = state !== "ready";
    this.layOut();
  }

  /** @param {string} own */
  #title(own) {
    return this.#host.getAttribute("label") || own || words.TITLE;
  }
}
