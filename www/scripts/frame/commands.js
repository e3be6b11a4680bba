// The commands that a frame obeys. Each one checks its arguments, and throws one sentence.
import { paper } from "./paper.js";

/** @import { Height } from "./height.js" */
/** @import { Command, Place, Status } from "./messages.js" */
/** @import { Places } from "./places.js" */
/** @import { Sight } from "./sight.js" */

/**
 * The page, as `src/browser/embed/host.rs` offers it.
 * @typedef {object} Remote
 * @property {() => Status} status
 * @property {() => string | undefined} refusal
 * @property {(text: string) => number} partForText
 * @property {(address: string) => number} partForAddress
 * @property {(link: string) => void} openLink
 * @property {(name: string) => void} openShipped
 * @property {(bytes: Uint8Array) => void} openFile
 * @property {(address: string) => void} openAddress
 * @property {() => void} holdItem
 * @property {(heading: string | undefined) => void} setHeading
 * @property {(times: Float64Array, texts: string[]) => void} setCaptions
 * @property {(events: Uint32Array, beats: Uint8Array, texts: string[]) => void} setStory
 * @property {() => string | undefined} place
 * @property {(place: string) => void} returnTo
 * @property {() => void} beginHere
 * @property {() => void} publish
 * @property {() => boolean} isPlanning
 * @property {() => void} play
 * @property {() => void} pause
 * @property {(event: number) => void} seek
 * @property {(ms: number) => void} seekTime
 * @property {() => boolean} next
 * @property {() => boolean} playToNext
 * @property {() => boolean} previous
 * @property {() => string} link
 * @property {() => string} figure
 * @property {() => string | undefined} printedFigure
 * @property {(dark: boolean | undefined) => void} setDark
 * @property {(lecture: boolean) => void} setLecture
 */

/** The highest number of an event that the page can be asked for. */
const LAST_EVENT = 2 ** 32 - 1;
/** The highest number of a beat among those that end at one event. */
const LAST_BEAT = 255;

/** Waits until the page has rendered what was just changed. */
const rendered = () => new Promise((done) => setTimeout(done));

/** The time between two looks at an exercise whose files are on their way, ms. */
const LOADING_MS = 20;
const waitBriefly = () => new Promise((done) => setTimeout(done, LOADING_MS));

/**
 * Returns the commands by their names. A command that returns nothing is answered with the status.
 * @param {Remote} remote
 * @param {{height: Height, sight: Sight, places: Places, forwardKeys: () => void}} frame
 * @returns {Record<string, (command: Command) => unknown>}
 */
