// The folder of a course, as a zip file: its page with its scripts and styles, and a service worker that keeps them for offline use.
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { withOwnFiles } from "../loader/course.mjs";

export const WORKER = "offline.js";
const PAGE = "index.html";

/** A larger page is not unpacked. */
const MOST_BYTES = 64 << 20;

/** Marks the files as readable files of Unix. Info-ZIP's `unzip` reads the names of other systems in a code page of DOS. */
export const UNIX = /** @type {const} */ ({ os: 3, attrs: 0o100644 << 16 });

/**
 * Returns the zip file of a folder.
 * @param {string} name
 * @param {string} html the single file with the course
 */
export function zipFolder(name, html) {
  const { page, files: own } = withOwnFiles(html);
  // The function uses nothing outside itself, so its text is a script.
  const texts = [[PAGE, page], ...own, [WORKER, `(${keepFiles})(self, ${JSON.stringify([PAGE, ...own.keys()])});\n`]];
  const files = Object.fromEntries(texts.map(([file, text]) => [`${name}/${file}`, strToU8(text)]));
  return /** @type {Uint8Array<ArrayBuffer>} */ (zipSync(files, { level: 1, ...UNIX }));
}

/**
 * Returns the page in a zip file, or an empty text.
 * @param {Uint8Array} zip
 * @param {string} page its name, in any folder
 */
export function pageIn(zip, page = PAGE) {
  let pages = 0;
  /** @param {import("fflate").UnzipFileInfo} file */
  const filter = ({ name, originalSize }) => name.split("/").at(-1) === page && originalSize <= MOST_BYTES && pages++ === 0;
  return strFromU8(Object.values(unzipSync(zip, { filter }))[0] ?? new Uint8Array());
}

/**
 * Runs as the service worker. It takes each file from the host, which may have a newer course, and from the cache if the host
 * fails or does not answer within three seconds.
 * @param {any} scope TypeScript cannot have the types of a window and of a service worker in one project.
 * @param {string[]} names The files of the folder, its page first.
 */
function keepFiles(scope, names) {
  const folder = new URL(".", scope.location.href);
  const files = names.map((name) => new URL(name, folder));
  const cache = () => caches.open(`consensus-course ${folder.pathname}`);
  /**
   * @param {URL} file
   * @param {Response} response
   */
  async function keep(file, response) {
    // A browser refuses a redirected response as a page.
    if (response.ok) await (await cache()).put(file, new Response(await response.blob(), response));
  }
  /**
   * @param {URL} file
   * @param {Promise<Response>} fetched
   */
  async function answer(file, fetched) {
    const response = await Promise.race([fetched, new Promise((late) => setTimeout(late, 3000))]).catch(() => undefined);
    if (response instanceof Response && response.status < 500) return response;
    return (await (await cache()).match(file, { ignoreVary: true })) ?? fetched;
  }
  scope.addEventListener("install", (/** @type {any} */ event) => {
    const kept = files.map(async (file) => keep(file, await fetch(file, { cache: "no-cache" })));
    event.waitUntil(Promise.all(kept).then(() => scope.skipWaiting()));
  });
  scope.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(scope.clients.claim()));
  scope.addEventListener("fetch", (/** @type {any} */ event) => {
    const { pathname } = new URL(event.request.url);
    const file = pathname === folder.pathname ? files[0] : files.find((file) => file.pathname === pathname);
    if (!file) return;
    const fetched = fetch(event.request);
    event.waitUntil(fetched.then((response) => keep(file, response.clone())).catch(() => {}));
    event.respondWith(answer(file, fetched));
  });
}
