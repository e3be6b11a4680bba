// A series of slides as numbered PNG files in a zip file.
import { zipSync } from "fflate";
import { UNIX } from "./folder.js";

/** The size of a picture, px. */
const WIDTH = 1920;
const HEIGHT = 1080;

/**
 * Returns a zip file with the folder `name`, which has `slide-01.png`, `slide-02.png` and so on.
 * @param {string} name
 * @param {string[]} slides SVG documents of 16:9
 * @returns {Promise<Blob>}
 */
export async function zipSlides(name, slides) {
  const digits = Math.max(2, String(slides.length).length);
  /** @type {Record<string, Uint8Array>} */
  const files = {};
  const canvas = Object.assign(document.createElement("canvas"), { width: WIDTH, height: HEIGHT });
  for (const [index, svg] of slides.entries()) {
    files[`${name}/slide-${String(index + 1).padStart(digits, "0")}.png`] = await png(svg, canvas);
  }
  // A PNG is compressed already.
  const zip = /** @type {Uint8Array<ArrayBuffer>} */ (zipSync(files, { level: 0, ...UNIX }));
  return new Blob([zip], { type: "application/zip" });
}

/**
 * Paints a slide over the whole canvas, and returns the bytes of its PNG file.
 * @param {string} svg
 * @param {HTMLCanvasElement} canvas
 */
async function png(svg, canvas) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const context = canvas.getContext("2d");
  context?.drawImage(image, 0, 0, WIDTH, HEIGHT);
  /** @type {Blob | null} */
  const blob = context && (await new Promise((done) => canvas.toBlob(done)));
  if (!blob) throw new Error("This browser could not make the pictures.");
  return new Uint8Array(await blob.arrayBuffer());
}
