// The still that the stage shows while the program loads. The sandbox has a poster of its first
// frame, from web/site/src/poster.rs. Any other scenario has its thumbnail from the gallery.

const FADE_MS = 250;
const poster = Object.assign(document.createElement("div"), { className: "poster" });
const waitingStage = () => document.querySelector(".waiting .stage");

/**
 * Fills the picture's area with the poster of the closest size, also after the window is resized.
 * @param {URL} folder
 * @param {[number, number][]} sizes
 * @param {(selector: string) => void} onClick receives the selector of a clicked part
 */
export function showPoster(folder, sizes, onClick) {
  // The shadow root keeps the program from taking the poster's parts for its own.
  const root = poster.attachShadow({ mode: "open" });
  root.addEventListener("click", ({ target }) => {
    const token = target instanceof Element && target.closest("[data-touch]")?.getAttribute("data-touch");
    if (token) onClick(`[data-touch="${token}"]`);
  });
  let wanted = "";
  const update = async () => {
    const name = sizes.reduce((best, size) => (distortion(size) < distortion(best) ? size : best)).join("x");
    if (name === wanted || !waitingStage()) return;
    wanted = name;
    const { size, elements } = await (await fetch(new URL(`${name}.json`, folder))).json();
    if (name !== wanted) return;
    const attributes = { viewBox: `0 0 ${size.join(" ")}`, width: "100%", height: "100%", overflow: "visible", preserveAspectRatio: "none", "aria-hidden": "true" };
    root.replaceChildren(createShape(["svg", Object.entries(attributes), "", elements]));
  };
  // The page works without a poster.
  new ResizeObserver(() => update().catch(() => {})).observe(poster);
  waitingStage()?.prepend(poster);
}

/** Shows a thumbnail as a card in the middle of the stage. @param {URL} address */
export async function showThumbnail(address) {
  const image = Object.assign(new Image(), { alt: "", src: address });
  await image.decode();
  poster.append(image);
  waitingStage()?.prepend(poster);
}

/** Fades the still out over the program's stage, which has just replaced the waiting one. */
export function fadePoster() {
  if (!poster.parentNode || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  poster.inert = true;
  document.querySelector("#stage")?.append(poster);
  poster.animate({ opacity: [1, 0] }, FADE_MS).addEventListener("finish", () => poster.remove());
}

/** Returns how much a poster of this size would be scaled and stretched. @param {[number, number]} size */
function distortion([width, height]) {
  const across = Math.log(poster.clientWidth / width);
  const down = Math.log(poster.clientHeight / height);
  // A change of shape moves the nodes further than a change of scale.
  return Math.hypot(across, down, 2 * (across - down));
}

/** @typedef {[name: string, attributes: [string, string][], text: string, children: Shape[]]} Shape */

/** Creates an SVG element with its descendants. @param {Shape} shape @returns {SVGElement} */
function createShape([name, attributes, text, children]) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [attribute, value] of attributes) element.setAttribute(attribute, value);
  element.append(text, ...children.map(createShape));
  return element;
}
