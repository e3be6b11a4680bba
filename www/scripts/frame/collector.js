/**
 * Prompts Chromium to collect removed frames. It keeps them for long, because most of a frame's memory does not count towards
 * the next garbage collection. A large buffer counts, and in Chromium it takes no memory until it is written.
 *
 * Other browsers get no buffer: Safari 16 fills a new one with zeros, which takes the whole 128 MB.
 */
export function promptCollector() {
  // Every browser on iOS is WebKit, and none of them has this token. Chrome calls itself `CriOS` there.
  const isChromium = navigator.userAgent.includes("Chrome/");
  return isChromium ? new ArrayBuffer(128 << 20) : undefined;
}
