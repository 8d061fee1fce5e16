// A worker that makes a zip file of the paths and contents that it is sent. Pages of books may not run wasm themselves.
import init, { Zip } from "../codecs/codecs.js";

/** @param {[string, string | Uint8Array][]} files */
async function packed(files) {
  await init();
  const zip = new Zip();
  for (const [path, content] of files) zip.add(path, typeof content === "string" ? new TextEncoder().encode(content) : content);
  return new Blob([zip.finish()]);
}

// A promise that fails in a worker tells the page nothing; a reported error does.
addEventListener("message", ({ data }) => void packed(data).then((file) => postMessage(file), reportError));
