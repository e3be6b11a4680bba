// The element `<consensus-playground>`: when its frame starts and goes, and its methods and events.
import { Connection } from "./connection.js";
import { Distance } from "./distance.js";
import { compute, giveWayTo, idle } from "./figures.js";
import { Memory } from "./memory.js";
import { APPEARANCE, ATTRIBUTES, read, shelterScript } from "./source.js";
import { themeProbe } from "./theme.js";
import { View } from "./view.js";
import * as words from "./words.js";

/** @import { Place, Report, Status } from "../frame/messages.js" */
/** @import { Content } from "./source.js" */

export const NAME = "consensus-playground";

/** The time after which a frame that has not started is reported, ms. It may still start later. */
const PATIENCE_MS = 20_000;
/** The time for which a run rests before its figure is renewed, ms. */
const REST_MS = 300;

/**
 * One showing of the element's content. A change of the content, or a move in the document, begins a new one.
 * It outlasts its frames: one starts near the window, and is removed far from it.
 * @typedef {object} Showing
 * @property {Promise<Content>} content
 * @property {Memory} [memory]
 * @property {Place} [place] Where the reader is. A frame that cannot say so is never removed.
 * @property {Promise<void>} [prepared] The job of the hidden frame, once it has been asked for what is printed.
 * @property {Promise<void>} [printable] Resolves once the present frame has given what is printed.
 * @property {Promise<Connection>} [opened]
 * @property {Connection} [connection]
 * @property {boolean} [ready] Whether the present frame shows the content.
 * @property {Status} [status] The last status, from the first `ready` on.
 * @property {number} commands The number of commands that wait for a reply.
 * @property {Error} [error] Why the content cannot be shown.
 */

export class PlaygroundElement extends HTMLElement {
  static observedAttributes = [...ATTRIBUTES, ...APPEARANCE];

  #theme = themeProbe(() => this.#configure({ theme: this.#wantedTheme() }));
  #view = new View(this, this.#theme.probe);
  /** @type {Showing | undefined} */
  #showing;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #resting;
  #isRestarted = false;
  #distance = new Distance(this, () => this.#followDistance());
  #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#followSize()));

  connectedCallback() {
    shelterScript(this);
    this.#begin();
    this.#resized.observe(this);
  }

