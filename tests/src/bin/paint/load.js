// Notes the moments of a visit for load.rs. On a lesson it starts the first figure as soon as that is possible.
if (window === top && location.protocol !== "about:") {
  /** @type {{ still: number, running: number, task: number, playTask?: number, click?: number, answer?: number, programBytes?: number }} */
  const visit = { still: 0, running: 0, task: 0 };
  const painted = (/** @type {() => unknown} */ isThere) =>
    new Promise((done) => {
      const look = () => requestAnimationFrame(() => (isThere() ? setTimeout(() => done(performance.now())) : look()));
      look();
    });
  const has = (/** @type {string} */ selector) => () => document.querySelector(selector);
  new PerformanceObserver((tasks) => {
    for (const { duration, startTime } of tasks.getEntries()) {
      visit.task = Math.max(visit.task, duration);
      if (visit.playTask !== undefined && startTime > visit.running) visit.playTask = Math.max(visit.playTask, duration);
    }
  }).observe({ type: "longtask", buffered: true });
  const hasStill = has(".poster img, [data-testid=lead], .stand-in .stills, .still svg");
  void painted(() => hasStill() || document.querySelector(".poster")?.shadowRoot?.firstChild).then((ms) => (visit.still = ms));
  const started = painted(has("[data-testid=time], switchyard-figure[running]")).then((ms) => void (visit.running = ms));

  /** Returns the bytes of wasm, glue and unpacker that a page has received. @param {Window} page */
  const programBytes = (page) => {
    const files = /** @type {PerformanceResourceTiming[]} */ (page.performance.getEntriesByType("resource"));
    return files.filter(({ name }) => /\/(switchyard|unpack)-[^/]*$/.test(name)).reduce((sum, file) => sum + file.encodedBodySize, 0);
  };
  const useSandbox = async () => {
    const frame = () => document.querySelector("switchyard-figure")?.shadowRoot?.querySelector("iframe");
    const inProgram = (/** @type {string} */ selector) => (frame()?.contentDocument ?? document).querySelector(selector);
    const crashButton = has(".lead-actions button + button, .overview-actions button");
    await painted(crashButton);
    Object(crashButton()).click();
    await started;
    visit.playTask = 0;
    const answer = await painted(() => inProgram("[data-health=crashed]"));
    visit.click = answer - visit.running;
    const figure = frame()?.contentWindow;
    if (figure) Object.assign(visit, { answer, programBytes: programBytes(window) + programBytes(figure) });
    setInterval(() => Object(inProgram("[data-testid^=send-]")).click(), 3_000);
  };
  const pressKeys = () => {
    void painted(has("switchyard-figure:defined")).then(() => Object(document.querySelector("switchyard-figure")).start());
    const keys = ["x", "?", "?", "ArrowLeft", "k"];
    let count = 0;
    setInterval(() => document.body?.dispatchEvent(new KeyboardEvent("keydown", { key: keys[count++ % keys.length], bubbles: true })), 500);
    return started;
  };
  const isSandbox = ["/", "/play/"].includes(location.pathname + location.hash);
  Object.assign(window, { visit, running: isSandbox ? useSandbox() : pressKeys() });
}
