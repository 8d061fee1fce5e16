// Lets a page read workbooks. Each call has a worker, which returns its memory when it ends.

/**
 * Reads the sheet of a workbook that holds tasks, or a history. The result is undefined for a file that is no workbook.
 * @param {Blob} file
 * @param {boolean} prefersHistory
 * @returns {Promise<ReturnType<typeof import("./codecs.js").readSheet>>}
 */
export function readSheet(file, prefersHistory) {
  const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
  const reply = new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data }) => ("error" in data ? reject(new Error(data.error)) : resolve(data.value)));
    worker.addEventListener("error", () => reject(new Error("codecs/worker.js could not be loaded")));
    worker.postMessage({ file, prefersHistory, language: document.documentElement.lang }, []);
  });
  return reply.finally(() => worker.terminate());
}
