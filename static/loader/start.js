// Starts the playground's program, which the element of this script names. What it throws, boot.js shows with a button to retry.
import { Refused, compiled } from "./download.js";
import { beginWaiting, endWaiting, showProgress, showSubject } from "./waiting.js";

const { script, wasm, bytes, gallery } = /** @type {HTMLElement} */ (document.querySelector("script[data-wasm]")).dataset;
const located = (/** @type {string | undefined} */ path) => new URL(path ?? "", document.baseURI).href;
const isEmbedded = document.documentElement.hasAttribute("data-embed");

/** A figure's element waits for as long as it hears of its frame. @param {number} [share] */
function postProgress(share) {
  if (isEmbedded && parent !== window) parent.postMessage({ switchyard: 1, event: "progress", share }, "*");
}

/** @param {number} [share] */
function report(share) {
  showProgress(share);
  postProgress(share);
}

let percent = -1;
/** @param {number} done */
function onBytes(done) {
  const share = Math.min(done / Number(bytes), 1);
  if (Math.floor(100 * share) > percent) report(share);
  percent = Math.floor(100 * share);
}

function onMiss() {
  report();
  // The page is whole without.
  if (gallery !== undefined && !isEmbedded) showSubject(new URL("scenarios/", located(wasm))).catch(() => {});
}

// boot.js has said so to a browser that is too old.
if (!document.documentElement.hasAttribute("data-old")) {
  beginWaiting();
  // Also where the program is cached: a slow computer may take long to compile it.
  postProgress();
  const program = compiled(located(wasm), { onMiss, onBytes }).catch((error) => {
    if (error instanceof Refused) Reflect.get(window, "switchyardSite")?.missing(located(wasm));
    throw error;
  });
  const [module, bindings] = await Promise.all([program, import(located(script))]);
  await bindings.default({ module_or_path: module });
  Object.assign(window, { wasmBindings: bindings });
  void endWaiting();
}
