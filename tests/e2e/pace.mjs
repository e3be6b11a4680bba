// Keeps a test from getting ahead of the page. Yew goes on in a timer when it has worked for 16 ms, so on a busy machine an
// action can return before its result is rendered. A person looks before the next action, and so does a test.

/** Runs in the page before its scripts, and defines `window.catchUp`. */
export function installCatchUp() {
  window.catchUp = async () => {
    const waitsForCode = () => !window.isCodeWithheld && document.querySelector(".still-loading:not(:empty, .not-loaded ~ *)");
    while (waitsForCode()) await new Promise((done) => setTimeout(done, 10));
    // A long search never runs out of timers.
    for (let turn = 0; window.clock.dueTimers.size > 0 && turn < 10; turn += 1) await new Promise((done) => setTimeout(done));
  };
}

/** Waits until the page and its frames have run their due timers. A frame that the action has taken away has none. */
function caughtUp(page) {
  const loaded = page.frames().filter((frame) => frame.url() !== "");
  return Promise.allSettled(loaded.map((frame) => frame.evaluate(() => window.catchUp?.())));
}

const paced = new WeakSet();

function pace(target, names, pageOf) {
  if (paced.has(target)) return;
  paced.add(target);
  for (const name of names) {
    const act = target[name];
    target[name] = async function (...words) {
      const result = await act.apply(this, words);
      await caughtUp(pageOf(this));
      return result;
    };
  }
}

/** Makes each click, choice and key on a page return only when the page has caught up with it. */
export function paceActions(page) {
  const locators = Object.getPrototypeOf(page.locator("html"));
  pace(locators, ["click", "tap", "check", "uncheck", "fill", "press", "selectOption", "setInputFiles"], (own) => own.page());
  pace(page.keyboard, ["press", "insertText", "type"], () => page);
}