  disconnectedCallback() {
    this.#end();
    this.#resized.disconnect();
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} now
   */
  attributeChangedCallback(name, before, now) {
    if (!this.#showing || before === now) return;
    if (name === "height") this.#view.layOut();
    else if (name === "theme") this.#configure({ theme: this.#wantedTheme() });
    else if (name === "lecture") this.#configure({ lecture: now !== null });
    else {
      this.#end();
      this.#begin();
    }
  }

  /** What the element shows, or `undefined` until it is ready. */
  get status() {
    return this.#showing?.status;
  }

  /** @returns {Promise<Status>} */
  async load() {
    const status = await this.#send("status");
    await this.#showing?.printable;
    return status;
  }

  /** @returns {Promise<Status>} */
  play() {
    return this.#send("play");
  }

  /** @returns {Promise<Status>} */
  pause() {
    return this.#send("pause");
  }

  /**
   * @param {number | {event?: number, ms?: number}} place The number of an event, or a virtual time.
   * @returns {Promise<Status>}
   */
  seek(place) {
    return this.#send("seek", typeof place === "object" ? place : { event: place });
  }

  /** @returns {(count?: number) => Promise<Status>} The method that moves by `count` events. */
  get step() {
    return this.#step;
  }

  /** @param {unknown} value Vue and React assign to a property in place of the attribute of the same name. */
  set step(value) {
    if (value == null) this.removeAttribute("step");
    else this.setAttribute("step", String(value));
  }

  #step = (count = 1) => this.#send("step", { count });

  /**
   * @param {{play?: boolean}} options `play`: play the messages on the way; the promise does not wait for them.
   * @returns {Promise<boolean>} Whether there was a next stop.
   */
  next(options = {}) {
    return this.#send("next", { play: options?.play === true });
  }

  /** @returns {Promise<boolean>} Whether there was a previous stop. */
  previous() {
    return this.#send("previous");
  }

  /** @returns {Promise<string>} The link to this moment, from its `#` on. */
  getLink() {
    return this.#send("link");
  }

  /** @returns {Promise<string>} The figure of this moment, as SVG. */
  getFigure() {
    return this.#send("figure");
  }

  #begin() {
    /** @type {Showing} */
    const showing = { content: read(this).then((content) => this.#recall(showing, content)), commands: 0 };
    this.#showing = showing;
    this.#view.paper(undefined);
    this.#view.loading();
    this.#distance.observe();
    showing.content.catch((error) => this.#fail(showing, error));
  }

  #end() {
    this.#distance.disconnect();
    this.#showing?.connection?.close();
    this.#showing = undefined;
  }

  /**
   * Finds where the reader has left the content, and returns the content.
   * @param {Showing} showing
   * @param {Content} content
   */
  #recall(showing, content) {
    if (showing !== this.#showing) return content;
    showing.memory = new Memory(this, content);
    const kept = showing.memory.read();
    showing.place = kept?.place;
    // The browser finds the reader's position again only if the page is as long as it was.
    if (kept?.height && kept.width === this.clientWidth) this.#view.measured(kept.height);
    return content;
  }

  /**
   * Gets what is printed without starting the frame. A frame that has started gives its own.
   * @param {Showing} showing
   */
  async #prepareForPrint(showing) {
    const content = await showing.content;
    await idle();
    const isWanted = () => showing === this.#showing && !showing.status && !showing.opened;
    const paper = isWanted() ? await compute(content, isWanted, showing.place) : undefined;
    if (paper && showing === this.#showing && !showing.status) this.#view.paper(paper);
  }

  #followDistance() {
    const showing = this.#showing;
    if (!showing) return;
    if (this.#distance.near) this.#start();
    else if (this.#canStop(showing)) this.#stop(showing);
    else showing.prepared ??= this.#prepareForPrint(showing).catch((error) => this.#fail(showing, error));
  }

  /** Starts the frame, unless it has started. The result rejects if the content cannot be shown. */
  #start() {
    const showing = this.#showing;
    if (!showing || showing.error) return undefined;
    if (!showing.opened) {
      showing.opened = this.#open(showing);
      giveWayTo(showing.opened);
      showing.opened.catch((error) => this.#fail(showing, error));
    }
    return showing.opened;
  }

  /** @param {Showing} showing */
  async #open(showing) {
    const content = await showing.content;
    if (showing !== this.#showing || showing.error) throw showing.error ?? new Error(words.REMOVED);
    const connection = new Connection(content, (report) => this.#receive(showing, report));
    showing.connection = connection;
    this.#view.attach(connection.frame);
    const notStarted = words.notStarted(content.address.href.split("?")[0]);
    const late = setTimeout(() => showing === this.#showing && this.#view.error(notStarted, () => this.#restart()), PATIENCE_MS);
    await connection.started.finally(() => clearTimeout(late));
    await connection.send("configure", { theme: this.#wantedTheme(), lecture: this.hasAttribute("lecture"), whole: this.#isRestarted });
    await connection.open(content, { place: showing.place });
    showing.printable = this.#renewPaper(showing);
    const settings = { fit: true, keep: true, clicker: Boolean(this.closest(".reveal")), theme: this.#wantedTheme() };
    const status = await connection.send("configure", settings);
    if (showing !== this.#showing) throw new Error(words.REMOVED);
    const isFirst = !showing.status;
    Object.assign(showing, { ready: true, status });
    this.#view.ready(status.title);
    this.#distance.check();
    if (isFirst) this.#emit("ready", status);
    return connection;
  }

  /** @param {Showing} showing */
  #canStop(showing) {
    return showing === this.#showing && showing.ready && showing.place && showing.commands === 0 && this.#distance.far;
  }

  /**
   * Removes the frame, which frees its memory. The element keeps its height, its place and what it prints.
   * @param {Showing} showing
   */
  async #stop(showing) {
    await showing.printable;
    await this.#renewExercise(showing);
    if (!this.#canStop(showing)) return;
    this.#view.loading();
    showing.connection?.close();
    Object.assign(showing, { ready: false, opened: undefined, connection: undefined });
  }

  /**
   * @param {Showing} showing
   * @param {Report} report
   */
  #receive(showing, report) {
    if (report.playground === "height") {
      this.#view.measured(report.height);
      this.#keep(showing);
    } else if (report.playground === "place") this.#followPlace(showing, report.place);
    else if (report.playground === "change" && showing.ready) {
      showing.status = report.status;
      this.#emit("change", report.status);
    } else if (report.playground === "result") this.#emit("result", report.result);
    else if (report.playground === "key") {
      const { key, keyCode } = report;
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, keyCode, bubbles: true, cancelable: true }));
    } else if (report.playground === "ready" || report.playground === "stopped") {
      // The reader has reloaded the frame, or its program lacks a part. Either way, it has lost its content.
      this.#restart();
    }
  }

  /** Shows the content in a new frame, which waits for its whole program. */
  #restart() {
    this.#isRestarted = true;
    this.#end();
    this.#begin();
  }

  /**
   * Keeps a place, and renews what is printed once an exercise rests there. A run always prints its author's figure.
   * @param {Showing} showing
   * @param {Place | undefined} place
   */
  #followPlace(showing, place) {
    showing.place = place;
    clearTimeout(this.#resting);
    if (showing.ready) {
      this.#view.layOut();
      this.#resting = setTimeout(() => showing.status?.playing || this.#renewExercise(showing), REST_MS);
    }
    this.#keep(showing);
  }

  /** @param {Showing} showing */
  #keep({ memory, place }) {
    memory?.write({ place, width: this.clientWidth, height: this.#view.height });
  }

  /** @param {Showing} showing */
  async #renewExercise(showing) {
    if (showing.status?.kind !== "run") await this.#renewPaper(showing);
  }

  /** @param {Showing} showing */
  async #renewPaper(showing) {
    // It fails if the frame is removed meanwhile, or if the code for figures cannot be loaded.
    const paper = await showing.connection?.send("paper").catch(() => undefined);
    if (paper && showing === this.#showing) this.#view.paper(paper);
  }

  #followSize() {
    this.#view.layOut();
    // A slide of reveal.js gets a size when it comes near.
    this.#distance.check();
    // The colour of an element that was not displayed may have changed unnoticed.
    if (this.clientWidth > 0) this.#configure({ theme: this.#wantedTheme() });
  }

  /**
   * @param {Showing} showing
   * @param {Error} error
   */
  #fail(showing, error) {
    if (showing !== this.#showing || showing.error) return;
    showing.error = error;
    showing.connection?.close();
    this.#view.error(error.message, showing.connection && (() => this.#restart()));
    this.#emit("error", error.message);
  }

  #wantedTheme() {
    const own = this.getAttribute("theme");
    return own === "light" || own === "dark" || own === "system" ? own : this.#theme.theme();
  }

  /** @param {object} settings */
  #configure(settings) {
    // It fails only if the frame is removed meanwhile.
    if (this.#showing?.ready) this.#send("configure", settings).catch(() => {});
  }

  /**
   * @param {string} command
   * @param {object} [values]
   */
  async #send(command, values) {
    const [showing, opened] = [this.#showing, this.#start()];
    if (!showing || !opened) throw showing?.error ?? new Error(words.REMOVED);
    showing.commands += 1;
    try {
      return await (await opened).send(command, values);
    } finally {
      showing.commands -= 1;
      this.#distance.check();
    }
  }

  /**
   * @param {string} type
   * @param {unknown} detail
   */
  #emit(type, detail) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}
