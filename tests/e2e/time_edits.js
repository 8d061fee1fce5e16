// Times edits of the web shop's database, which must be selected. WebDriver runs this file as the
// body of a function, and waits for its promise.

const EDIT_COUNT = 7;
/** The pause between edits, in which the page finishes its background work. */
const REST_MS = 1000;

/** @returns {Promise<unknown>} Resolves once the next frame has been painted. */
const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/**
 * @returns {Promise<[number[], number[], number]>} The milliseconds until each edit shows in the
 * diagram and in the verdict, and those of the longest task. Browsers report no task under 50 ms.
 */
async function timeEdits() {
  let longestTask = 0;
  new PerformanceObserver((tasks) => {
    longestTask = Math.max(longestTask, ...tasks.getEntries().map((task) => task.duration));
  }).observe({ type: "longtask" });
  const diagramTimes = [];
  const verdictTimes = [];
  for (let edit = 0; edit < EDIT_COUNT; edit++) {
    await new Promise((resolve) => setTimeout(resolve, REST_MS));
    const start = performance.now();
    const [button, text] = edit % 2 ? ["less", "2 replicas"] : ["more", "3 replicas"];
    document.querySelector(`[data-testid="nodes.2.count-${button}"]`).click();
    do await painted();
    while (!document.querySelector("[data-touch=tier-2]")?.textContent.includes(text));
    diagramTimes.push(performance.now() - start);
    while (!document.querySelector("[data-testid=build-verdict] strong")) await painted();
    verdictTimes.push(performance.now() - start);
  }
  return [diagramTimes, verdictTimes, longestTask];
}

return timeEdits();
