
// The programs lie packed in this page: in gzip, or in LZMA2 where its decoder lies here too.
const partOf = (kind) => document.querySelector(`script[data-${kind}]`);
const bytesOf = (kind) => Uint8Array.from(atob(partOf(kind).textContent), (letter) => letter.charCodeAt(0));
const fromGzip = (kind) => new Response(new Blob([bytesOf(kind)]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
const fromLzma = async (kind) => {
  const { memory, reserve, unpack, buffer } = (await WebAssembly.instantiate(await fromGzip("decoder"))).instance.exports;
  const packed = bytesOf(kind);
  const offset = reserve(packed.length);
  new Uint8Array(memory.buffer, offset).set(packed);
  const length = unpack();
  return new Uint8Array(memory.buffer, buffer(), length);
};
if (partOf("interpreter")) window.switchyardInterpreter = await fromGzip("interpreter");
await __wbg_init({ module_or_path: await (partOf("decoder") ? fromLzma : fromGzip)("program") });
