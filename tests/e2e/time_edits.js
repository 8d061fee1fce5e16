// Times edits of the selected tier in the builder. WebDriver runs this file as the body of a
// function, whose argument receives the time of each edit and of the longest task, in milliseconds.

const EDIT_COUNT = 7;
/** The pause between edits, in which the page finishes its background work. */
const REST_MS = 1000;

/** @returns {Promise<unknown>} Resolves once the next frame has been painted. */
const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/** @returns {Promise<[number[], number]>} The times. Browsers report no task under 50 ms. */
async function timeEdits() {
  let longestTask = 0;
  new PerformanceObserver((tasks) => {
    longestTask = Math.max(longestTask, ...tasks.getEntries().map((task) => task.duration));
  }).observe({ type: "longtask" });
  const times = [];
  for (let edit = 0; edit < EDIT_COUNT; edit++) {
    await new Promise((resolve) => setTimeout(resolve, REST_MS));
    const start = performance.now();
    document.querySelector(`[data-testid$=".count-${edit % 2 ? "less" : "more"}"]`).click();
    do await painted();
    while (!document.querySelector("[data-testid=build-verdict] strong"));
    times.push(performance.now() - start);
  }
  return [times, longestTask];
}

timeEdits().then(arguments[0]);
