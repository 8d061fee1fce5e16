
// The programs lie packed in this page.
const unpacked = (part) => {
  const packed = Uint8Array.from(atob(part.textContent), (letter) => letter.charCodeAt(0));
  const bytes = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(bytes, { headers: { "Content-Type": "application/wasm" } });
};
const interpreter = document.querySelector("script[data-interpreter]");
if (interpreter) window.switchyardInterpreter = await unpacked(interpreter).arrayBuffer();
await __wbg_init({ module_or_path: unpacked(document.querySelector("script[data-program]")) });
