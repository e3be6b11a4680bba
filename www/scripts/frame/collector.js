/**
 * Most of a frame's memory does not count towards the next garbage collection, so Chromium keeps removed frames for long.
 * A large buffer counts, and takes no memory because it is never written.
 */
export function promptCollector() {
  return new ArrayBuffer(128 << 20);
}
