// Says which parts of the program to download before it can look at its address.
import { PART } from "./names.mjs";

/** Returns the last of those parts. The program loads any further one that the address needs. */
export function lastPartForStart() {
  // The page may have reloaded because it lacked a part.
  if (isReload()) return PART.rest;
  // Even reading a position, a challenge, the visitor's own slides or an address that a mail has escaped can need the last part.
  if (!/^(#v\d|$)/.test(location.hash) || /challenge=|deck=(&|$)|&amp;|%23/.test(location.search)) return PART.rest;
  if (/[?&]deck=/.test(location.search)) return PART.embeds;
  if (/[?&]lessons?=/.test(location.search)) return PART.lessons;
  // The first part cannot even decode a link.
  return location.search || location.hash ? PART.runs : PART.first;
}

/** Returns whether this document has replaced itself. */
export function isReload() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return navigation?.type === "reload";
}
