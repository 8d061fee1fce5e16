// Calls the ES module or a small program for exam questions away from the page, which so stays responsive and needs no policy
// for WebAssembly. Each program is fetched when it is first named.
const ADDRESSES = { module: "../module/switchyard.js", questions: "../questions/questions.js", clocks: "../clocks/clocks.js" };

/** @type {Partial<Record<keyof typeof ADDRESSES, Promise<any>>>} */
const programs = {};

/** @param {keyof typeof ADDRESSES} name */
async function load(name) {
  const program = await import(new URL(ADDRESSES[name], import.meta.url).href);
  await program.default();
  return program;
}

/**
 * The text of an exported file. Its reader is a program of its own, which the module's other users do not carry.
 * @param {Blob} file
 */
async function classText(file) {
  const codecs = await import("../codecs/codecs.js");
  await codecs.default();
  return codecs.classText(new Uint8Array(await file.slice(0, codecs.archiveMax() + 1).arrayBuffer()));
}

/**
 * Returns the reply to a request. A request without a call only loads the program.
 * @param {{name: keyof typeof ADDRESSES, call?: string, options: any}} request
 */
async function replyTo({ name, call, options }) {
  let program;
  try {
    program = await (programs[name] ??= load(name));
    if (call === undefined) return {};
    if (call === "classText") return { value: await classText(options) };
    return { value: name === "module" ? await program[call](options) : JSON.parse(program.answer(call, JSON.stringify(options))) };
  } catch (error) {
    const isBroken = !program || error instanceof WebAssembly.RuntimeError;
    return { error: error instanceof Error ? error.message : String(error), isBroken };
  }
}

addEventListener("message", async ({ data, ports: [port] }) => port.postMessage(await replyTo(data)));
