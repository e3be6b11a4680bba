// The files of a site that lies on a web server.

/** @param {string} name */
const address = (name) => new URL(name, import.meta.url).href;

/** @type {import("./files.js").Source} */
export const hosted = {
  file: (name) => fetch(address(name)),
  load: (name) => import(address(name)),
  worker: () => new Worker(address("worker.js"), { type: "module" }),
};
