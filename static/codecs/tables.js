// Lets a page read workbooks and get the notes on a table. Each call has a worker, which returns its memory when it ends.

/**
 * Reads the sheet of a workbook that holds tasks, or a history. The result is undefined for a file that is no workbook.
 * @param {Blob} file
 * @param {boolean} prefersHistory
 * @returns {Promise<ReturnType<typeof import("./codecs.js").readSheet>>}
 */
export const readSheet = (file, prefersHistory) => request({ file, prefersHistory });

/**
 * Returns the notes on how a table of jobs is read, in the page's language.
 * @param {string} table
 * @returns {Promise<string[]>}
 */
export const tableNotes = (table) => request({ table });

/** @param {object} message */
function request(message) {
  const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
  const reply = new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data }) => ("error" in data ? reject(new Error(data.error)) : resolve(data.value)));
    worker.addEventListener("error", () => reject(new Error("codecs/worker.js could not be loaded")));
    worker.postMessage({ ...message, language: document.documentElement.lang }, []);
  });
  return reply.finally(() => worker.terminate());
}
