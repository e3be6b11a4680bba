// Keeps the playground's controls in sight in a learning platform's player.

/**
 * Ends the body where the browser's window ends, and follows as the platform's page scrolls. Moodle puts its player below a tall
 * header and makes it at least 680 px high, which is more than a laptop has left.
 *
 * Runs in the package. Its text is copied there, so it must use nothing outside itself.
 */
export function fitToWindow() {
  /** A lower body would have no room for the task above the controls, px. */
  const LEAST = 320;
  const root = document.documentElement;
  root.style.height = "100vh";
  /** @type {IntersectionObserverCallback} */
  const follow = (entries) => {
    const { intersectionRect, boundingClientRect } = entries[entries.length - 1];
    const isCut = intersectionRect.height > 0 && intersectionRect.bottom < boundingClientRect.bottom - 1;
    document.body.style.maxHeight = isCut ? `${Math.max(LEAST, intersectionRect.bottom)}px` : "";
  };
  new IntersectionObserver(follow, { threshold: Array.from({ length: 101 }, (_, percent) => percent / 100) }).observe(root);
}
