// What the frame of the page shows until the program runs: the headline and the still of the scenario, and how far the download
// is. What is pressed meanwhile is kept, and is pressed again for the program.
import { fadePoster, showPoster, showThumbnail } from "./poster.js";

const page = document.documentElement;
const language = page.lang.startsWith("zh") ? "zh" : "en";
const words = {
  en: { loading: "Loading the simulator", kept: "Your action will run after loading.", shared: "A shared run is about to open.", play: "Play" },
  zh: { loading: "正在加载模拟器", kept: "刚才的操作会在加载完成后执行。", shared: "即将打开分享的运行记录。", play: "播放" },
}[language];
/** More is not kept. */
const PRESSED_MAX = 16;
/** How long a control may take to appear and become enabled, in milliseconds. */
const ENABLING_MS = 5_000;

/** The selectors of the kept clicks. */
const clicked = new Set();
let pressedCount = 0;
/** @type {(value?: unknown) => void} */
let beginReplay;
/** Settles when everything that was pressed so far has been pressed again. */
let replay = new Promise((resolve) => (beginReplay = resolve));
const part = (/** @type {string} */ selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));
const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));

/** Returns whether no program has drawn its page yet. */
export const isWaiting = () => Boolean(part(".waiting"));

/** Begins to keep keys and clicks. */
export function beginWaiting() {
  part(".waiting .loading strong")?.replaceChildren(words.loading);
  const play = part(".waiting button.primary");
  play?.setAttribute("aria-label", words.play);
  play?.addEventListener("click", () => keep(() => part(".page[data-playing=false] [data-testid=play]")?.click()));
  addEventListener("keydown", onKey);
  // The landing page passes on the clicks on its still.
  Object.assign(window, { switchyardClick: keepClick });
}

/** @param {number | undefined} share of the program that has come, if its size is known */
export function showProgress(share) {
  const bar = part(".waiting progress");
  if (share === undefined || !(bar instanceof HTMLProgressElement)) return;
  bar.value = share;
  part(".waiting .loading span")?.replaceChildren(`${Math.floor(100 * share)} %`);
}

/**
 * Shows what the address is about, as far as that is known without the program.
 * @param {URL} gallery the folder of the gallery
 */
export async function showSubject(gallery) {
  const [fragment, query] = [location.hash.slice(1), new URLSearchParams(location.search)];
  const lead = part(".waiting .lead");
  const say = (/** @type {string} */ text) => lead?.append(Object.assign(document.createElement("p"), { textContent: text }));
  if (/^[a-z]\d+\./.test(fragment)) return say(words.shared);
  if (query.has("exercise") || query.has("write")) return;
  const folder = new URL(`${language}/`, gallery);
  // See web/site/src/gallery/headlines.rs.
  const { opening, posterSizes, scenarios } = await (await fetch(new URL("headlines.json", folder))).json();
  const key = fragment.replace(/^scenario=/, "") || query.get("scenario") || opening;
  if (!Object.hasOwn(scenarios, key)) return;
  const { headline, buttons, hasLinks } = scenarios[key];
  say(headline);
  // A run that opens paused at its very start has another button.
  if (key === opening || !matchMedia("(prefers-reduced-motion: reduce)").matches) lead?.append(actionButtons(buttons));
  // The empty element reserves the line of the links above the headline.
  if (hasLinks) lead?.append(document.createElement("switchyard-related"));
  if (key === opening) showPoster(new URL("posters/", folder), posterSizes, keepClick);
  else await showThumbnail(new URL(`play-${key}.svg`, folder));
}

/** Presses again what was kept, once the program has drawn its page. */
export async function endWaiting() {
  while (isWaiting()) await nextFrame();
  removeEventListener("keydown", onKey);
  fadePoster();
  beginReplay();
}

/** @param {[string, string][]} buttons the test ID and the label of each of the program's buttons */
function actionButtons(buttons) {
  const actions = Object.assign(document.createElement("div"), { className: "lead-actions" });
  for (const [index, [id, label]] of buttons.entries()) {
    const button = Object.assign(document.createElement("button"), { className: "lead-do", textContent: label });
    button.classList.toggle("secondary", index > 0);
    button.addEventListener("click", () => keepClick(`[data-testid=${id}]`));
    actions.append(button);
  }
  return actions;
}

/** @param {KeyboardEvent} event */
function onKey({ key, code, shiftKey, ctrlKey, metaKey, altKey, repeat, target }) {
  const isShortcut = (key.length === 1 || key.startsWith("Arrow")) && !(ctrlKey || metaKey || altKey || repeat);
  if (!isShortcut || (key === " " && target instanceof HTMLButtonElement) || !isWaiting()) return;
  keep(async () => {
    // A key may stand for the main button, and "Crash the leader" is disabled until there is one.
    await waitUntil(() => !part("[data-testid=lead-do][aria-disabled=true]"));
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key, code, shiftKey, bubbles: true, cancelable: true }));
  });
}

/** Waits until the condition holds, or for `ENABLING_MS`. @param {() => unknown} condition */
async function waitUntil(condition) {
  const deadline = performance.now() + ENABLING_MS;
  while (!condition() && performance.now() < deadline) await nextFrame();
}

/** @param {string} selector of a button or of a part of the picture */
function keepClick(selector) {
  // Only tasks add up. An impatient second click on "Crash the leader" would restart it.
  if (clicked.has(selector) && !selector.includes("send-task")) return;
  clicked.add(selector);
  keep(async () => {
    // On a slow computer, the picture is painted some frames after the rest of the page.
    await waitUntil(() => part(`${selector}:not([aria-disabled=true])`));
    part(selector)?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  });
}

/** @param {() => unknown} press */
function keep(press) {
  if (pressedCount++ < PRESSED_MAX) replay = replay.then(nextFrame).then(press);
  part(".waiting .loading p")?.replaceChildren(words.kept);
}
