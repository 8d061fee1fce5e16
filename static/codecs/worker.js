// Answers one request of tables.js.
import init, { readSheet, toChinese } from "./codecs.js";

/** The most bytes that are read of a file. A longer one is only recognised by its beginning. */
const BYTES_MAX = 64_000_000;

/** @param {{ isChinese: boolean } & ({ notes: string[] } | { file: Blob, prefersHistory: boolean })} request */
async function answer(request) {
  await init();
  const translate = (/** @type {string} */ message) => (request.isChinese ? toChinese(message) : message);
  if ("notes" in request) return { value: request.notes.map(translate) };
  const bytes = new Uint8Array(await request.file.slice(0, BYTES_MAX).arrayBuffer());
  try {
    const sheet = readSheet(bytes, request.prefersHistory);
    return { value: sheet && { text: sheet.text, note: sheet.note && translate(sheet.note), isHistory: sheet.isHistory } };
  } catch (error) {
    return { error: translate(error instanceof Error ? error.message : String(error)) };
  }
}

addEventListener("message", async ({ data }) => postMessage(await answer(data).catch((error) => ({ error: String(error) }))));
