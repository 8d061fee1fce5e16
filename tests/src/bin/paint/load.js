// Notes the moments of a visit for load.rs. On a lesson it starts the first figure as soon as that is possible.
if (window === top && location.protocol !== "about:") {
  const visit = { still: 0, running: 0, task: 0 };
  const painted = (/** @type {() => unknown} */ isThere) =>
    new Promise((done) => {
      const look = () => requestAnimationFrame(() => (isThere() ? setTimeout(() => done(performance.now())) : look()));
      look();
    });
  const has = (/** @type {string} */ selector) => () => document.querySelector(selector);
  new PerformanceObserver((tasks) => {
    visit.task = Math.max(visit.task, ...tasks.getEntries().map(({ duration }) => duration));
  }).observe({ type: "longtask", buffered: true });
  void painted(has(".poster, [data-testid=lead], switchyard-figure :is(svg, img)")).then((ms) => (visit.still = ms));
  void painted(has("switchyard-figure:defined")).then(() => Object(document.querySelector("switchyard-figure")).start());
  const running = painted(has("[data-testid=time], switchyard-figure[running]")).then((ms) => void (visit.running = ms));
  const keys = ["x", "?", "?", "ArrowLeft", "k"];
  let count = 0;
  setInterval(() => document.body?.dispatchEvent(new KeyboardEvent("keydown", { key: keys[count++ % keys.length], bubbles: true })), 500);
  Object.assign(window, { visit, running });
}
