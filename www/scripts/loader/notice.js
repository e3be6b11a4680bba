// Notices about missing code. They appear above everything else, even a dialog.

/**
 * Shows `notice`. A modal dialog covers and disables the rest of the page, so the notice goes into the one that is open.
 * Returns a function that removes the notice.
 * @param {HTMLElement} notice
 */
export function showNotice(notice) {
  const place = () => {
    const parent = document.querySelector("dialog[open]") ?? document.body;
    if (notice.parentNode !== parent) parent.prepend(notice);
  };
  const dialogs = new MutationObserver(place);
  dialogs.observe(document.body, { subtree: true, childList: true, attributeFilter: ["open"] });
  place();
  return () => {
    dialogs.disconnect();
    notice.remove();
  };
}
