// Has the site kept for times without a network, by sw.js: what was visited at once, and the rest when the line is idle or the
// site is installed as an app. Offers a new version where one is ready.
const workers = navigator.serviceWorker;
const HOUR = 3_600_000;
// How long the page has to fetch nothing before the rest of the site is.
const IDLE = 30_000;

const language = () => (document.documentElement.lang.startsWith("zh") ? "zh" : "en");

// Whether all that runs, in this page or in its figures, is the small program: see loader/start.js.
function runsSmallProgram() {
  const figures = [...document.querySelectorAll("switchyard-figure[running]")];
  const pages = figures.length ? figures.map((figure) => figure.shadowRoot.querySelector("iframe").contentDocument) : [document];
  return pages.every((page) => page?.documentElement.dataset.program === "small");
}

// What the page is for comes first: its own files, and the program where it has one.
async function rest() {
  if (document.readyState !== "complete") await new Promise((resolve) => addEventListener("load", resolve, { once: true }));
  do await new Promise((resolve) => setTimeout(resolve, 1_000));
  while (document.querySelector(".page.waiting") || document.querySelector("switchyard-figure")?.shadowRoot?.querySelector(".coming"));
}

async function offer(registration) {
  if (!registration.waiting || !registration.active) return;
  const take = (resolve) => {
    const { waiting } = registration;
    // Another tab may have taken it.
    if (!waiting) return resolve();
    waiting.addEventListener("statechange", () => waiting.state === "activated" && resolve());
    waiting.postMessage("take over");
  };
  (await import("./version.js")).offer(() => new Promise(take));
}

// In a release below `v/`, `workers.ready` can give the worker of the site around it.
/** @param {ServiceWorkerRegistration} registration @returns {Promise<ServiceWorker>} */
function activeWorker(registration) {
  return new Promise((resolve) => {
    const check = () => {
      if (registration.active) resolve(registration.active);
      else (registration.installing ?? registration.waiting)?.addEventListener("statechange", check, { once: true });
    };
    registration.addEventListener("updatefound", check);
    check();
  });
}

async function start() {
  await rest();
  const registration = await workers.register(new URL("sw.js", import.meta.url), { updateViaCache: "none" });
  const watch = (coming) => coming?.addEventListener("statechange", () => offer(registration));
  watch(registration.installing);
  registration.addEventListener("updatefound", () => watch(registration.installing));
  offer(registration);
  // A tab that stays open for days asks when it is looked at again.
  let asked = Date.now();
  document.addEventListener("visibilitychange", () => {
    if (document.hidden || Date.now() - asked < HOUR) return;
    asked = Date.now();
    registration.update().catch(() => {});
  });
  const active = await activeWorker(registration);
  const hasProgram = () => document.querySelector("#playground, switchyard-figure[running]");
  // A program that has run is kept. After the small one, the playground waits until the line is idle.
  const keepProgram = () => active.postMessage({ keep: runsSmallProgram() ? "small" : "program" });
  if (hasProgram()) keepProgram();
  document.addEventListener("ready", keepProgram, { capture: true });

  const keepAll = () => active.postMessage({ keep: [...(hasProgram() ? ["program", "engine"] : []), language(), "rare"] });
  let idle;
  const visited = (addresses) => {
    active.postMessage({ visited: addresses });
    clearTimeout(idle);
    idle = setTimeout(keepAll, IDLE);
  };
  visited([location.href]);
  // The playground's chooser fetches its cards only when it is opened.
  if (document.querySelector("#playground")) visited([new URL(`scenarios/${language()}/featured.json`, import.meta.url).href]);
  new PerformanceObserver((all) => visited(all.getEntries().map(({ name }) => name))).observe({ type: "resource", buffered: true });
  addEventListener("appinstalled", keepAll);
}

// Some browsers have no workers, some readers ask to be sent little, and some hosts have no sw.js: the page is whole without.
if (workers && !navigator.connection?.saveData && !document.querySelector("[data-embed] #lab")) start().catch(() => {});
