// Saves the single file, with or without a course, and finds the course in a saved file.
import { file } from "../files.js";
import { COURSE, courseOf, decodeText, withCourse } from "../loader/course.mjs";
import { withHome } from "../loader/home.mjs";
import { SINGLE_FILE } from "../loader/names.mjs";
import { WORKER, pageIn, zipFolder } from "./folder.js";

export { zipSlides } from "./slides.js";

/** The collection or the practice set in the page of a SCORM package. */
const IN_PACKAGE = /data-file="lessons\/(?:collection|set)\.json">([\w+/=]+)</;

/** Saves the single file. Its links will lead to this page, unless only this computer can reach it. */
export async function save() {
  const html = await text(SINGLE_FILE);
  const local = /^(localhost|127(\.\d+){3}|\[::1\]|)$/.test(location.hostname);
  offer(SINGLE_FILE, local ? html : withHome(html, new URL(location.href)), "text/html");
}

/**
 * Saves a course as one file, or as a folder in a zip file. Returns the name of the file.
 * @param {string} name without an ending
 * @param {string} course the text of the collection
 * @param {string[]} shipped the paths of the site's files that it names
 * @param {boolean} folder
 */
export async function saveCourse(name, course, shipped, folder) {
  const html = await text(SINGLE_FILE);
  const files = new Map([[COURSE, course]]);
  // The owner of a host may have added lessons to its collection.
  for (const path of shipped.filter((path) => !html.includes(`data-file="${path}"`))) files.set(path, await text(path));
  const page = withCourse(html, { title: JSON.parse(course).title, files, worker: folder ? WORKER : undefined });
  return folder ? offer(`${name}.zip`, zipFolder(name, page), "application/zip") : offer(`${name}.html`, page, "text/html");
}

/**
 * Returns the text of the collection in a file that `saveCourse` has saved, or of the document in a SCORM package. Returns
 * `undefined` for any other file.
 * @param {Uint8Array} bytes
 */
export function courseIn(bytes) {
  const isZip = String.fromCharCode(...bytes.subarray(0, 2)) === "PK";
  try {
    const packaged = isZip && IN_PACKAGE.exec(pageIn(bytes, "playground.html"))?.[1];
    if (packaged) return decodeText(packaged);
    return courseOf(isZip ? pageIn(bytes) : new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
}

/** @param {string} name */
async function text(name) {
  const response = await file(name);
  if (!response.ok) throw new Error(`This host does not have ${name}.`);
  return response.text();
}

/**
 * Offers a file for download, and returns its name.
 * @param {string} name
 * @param {BlobPart} content
 * @param {string} type
 */
function offer(name, content, type) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return name;
}
