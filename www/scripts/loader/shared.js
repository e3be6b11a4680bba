// The frames on one page share the compiled program, if that page is of their origin. Each would otherwise hold a copy.

const PROGRAMS = Symbol.for("consensus-playground programs");

/** @typedef {typeof globalThis & {[PROGRAMS]?: Map<string, WebAssembly.Module>}} Host */

/** Only a frame of its parent's origin can see its element. */
const host = /** @type {Host | undefined} */ (globalThis.frameElement?.ownerDocument.defaultView);

/**
 * Returns whether another frame has compiled a program.
 * @param {string} url It names the build.
 */
export const isShared = (url) => Boolean(host?.[PROGRAMS]?.has(url));

/**
 * Returns the program that another frame has compiled, or else compiles it.
 * @param {string} url
 * @param {() => Promise<WebAssembly.Module>} compile
 * @returns {Promise<WebAssembly.Module>}
 */
export async function shareWithFrames(url, compile) {
  if (!host) return compile();
  // An object of this frame would keep all its memory after it has been removed.
  const programs = (host[PROGRAMS] ??= new host.Map());
  // Another frame may have finished since this one began to preload the file. The browser warns of an unused preload.
  const isPreloaded = [...document.querySelectorAll("link")].some(({ href }) => href === url);
  if (isPreloaded || !programs.has(url)) programs.set(url, host.structuredClone(await compile()));
  return structuredClone(programs.get(url));
}
