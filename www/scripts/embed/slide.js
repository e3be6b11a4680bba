// Keeps an element within its slide of reveal.js, which does not scroll.

/**
 * Returns the height, px, with which an element ends on its slide. It keeps at least half of a slide, because other content may
 * be too high as well. An element outside a deck keeps its height.
 * @param {HTMLElement} element
 */
export function heightOnSlide(element) {
  const [slide, deck] = [element.closest("section"), element.closest(".reveal .slides")];
  const height = element.offsetHeight;
  if (!slide || !deck) return height;
  const excess = Math.max(0, slide.scrollHeight - deck.clientHeight);
  return Math.min(height, Math.max(height - excess, deck.clientHeight / 2));
}

/**
 * Has reveal.js centre the slide of an element again. Many decks have no global `Reveal`, but all of them follow the window.
 * @param {Element} element
 */
export function centreSlide(element) {
  if (element.closest(".reveal .slides")) dispatchEvent(new Event("resize"));
}
