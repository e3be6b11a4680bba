// The page's clock, which a test can advance. Playing in real time keeps a core busy with frames that no test looks at.

/**
 * Runs in the page before its scripts, and defines `window.clock`. Until a test skips, time passes as usual.
 * `clock.dueTimers` holds the pending timers without a delay, in which Yew continues after it has worked for 16 ms.
 */
export function installClock() {
  /** The longest step that the player takes in one frame. */
  const FRAME_MS = 100;
  const { setTimeout, clearTimeout, requestAnimationFrame, cancelAnimationFrame } = window;

  const dueTimers = new Map();
  window.clearTimeout = (id) => (dueTimers.delete(id), clearTimeout(id));
  window.setTimeout = (callback, delay, ...parameters) => {
    if (delay !== 0) return setTimeout(callback, delay, ...parameters);
    const fire = () => (window.clearTimeout(id), callback(...parameters));
    const id = setTimeout(fire, 0);
    dueTimers.set(id, fire);
    return id;
  };

  let skippedMs = 0;
  const realNow = performance.now.bind(performance);
  performance.now = () => realNow() + skippedMs;

  const dueFrames = new Map();
  window.cancelAnimationFrame = (id) => (dueFrames.delete(id), cancelAnimationFrame(id));
  window.requestAnimationFrame = (callback) => {
    const fire = (time) => (window.cancelAnimationFrame(id), callback(time + skippedMs));
    const id = requestAnimationFrame(fire);
    dueFrames.set(id, fire);
    return id;
  };

  /** Lets the browser do one task, and runs the due timers, which `scheduler.yield` would otherwise starve. */
  async function nextTask() {
    await scheduler.yield();
    for (const id of [...dueTimers.keys()]) dueTimers.get(id)?.();
  }

  window.clock = {
    dueTimers,
    nextTask,
    /** Waits for an animation frame of the browser, which follows a layout. */
    realFrame: () => new Promise((done) => requestAnimationFrame(done)),

    /** Advances the clock by `ms`, in frames that the browser does not draw. Stops early if nothing asks for a frame. */
    async skip(ms) {
      for (let left = ms; left > 0 && dueFrames.size > 0; left -= FRAME_MS) {
        skippedMs += FRAME_MS;
        for (const id of [...dueFrames.keys()]) dueFrames.get(id)?.(realNow());
        await nextTask();
      }
    },
  };
}

/** Lets `ms` of the visitor's time pass in a page or a frame. Timers with a delay keep to real time. */
export const skip = (page, ms) => page.evaluate((ms) => window.clock.skip(ms).then(window.clock.realFrame), ms);

/**
 * Skips time in a page or a frame until the promise `waiting` settles, and returns its result. The run may be seconds further
 * by then, so wait for something that lasts, such as a verdict.
 */
export async function fastForward(page, waiting) {
  let isSettled = false;
  const settle = () => (isSettled = true);
  waiting.then(settle, settle);
  while (!isSettled) await skip(page, 1000);
  return waiting;
}
