// Draws stills in the playground's engine, a web worker. web/view/src/worker.rs defines its messages.
import { ProgramError, lang } from "./tool.js";

const EMBED_PAGE = new URL("../embed/index.html", import.meta.url);

/** @type {Worker | undefined} */
let engine;

/**
 * Returns the SVG of the figure with these attributes. Only one call may be under way.
 * @param {Map<string, string>} attributes
 * @param {string} step
 * @returns {Promise<string>}
 */
export async function drawStill(attributes, step) {
  engine ??= await start();
  engine.postMessage(JSON.stringify({ Still: { attributes: [...attributes], step, lang } }));
  const data = await answerOf(engine);
  if (Array.isArray(data)) return data[0];

  // The failure may have been a panic, after which the worker cannot go on.
  engine.terminate();
  engine = undefined;
  throw new Error(JSON.parse(data).Failed);
}

/**
 * Returns the text of a file of the site.
 * @param {URL} address
 */
export async function fetchText(address) {
  const answer = await fetch(address).catch(() => undefined);
  if (!answer?.ok) throw new Error(`${address}: ${answer?.status ?? (lang === "zh" ? "网络错误" : "network error")}`);
  return answer.text();
}

/** Starts the engine, and waits until it is ready. Only the pages of the program know the name of its script. */
async function start() {
  const page = await fetchText(EMBED_PAGE).catch((error) => Promise.reject(new ProgramError(error.message)));
  const script = /name="switchyard-worker"\s+content="([^"]+)"/.exec(page)?.[1] ?? "";
  const worker = new Worker(new URL(script, EMBED_PAGE), { name: "playground" });
  await answerOf(worker);
  return worker;
}

/**
 * Waits for the next message of `worker`.
 * @param {Worker} worker
 * @returns {Promise<string | string[]>}
 */
function answerOf(worker) {
  const listening = new AbortController();
  const { signal } = listening;
  return new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data }) => resolve(data), { signal });
    worker.addEventListener("error", ({ message }) => {
      worker.terminate();
      engine = undefined;
      reject(new ProgramError(message || (lang === "zh" ? "程序未能加载" : "the program did not load")));
    }, { signal });
  }).finally(() => listening.abort());
}