export function commands(remote, { height, sight, places, forwardKeys }) {
  /** The times at which the author wants a clicker to stop, from the opening moment on. Empty for the run's own stops. */
  let ownStops = /** @type {number[]} */ ([]);

  /** Waits until the last call has taken effect, which a long simulation can delay. */
  async function planned() {
    while (remote.isPlanning()) await waitBriefly();
  }

  /** @param {number} event */
  function seek(event) {
    remote.seek(Math.min(Math.max(event, 0), LAST_EVENT));
    return planned();
  }

  /** @param {number} ms */
  function seekTime(ms) {
    remote.seekTime(ms);
    return planned();
  }

  /**
   * Calls `move`, which goes to another stop, and returns whether there was one.
   * @param {() => boolean} move
   */
  async function moves(move) {
    const before = remote.status().event;
    const hasMoved = move();
    if (!remote.isPlanning()) return hasMoved;
    await planned();
    return remote.status().playing || remote.status().event !== before;
  }

  /**
   * Goes to one of the author's stops. Returns false if there is none, or if the run ends before it.
   * @param {number | undefined} stop
   */
  async function stopAt(stop) {
    const before = remote.status().ms;
    if (stop !== undefined) await seekTime(stop);
    return remote.status().ms !== before;
  }

  /** @param {string} address */
  async function openAddress(address) {
    remote.openAddress(address);
    while (remote.status().kind === "loading") await waitBriefly();
    if (remote.refusal()) throw remote.refusal();
  }

  /** @param {Place} place */
  async function returnTo({ text, playing }) {
    try {
      remote.returnTo(text);
      await planned();
      if (playing) remote.play();
      else remote.pause();
    } catch {
      // Another version of the playground has written the place. The item begins again.
    }
  }

  return {
    async open({ link, scenario, file, address, at, stops = [], captions = [], heading, place }) {
      if (!Array.isArray(stops)) throw "stops expects a list of times in milliseconds";
      const times = stops.map((stop) => time("stops", stop)).sort((a, b) => a - b);
      if (!Array.isArray(captions)) throw "captions expects a list of objects with a text, and an event or at";
      const isStory = captions.some((caption) => caption?.event !== undefined);
      if (isStory && captions.some((caption) => caption?.at !== undefined)) throw "give all captions an event, or all a time";
      const captionEvents = Uint32Array.from(isStory ? captions : [], (caption) => whole("a caption's event", caption?.event, LAST_EVENT));
      const captionBeats = Uint8Array.from(isStory ? captions : [], (caption) => whole("a caption's beat", caption.beat ?? 0, LAST_BEAT));
      const captionTimes = Float64Array.from(isStory ? [] : captions, (caption) => time("a caption's at", caption?.at));
      const captionTexts = captions.map((caption) => text("a caption", caption.text));
      const opensAt = at === undefined ? captionTimes.slice().sort()[0] : time("at", at);
      if (link !== undefined) remote.openLink(text("link", link));
      else if (scenario !== undefined) remote.openShipped(text("scenario", scenario));
      else if (file !== undefined) remote.openFile(bytes(file));
      else if (address !== undefined) await openAddress(text("address", address));
      await planned();
      await rendered();
      ownStops = [];
      height.reset();
      if (remote.status().kind === "run") {
        if (opensAt !== undefined) await seekTime(opensAt);
        else if (Math.min(...captionEvents) < remote.status().event) await seek(Math.min(...captionEvents));
        remote.beginHere();
        const { ms } = remote.status();
        if (times.length > 0) ownStops = [ms, ...times.filter((stop) => stop > ms)];
      }
      remote.setCaptions(captionTimes, isStory ? [] : captionTexts);
      remote.setHeading(heading === undefined ? undefined : text("heading", heading));
      if (isStory) remote.setStory(captionEvents, captionBeats, captionTexts);
      remote.holdItem();
      if (place) await returnTo(/** @type {Place} */ (place));
    },
    play: () => remote.play(),
    pause: () => sight.pause(),
    seek({ event, ms }) {
      if (ms !== undefined) return seekTime(time("seek", ms));
      if (!Number.isInteger(event) || Number(event) < 0) throw "seek expects the number of an event, or a time as ms";
      return seek(Number(event));
    },
    step({ count = 1 }) {
      if (!Number.isInteger(count)) throw "step expects a whole number of events";
      return seek(remote.status().event + Number(count));
    },
    async next({ play }) {
      const { ms } = remote.status();
      const next = () => (play ? remote.playToNext() : remote.next());
      const moved = ownStops.length > 0 ? await stopAt(ownStops.find((stop) => stop > ms)) : await moves(next);
      await rendered();
      return moved;
    },
    async previous() {
      const { ms } = remote.status();
      const moved = ownStops.length > 0 ? await stopAt(ownStops.findLast((stop) => stop < ms)) : await moves(() => remote.previous());
      await rendered();
      return moved;
    },
    status: () => remote.status(),
    link: () => remote.link(),
    figure: () => remote.figure(),
    async paper() {
      remote.publish();
      await rendered();
      // The map simulates its cells one by one, and the FLP screen searches.
      while (document.querySelector(":is(table, .flp-progress)[aria-busy=true]")) await waitBriefly();
      // A diagram offers itself for printing in an effect, which Yew can defer to a timer that is already set.
      if (document.querySelector(".flp-diagram")) await waitBriefly();
      return paper(remote);
    },
    configure({ theme, lecture, fit, clicker, keep }) {
      if (theme !== undefined) {
        if (theme !== "light" && theme !== "dark" && theme !== "system") throw "theme expects light, dark or system";
        remote.setDark(theme === "system" ? undefined : theme === "dark");
      }
      if (lecture !== undefined) {
        remote.setLecture(Boolean(lecture));
        height.reset();
      }
      if (fit) height.start();
      if (clicker) forwardKeys();
      if (keep) places.start();
    },
  };
}

/**
 * @param {string} name
 * @param {unknown} value
 */
function time(name, value) {
  if (typeof value === "number" && value >= 0 && value < Infinity) return value;
  throw `${name} expects a time in milliseconds, such as 3500`;
}

/**
 * @param {string} name
 * @param {unknown} value
 */
function text(name, value) {
  if (typeof value === "string") return value;
  throw `${name} expects a text`;
}

/**
 * @param {string} name
 * @param {unknown} value
 * @param {number} max
 */
function whole(name, value, max) {
  if (Number.isInteger(value) && Number(value) >= 0 && Number(value) <= max) return Number(value);
  throw `${name} expects a whole number up to ${max}`;
}

/** @param {unknown} file */
function bytes(file) {
  if (typeof file === "string") return new TextEncoder().encode(file);
  if (file instanceof ArrayBuffer || file instanceof Uint8Array) return new Uint8Array(file);
  throw "file expects the text or the bytes of a file";
}
