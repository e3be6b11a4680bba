// Chooses a protocol and a network, and plays their run.

/** Opens a chooser, clicks a card, and returns the card's title. A script clicks, which is much faster than a mouse. */
export const pick = (page, chooser, card) =>
  page.evaluate(
    async ([chooser, card]) => {
      const end = Date.now() + 60_000;
      const until = async (holds) => {
        while (!holds()) {
          if (Date.now() > end) throw new Error(`${card} could not be chosen as the ${chooser}`);
          await new Promise((done) => setTimeout(done));
        }
      };
      const found = () => document.getElementById(`${chooser}-${card}`);
      await until(() => document.getElementById(chooser));
      document.getElementById(chooser).click();
      await until(found);
      const title = found().querySelector("b").textContent;
      found().click();
      await until(() => !found());
      return title;
    },
    [chooser, card],
  );

/** Returns the time on the page, ms, and the number of committed commands. */
export const clock = (page) =>
  page.locator("#scrub").evaluate((scrub) => ({
    ms: Number(scrub.value),
    committed: Number(/(\d+) commands? committed/.exec(scrub.getAttribute("aria-valuetext"))?.[1] ?? NaN),
  }));
