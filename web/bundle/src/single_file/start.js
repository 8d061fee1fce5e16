
// The programs lie packed in this page: in gzip, or in LZMA2 where its decoder lies here too.
const partOf = (kind) => document.querySelector(`script[data-${kind}]`);
const bytesOf = (kind) => Uint8Array.from(atob(partOf(kind).textContent), (letter) => letter.charCodeAt(0));
const fromGzip = (kind) => new Response(new Blob([bytesOf(kind)]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
const fromLzma = async (kind) => unpackPiece((await WebAssembly.instantiate(await fromGzip("decoder"))).instance, bytesOf(kind)).buffer;
const unpacked = partOf("decoder") ? fromLzma : fromGzip;
if (partOf("interpreter")) window.switchyardInterpreter = await unpacked("interpreter");
await __wbg_init({ module_or_path: await unpacked("program") });
