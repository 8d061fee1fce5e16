// Fetches and compiles a wasm program, once for all pages, frames and workers of the site: while one of them downloads it, the
// others wait for its lock and then find it in the cache. The name of a program has the hash of its content.
import { unpackPiece } from "./unpack.js";

/** How the name of the cache begins; the folder of the site follows. The service worker finds programs there too. */
const PROGRAMS = "switchyard-programs ";
/** The decoder of `web/programs/unpack`, beside the programs. The bundler names it where it has written their packed copies. */
const UNPACKER = "";
/** So many packed bytes take a few milliseconds. */
const PIECE = 32_768;
/** A program is at least about this many times as large as its packed copy. */
const PACKING_RATIO = 3.4;

/**
 * @typedef {object} Watcher
 * @property {() => void} [onMiss] It is not in the cache.
 * @property {(bytes: number) => void} [onBytes] So much has come, here or in the page that holds the lock.
 */

/**
 * @param {string} address
 * @param {Watcher} [watcher]
 * @returns {Promise<WebAssembly.Module>}
 */
export async function compiled(address, { onMiss, onBytes } = {}) {
  const cache = await opened(address);
  const early = cache && (await cached(address));
  if (early) return WebAssembly.compileStreaming(typed(early.body));
  onMiss?.();
  if (!cache) return download(address, onBytes).then((response) => WebAssembly.compileStreaming(response));

  const others = new BroadcastChannel(address);
  others.addEventListener("message", ({ data }) => onBytes?.(data));
  const tell = (/** @type {number} */ bytes) => {
    onBytes?.(bytes);
    others.postMessage(bytes);
  };
  return new Promise((resolve, reject) => {
    const alone = async () => {
      const late = await cached(address);
      if (late) return resolve(WebAssembly.compileStreaming(typed(late.body)));
      const response = await download(address, tell);
      const copy = response.clone();
      // What compiles is whole, and is no page of a hotel's network. A full disk costs only the next download.
      const program = await WebAssembly.compileStreaming(response);
      // A worker that has begun to compute would not finish storing it, and so would keep the others waiting for the lock.
      if ("document" in globalThis) resolve(program);
      await replace(cache, address, copy).finally(() => resolve(program));
    };
    navigator.locks.request(address, alone).catch(reject).finally(() => others.close());
  });
}

/** Returns a program from the programs' cache or from the offline copy, if it is there. @param {string} address */
export async function cached(address) {
  try {
    return await caches.match(address, { ignoreVary: true });
  } catch {
    return undefined;
  }
}

/** The cache; none on plain HTTP, and in a sandbox. @param {string} address */
async function opened(address) {
  try {
    return navigator.locks && (await caches.open(PROGRAMS + new URL("./", address).href));
  } catch {
    return undefined;
  }
}

/**
 * @param {string} address
 * @param {(bytes: number) => void} [onBytes]
 */
async function download(address, onBytes) {
  // The decoder returns blocks of 2 MB, so the progress between them is estimated from the packed bytes.
  let [bytes, estimate] = [0, 0];
  const onPiece = (/** @type {number} */ length) => onBytes?.(Math.max(bytes, (estimate += PACKING_RATIO * length)));
  const content = (UNPACKER && (await unpacked(address, onPiece).catch(() => undefined))) || (await body(address));
  const counter = new TransformStream({
    transform(chunk, stream) {
      onBytes?.(Math.max((bytes += chunk.length), estimate));
      stream.enqueue(chunk);
    },
  });
  return typed(content.pipeThrough(counter));
}

/** @param {string | URL} address */
async function body(address) {
  const response = (await takeBegunDownload(`${address}`)) ?? (await fetch(address));
  if (!response.ok || !response.body) throw new Error(`${response.status}: ${address}`);
  return response.body;
}

/**
 * Takes over a download that the page around this frame has begun: see landing.js.
 * @param {string} address
 * @returns {Promise<Response | undefined> | undefined}
 */
function takeBegunDownload(address) {
  try {
    const downloads = Reflect.get(parent, "switchyardDownloads");
    const response = downloads?.get(address);
    downloads?.delete(address);
    return response;
  } catch {
    // A worker has no parent, and that of a frame may have another origin.
    return undefined;
  }
}

/**
 * The program out of its packed copy. Some hosts refuse a file whose ending they do not know.
 * @param {string} address
 * @param {(length: number) => void} onPiece is called with the length of each packed piece
 */
async function unpacked(address, onPiece) {
  const decoder = body(new URL(UNPACKER, address)).then((bytes) => WebAssembly.instantiateStreaming(typed(bytes)));
  const [packed, { instance }] = await Promise.all([body(`${address}.lzma2`), decoder]);
  /** @type {TransformStream<Uint8Array, Uint8Array>} */
  const unpacking = new TransformStream({
    async transform(chunk, stream) {
      for (let start = 0; start < chunk.length; start += PIECE) {
        const piece = chunk.subarray(start, start + PIECE);
        stream.enqueue(unpackPiece(instance, piece));
        onPiece(piece.length);
        await nextTask();
      }
    },
  });
  return packed.pipeThrough(unpacking);
}

/** Lets the page answer. A timer would wait a second in a hidden tab. */
function nextTask() {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.addEventListener("message", () => resolve(port1.close()));
    port1.start();
    port2.postMessage(undefined);
  });
}

/** Some hosts do not know the type, and browsers insist on it. @param {ReadableStream | null} body */
function typed(body) {
  return new Response(body, { headers: { "Content-Type": "application/wasm" } });
}

/**
 * Keeps a program in the place of its other versions.
 * @param {Cache} cache
 * @param {string} address
 * @param {Response} response
 */
async function replace(cache, address, response) {
  const stem = (/** @type {string} */ url) => url.replace(/-[0-9a-f]+_bg\.wasm$/, "");
  for (const old of await cache.keys()) if (stem(old.url) === stem(address)) await cache.delete(old);
  await cache.put(address, response);
}
