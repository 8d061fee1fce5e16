// What the frame of the page shows until the program runs: the headline and the still of the scenario, and how far the download
// is. What is pressed meanwhile is kept, and is pressed again for the program.

const page = document.documentElement;
const language = page.lang.startsWith("zh") ? "zh" : "en";
const words = {
  en: { loading: "Loading the simulator", kept: "What you pressed follows when it runs.", shared: "A shared run is about to open.", play: "Play" },
  zh: { loading: "正在加载模拟器", kept: "刚才的操作会在加载完成后执行。", shared: "即将打开分享的运行记录。", play: "播放" },
}[language];
/** More is not kept. */
const PRESSED_MAX = 16;
/** How long the main button may take to become enabled, in milliseconds. */
const ENABLING_MS = 5_000;

/** @type {(() => void)[]} */
const pressed = [];
const part = (/** @type {string} */ selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));
const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));

/** Begins to keep keys and clicks. */
export function beginWaiting() {
  part(".waiting .loading strong")?.replaceChildren(words.loading);
  const play = part(".waiting button.primary");
  play?.setAttribute("aria-label", words.play);
  play?.addEventListener("click", () => keep(() => part(".page[data-playing=false] [data-testid=play]")?.click()));
  addEventListener("keydown", onKey);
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
  const key = fragment.replace(/^scenario=/, "") || query.get("scenario") || "playground";
  const folder = new URL(`${language}/`, gallery);
  /** @type {Record<string, [string, string?]>} */
  const headlines = await (await fetch(new URL("headlines.json", folder))).json();
  if (!Object.hasOwn(headlines, key)) return;
  const [headline, action] = headlines[key];
  say(headline);
  // A page that opens paused has another button.
  if (action && !matchMedia("(prefers-reduced-motion: reduce)").matches) {
    const button = Object.assign(document.createElement("button"), { className: "lead-do", textContent: action });
    button.addEventListener("click", () => keep(() => part("[data-testid=lead-do]")?.click()), { once: true });
    lead?.append(button);
  }
  const still = Object.assign(new Image(), { className: "poster", alt: "", src: new URL(`play-${key}.svg`, folder) });
  await still.decode();
  part(".waiting .stage")?.prepend(still);
}

/** Presses again what was kept, once the program has drawn its page and its main button can be pressed. */
export async function endWaiting() {
  while (part(".waiting")) await nextFrame();
  removeEventListener("keydown", onKey);
  const deadline = performance.now() + ENABLING_MS;
  while (pressed.length && part("[data-testid=lead-do][aria-disabled=true]") && performance.now() < deadline) await nextFrame();
  for (const press of pressed) {
    press();
    await nextFrame();
  }
}

/** @param {KeyboardEvent} event */
function onKey({ key, code, shiftKey, ctrlKey, metaKey, altKey, repeat, target }) {
  const isShortcut = (key.length === 1 || key.startsWith("Arrow")) && !(ctrlKey || metaKey || altKey || repeat);
  if (!isShortcut || (key === " " && target instanceof HTMLButtonElement) || !part(".waiting")) return;
  keep(() => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, code, shiftKey, bubbles: true, cancelable: true })));
}

/** @param {() => void} press */
function keep(press) {
  if (pressed.length < PRESSED_MAX) pressed.push(press);
  part(".waiting .loading p")?.replaceChildren(words.kept);
}
