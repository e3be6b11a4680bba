// A run plays only while its frame is in the window.

/** @import { Remote } from "./commands.js" */

/** Pauses a run that is out of sight, and plays it on when it comes back. */
export class Sight {
  #remote;
  #seen = true;
  /** @type {number | undefined} The time at which the run was interrupted, ms. */
  #interruptedAt;

  /** @param {Remote} remote */
  constructor(remote) {
    this.#remote = remote;
    // Without a root, the observer compares with the outermost window, also in a frame of another origin.
    const observer = new IntersectionObserver((entries) => {
      this.#seen = entries[entries.length - 1].isIntersecting;
      this.follow();
    });
    observer.observe(document.documentElement);
  }

  /** Whether the run will play on when it is seen. A move of its cursor ends that. */
  get interrupted() {
    return this.#interruptedAt === this.#remote.status().ms;
  }

  /** Pauses the run or plays it on, if that is due. */
  follow() {
    if (this.#seen && this.#interruptedAt !== undefined) {
      if (this.interrupted) this.#remote.play();
      this.#interruptedAt = undefined;
    } else if (!this.#seen && this.#remote.status().playing) {
      this.pause();
      this.#interruptedAt = this.#remote.status().ms;
      this.#remote.publish();
    }
  }

  /** Pauses the run until somebody plays it. */
  pause() {
    this.#remote.pause();
    this.#interruptedAt = undefined;
  }
}
