import init, * as bindings from './NAME.js';
const [CHINESE, CLICK, NEXT, LATER] = [1, 2, 3, 4];
const prefetch = (...parts) => Promise.all(parts.map(bindings.prefetch));
// It is compiled while it comes. Where that fails, `init` tries again in other ways, and says why.
const address = new URL('./NAME_bg.wasm', import.meta.url);
const program = Promise.resolve().then(() => WebAssembly.compileStreaming(fetch(address))).catch(() => address);
const chinese = document.documentElement.lang.startsWith("zh");
const kept = navigator.serviceWorker?.controller;
const whole = kept || location.hash || location.search || document.querySelector("[data-closer]");
const paused = matchMedia("(prefers-reduced-motion: reduce)").matches;
const needed = Promise.all([(chinese || kept) && prefetch(CHINESE), whole ? prefetch(CLICK, NEXT, LATER) : paused && prefetch(CLICK, NEXT)]);
// The part for the first click is asked for as soon as the line is free, before the start keeps this thread busy.
await Promise.all([needed, program]);
if (kept) window.switchyardInterpreter = await caches.match(new URL('./WORKER_script.wasm', address)).then((it) => it?.arrayBuffer(), () => {});
const next = prefetch(CLICK).then(() => prefetch(NEXT));
await init({ module_or_path: await program });
window.wasmBindings = bindings;
if (!whole && !navigator.connection?.saveData) next.then(() => prefetch(LATER, CHINESE));
