// Starts the program where trunk has built it; `Trunk.toml` writes the element that names its files.
const { script, wasm } = document.querySelector("script[data-wasm]").dataset;
const bindings = await import(new URL(script, import.meta.url));
await bindings.default({ module_or_path: new URL(wasm, import.meta.url) });
window.wasmBindings = bindings;
