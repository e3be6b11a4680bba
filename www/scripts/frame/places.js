// Reports where the visitor is. The page around the frame cannot ask when it removes the frame, so it is told beforehand.

/** @import { Remote } from "./commands.js" */
/** @import { Place } from "./messages.js" */
/** @import { Sight } from "./sight.js" */

/** The time between two reports while the run plays, ms. */
const PLAYING_MS = 250;

export class Places {
  #remote;
  #sight;
  #report;
  #started = false;
  #reported = "";
  #reportedAt = -Infinity;

  /**
   * @param {Remote} remote
   * @param {Sight} sight
   * @param {(place: Place | undefined) => void} report
   */
  constructor(remote, sight, report) {
    this.#remote = remote;
    this.#sight = sight;
    this.#report = report;
  }

  start() {
    this.#started = true;
  }

  /** Reports the place if it has changed. */
  follow() {
    if (!this.#started) return;
    const { playing } = this.#remote.status();
    if (playing && performance.now() < this.#reportedAt + PLAYING_MS) return;
    const text = this.#remote.place();
    const place = text === undefined ? undefined : { text, playing: playing || this.#sight.interrupted };
    const signature = `${place?.playing} ${text}`;
    if (signature === this.#reported) return;
    [this.#reported, this.#reportedAt] = [signature, performance.now()];
    this.#report(place);
  }
}
