// Tells how far an element is from the reader.

/** The distances from the window within which an element starts its frame, and beyond which it removes the frame. */
const [NEAR, FAR] = ["200px", "400px"];
/** The time for which a distance must last, ms. A reader who scrolls past an element does not start it. */
const SETTLE_MS = 150;

export class Distance {
  #element;
  #changed;
  #within = { [NEAR]: false, [FAR]: false };
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #observers = [NEAR, FAR].map((rootMargin) => {
    let isFirstReport = true;
    const note = (/** @type {IntersectionObserverEntry[]} */ entries) => {
      this.#within[rootMargin] = entries[entries.length - 1].isIntersecting;
      // An element that is in sight from the start need not wait.
      if (isFirstReport && this.near) this.#changed();
      isFirstReport = false;
      this.check();
    };
    return new IntersectionObserver(note, { rootMargin });
  });

  /**
   * @param {HTMLElement} element
   * @param {() => void} changed
   */
  constructor(element, changed) {
    this.#element = element;
    this.#changed = changed;
  }

  get near() {
    // reveal.js lays out the slides around the present one, far outside the window.
    return this.#within[NEAR] || (this.#element.closest(".reveal") !== null && this.#element.clientWidth > 0);
  }

  get far() {
    return !this.near && !this.#within[FAR];
  }

  /** Reports the distance once it has settled. */
  check() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#changed, SETTLE_MS);
  }

  observe() {
    for (const observer of this.#observers) observer.observe(this.#element);
    // The observers are silent in a tab that is out of sight.
    this.check();
  }

  disconnect() {
    clearTimeout(this.#timer);
    for (const observer of this.#observers) observer.disconnect();
  }
}
