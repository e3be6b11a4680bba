/** Runs in the page: counts the messages of its workers in `window.workerMessages`. Two of them only greet the page. */
export function countWorkerMessages() {
  window.workerMessages = 0;
  window.Worker = class extends Worker {
    constructor(...parameters) {
      super(...parameters);
      this.addEventListener("message", () => (window.workerMessages += 1));
    }
  };
}
