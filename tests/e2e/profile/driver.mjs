// Operates the instrumented page from inside, many times faster than a visitor would.

/** Runs in the page before its scripts, and defines `window.driver`. */
export function installDriver() {
  const FRAME_MS = 100;
  let exports = {};
  const { instantiate } = WebAssembly;
  WebAssembly.instantiate = async (...parameters) => {
    const instance = await instantiate(...parameters);
    if (instance.exports?.requireRest) ({ exports } = instance);
    return instance;
  };

  let requests = 0;
  const realFetch = window.fetch;
  window.fetch = (...parameters) => ((requests += 1), realFetch(...parameters).finally(() => (requests -= 1)));

  const { nextTask, realFrame, skip } = window.clock;
  const all = (selector) => [...document.querySelectorAll(selector)];
  const isLoading = () => requests > 0 || !document.querySelector("[data-event]") || /^(One moment|Loading).* …$/.test(document.querySelector("h1")?.textContent);

  const driver = (window.driver = {
    all,
    executed: () => Object.keys(exports).filter((name) => name.startsWith("ran ") && exports[name].value).map((name) => Number(name.slice(4))),

    /** Waits until the screen has its files and its size. */
    async settle() {
      do await realFrame();
      while (isLoading());
      await realFrame();
    },

    /** Lets this much of the visitor's time pass. */
    wait: skip,

    async play(ms) {
      await driver.click("#play[aria-label^=Play]");
      await driver.wait(ms);
    },

    async go(address) {
      history.replaceState(null, "", address);
      dispatchEvent(new PopStateEvent("popstate"));
      await driver.settle();
    },

    /** Clicks an element, or the first one that matches a selector, if there is one. */
    async click(target) {
      const element = typeof target === "string" ? document.querySelector(target) : target;
      if (!element) return;
      const { x, y, width, height } = element.getBoundingClientRect();
      const init = { bubbles: true, cancelable: true, clientX: x + width / 2, clientY: y + height / 2 };
      element.focus();
      for (const type of ["pointerdown", "pointerup", "click"]) element.dispatchEvent(new PointerEvent(type, init));
      await nextTask();
      await driver.wait(FRAME_MS);
    },

    async press(key) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
      await driver.wait(3 * FRAME_MS);
    },

    /** Sets the value of a field, if it exists. */
    async fill(selector, valueOf) {
      for (const field of all(selector)) {
        field.value = valueOf(field);
        for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
      }
      await driver.wait(FRAME_MS);
    },
  });
}
