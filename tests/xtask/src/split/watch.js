// What the watched program calls instead of the loader of parts.
const ran = (globalThis.ran = new Set());
const load = (number) => ran.add(number);

// The page draws ten times a second at most, and less often on a busy machine: a visit would miss what lasts a moment. So some
// visits have a clock of their own, which is drawn at every tenth of a second after `phase`, and stops at `until`.
const [phase, until] = JSON.parse(sessionStorage.getItem("sweep")) ?? [];
if (until) {
  let [now, frames] = [1000, 0];
  const shown = () => Number(document.querySelector("[data-testid=scrubber]")?.ariaValueNow ?? 0);
  performance.now = () => now;
  globalThis.requestAnimationFrame = (draw) =>
    setTimeout(() => shown() < until && draw((now += frames++ === 1 ? phase : 100)));
  globalThis.cancelAnimationFrame = clearTimeout;
}
