// Calls the ES module away from the page, which so stays responsive and needs no policy for WebAssembly.
const address = new URL("../module/switchyard.js", import.meta.url).href;
const loaded = import(address).then(async (module) => {
  await module.default();
  return module;
});

/**
 * The text of an exported file. Its reader is a program of its own, which the module's other users do not carry.
 * @param {Blob} file
 */
async function classText(file) {
  const codecs = await import("../codecs/codecs.js");
  await codecs.default();
  return codecs.classText(new Uint8Array(await file.slice(0, codecs.archiveMax() + 1).arrayBuffer()));
}

addEventListener("message", async ({ data: [call, options], ports: [reply] }) => {
  try {
    reply.postMessage({ value: call === "classText" ? await classText(options) : (await loaded)[call](options) });
  } catch (error) {
    reply.postMessage({ error: error instanceof Error ? error.message : String(error) });
  }
});
