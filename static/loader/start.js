// Starts one of the programs that the element of this script names: the small one where that is enough, or else the playground.
// If the small program meets something that it lacks, it asks for the playground, which then takes over its run.
// What is thrown before a program has drawn its page, boot.js shows with a button to retry.
import { suitsSmallProgram } from "./choice.js";
import { cached, compiled } from "./download.js";
import { declinePlayground, hideNotice, showFailureNotice, showNotice, updateNotice } from "./notice.js";
import { beginWaiting, endWaiting, isWaiting, showProgress, showSubject } from "./waiting.js";

/** How long the small program has the line to itself before the playground is fetched in advance, in milliseconds. */
const PREFETCH_DELAY_MS = 4_000;

const { dataset } = /** @type {HTMLElement} */ (document.querySelector("script[data-wasm]"));
const located = (/** @type {string | undefined} */ path) => new URL(path ?? "", document.baseURI).href;
const isEmbedded = document.documentElement.hasAttribute("data-embed");

/** A wasm program with its glue code. */
class Program {
  /** Whether the last start failed because a new version of the site has replaced the program. */
  isReplaced = false;
  /** @type {Promise<[WebAssembly.Module, any]> | undefined} */
  #download;
  #failureCount = 0;
  /** How much of the program has come, if that is known. @type {number | undefined} */
  #share;
  /** @type {((share: number) => void) | undefined} */
  #onProgress;

  /**
   * @param {"small" | "playground"} name
   * @param {{ script?: string, wasm?: string, bytes?: string }} files
   */
  constructor(name, { script, wasm, bytes }) {
    this.name = name;
    this.script = located(script);
    this.wasm = located(wasm);
    this.bytes = Number(bytes);
  }

  /** Downloads and compiles the program, once unless that fails. @param {() => void} [onMiss] */
  load(onMiss) {
    // Chromium remembers a failed import, so another try needs another address.
    const script = this.#failureCount ? `${this.script}#${this.#failureCount}` : this.script;
    // Trunk does not give the size of a program, so its bar shows no share.
    const onBytes = this.bytes ? (/** @type {number} */ done) => this.#advance(Math.min(done / this.bytes, 1)) : undefined;
    this.#download ??= Promise.all([compiled(this.wasm, { onMiss, onBytes }), import(script)]).catch((error) => {
      this.#download = undefined;
      this.#share = undefined;
      this.#failureCount++;
      throw error;
    });
    return this.#download;
  }

  /**
   * @param {(share: number) => void} onProgress
   * @param {() => void} [onMiss] is called if the program is not in the cache
   */
  async start(onProgress, onMiss) {
    this.#onProgress = onProgress;
    this.isReplaced = false;
    if (this.#share !== undefined) onProgress(this.#share);
    const [module, bindings] = await this.load(onMiss).catch(async (error) => {
      this.isReplaced = await this.#offerNewVersion();
      throw error;
    });
    await bindings.default({ module_or_path: module });
    Object.assign(window, { wasmBindings: bindings });
    document.documentElement.dataset.program = this.name;
  }

  /** Offers the new version of the site if the host no longer has a file of the program. Returns whether it did. */
  async #offerNewVersion() {
    // Either file may fail first, and the error of an import does not tell a missing file from a lost connection.
    const site = Reflect.get(window, "switchyardSite");
    const answers = await Promise.all([this.script, this.wasm].map((address) => site?.missing(address).catch(() => false)));
    return answers.includes(true);
  }

  /** Reports each whole percent. @param {number} share */
  #advance(share) {
    if (Math.floor(100 * share) !== Math.floor(100 * (this.#share ?? -1))) this.#onProgress?.(share);
    this.#share = share;
  }
}

const playground = new Program("playground", dataset);
// Trunk, SCORM packages and the first page of `cargo xtask serve` have no small program.
const small = dataset.smallWasm && new Program("small", { script: dataset.smallScript, wasm: dataset.smallWasm, bytes: dataset.smallBytes });
/** Whether the playground is starting or has started at the small program's request. */
let isHandingOver = false;

/** A figure's element waits for as long as it hears of its frame. @param {number} [share] */
function postProgress(share) {
  if (isEmbedded && parent !== window) parent.postMessage({ switchyard: 1, event: "progress", share }, "*");
}

/** Reports a download in the waiting frame, or else over the running page. @param {number} share */
function report(share) {
  if (!isWaiting()) return updateNotice(share);
  showProgress(share);
  postProgress(share);
}

function onFirstMiss() {
  postProgress();
  // The page is whole without.
  if (dataset.gallery !== undefined && !isEmbedded) showSubject(new URL("scenarios/", playground.wasm)).catch(() => {});
}

/** Starts the playground in the place of the small program. */
async function handOver() {
  if (isHandingOver) return;
  isHandingOver = true;
  if (!isWaiting()) showNotice();
  try {
    await playground.start(report);
    hideNotice();
  } catch (error) {
    isHandingOver = false;
    dispatchEvent(new Event("switchyard-playground-failed"));
    if (isWaiting()) throw error;
    // No retry can fetch a program that is gone, and the offer of the new version is already shown.
    if (playground.isReplaced) declinePlayground();
    else showFailureNotice(error, handOver);
  }
}

/** Fetches the playground into the cache, so that leaving the story or the game is quick. */
function prefetchPlayground() {
  if (isEmbedded || Object(navigator).connection?.saveData) return;
  // A request for the playground tries again, and reports a failure.
  setTimeout(() => playground.load().catch(() => {}), PREFETCH_DELAY_MS);
}

// boot.js has said so to a browser that is too old.
if (!document.documentElement.hasAttribute("data-old")) {
  beginWaiting();
  // Also where the program is cached: a slow computer may take long to compile it.
  postProgress();
  if (small && (await suitsSmallProgram(location, isEmbedded)) && !(await cached(playground.wasm))) {
    addEventListener("switchyard-needs-playground", handOver);
    await small.start(report, onFirstMiss);
    prefetchPlayground();
  } else {
    await playground.start(report, onFirstMiss);
  }
  void endWaiting();
}
