// The height that a frame needs. A run has a fixed height. Other content only grows, so that the text around the frame
// stays where it is.

/** @import { Status } from "./messages.js" */

/** The room that a lesson or a challenge gets for a longer headline or a partition, px. */
const RESERVE = 48;

/** Measures the page, and reports each new height. */
export class Height {
  #report;
  #started = false;
  #scheduled = false;
  /** The kind of content and the step of a lesson, and the width, for which the heights below were measured. */
  #content = "";
  #width = 0;
  #frame = 0;
  #headline = 0;
  #reserve = 0;

  /** @param {(height: number) => void} report */
  constructor(report) {
    this.#report = report;
  }

  /** Starts to measure. */
  start() {
    if (this.#started) return;
    this.#started = true;
    document.documentElement.classList.add("fitted");
    new ResizeObserver(() => this.#measureSoon()).observe(document.body);
    this.#measure();
  }

  /** Forgets the heights so far, so that the frame can shrink. */
  reset() {
    this.#width = 0;
    this.#measureSoon();
  }

  /**
   * Notes what the frame shows. Other content begins with a height of its own.
   * @param {Status} status
   */
  follow({ kind, step }) {
    const content = `${kind} ${step}`;
    this.#reserve = ["run", "lesson", "challenge"].includes(kind) ? RESERVE : 0;
    if (content !== this.#content) this.reset();
    this.#content = content;
    this.#measureSoon();
  }

  #measureSoon() {
    if (this.#scheduled) return;
    this.#scheduled = true;
    setTimeout(() => {
      this.#scheduled = false;
      this.#measure();
    });
  }

  #measure() {
    const page = document.querySelector(".page");
    if (!this.#started || !(page instanceof HTMLElement) || page.offsetWidth === 0) return;
    const { style } = document.documentElement;
    if (innerWidth !== this.#width) {
      [this.#width, this.#frame, this.#headline] = [innerWidth, 0, 0];
      style.removeProperty("--headline-room");
    }
    // A shorter headline leaves the rows where they are.
    this.#headline = Math.max(this.#headline, page.querySelector(".headline")?.clientHeight ?? 0);
    style.setProperty("--headline-room", `${this.#headline}px`);
    // The page is at least as high as its window.
    page.style.minHeight = "0";
    const needed = Math.ceil(page.getBoundingClientRect().height);
    page.style.minHeight = "";
    const isFixed = page.classList.contains("one-screen");
    if (isFixed ? needed === this.#frame : needed <= this.#frame) return;
    this.#frame = isFixed ? needed : needed + this.#reserve;
    this.#report(this.#frame);
  }
}
