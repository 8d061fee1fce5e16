// The guide's form that draws the still images of all figures in a teacher's folder. Nothing is sent, and nothing is stored.
import { drawFolder, say } from "./stills-drawing.js";
import { fromFiles, fromHandle } from "./stills-folder.js";
import { part } from "./tool.js";

/** @typedef {import("./stills-drawing.js").Still} Still */

const tool = part(document, "#stills-tool", HTMLElement);
const choose = part(tool, "[data-testid=stills-choose]", HTMLButtonElement);
const again = part(tool, "[data-testid=stills-again]", HTMLButtonElement);
const zipLink = part(tool, "[data-testid=stills-zip]", HTMLAnchorElement);
const input = part(tool, "[data-testid=stills-folder]", HTMLInputElement);
const status = part(tool, "[role=status]", HTMLElement);
const list = part(tool, "[data-testid=stills-list]", HTMLElement);

/** @type {FileSystemDirectoryHandle | undefined} The folder that may be written to. */
let handle;
const isBusy = () => choose.ariaDisabled === "true";

/**
 * Draws and saves the images of a folder, and reports the outcome.
 * @param {() => Promise<import("./stills-folder.js").Folder>} open
 */
async function run(open) {
  if (isBusy()) return;
  choose.ariaDisabled = again.ariaDisabled = "true";
  zipLink.hidden = list.hidden = true;
  Object.assign(status, { className: "", textContent: status.dataset.busy });
  try {
    const folder = await open();
    const { stills, refusals } = await drawFolder(folder, (done, count) => {
      status.textContent = `${status.dataset.busy} ${done + 1} / ${count}`;
    });

    const changed = stills.filter((still) => still.isChanged);
    if (folder.write) for (const { path, svg } of changed) await folder.write(path, svg);
    else if (changed.length > 0) await offerZip(changed);

    list.replaceChildren(...refusals.map(refusalItem), ...stills.map(stillItem));
    list.hidden = list.childElementCount === 0;
    status.textContent = list.hidden
      ? say(`No page in “${folder.name}” has a figure.`, `“${folder.name}”中没有含图的页面。`)
      : summary(folder, changed.length, stills.length - changed.length, refusals.length);
  } catch (error) {
    Object.assign(status, { className: "wrong", textContent: `${status.dataset.failed}${error instanceof Error ? error.message : String(error)}` });
  }
  choose.ariaDisabled = again.ariaDisabled = "false";
}

/**
 * @param {import("./stills-folder.js").Folder} folder
 * @param {number} changed
 * @param {number} unchanged
 * @param {number} refused
 */
function summary({ name, write }, changed, unchanged, refused) {
  const sentences = [write
    ? say(`Images written to “${name}”: ${changed}.`, `已向“${name}”写入 ${changed} 张图片。`)
    : say(`New images for “${name}”: ${changed}.`, `“${name}”有 ${changed} 张新图片。`)];
  if (unchanged > 0) sentences.push(say(`Already up to date: ${unchanged}.`, `${unchanged} 张已是最新。`));
  if (refused > 0) sentences.push(say(`Not drawn: ${refused}.`, `${refused} 张未能绘制。`));
  if (!write && changed > 0) sentences.push(say("Save the zip, and unpack it into that folder.", "请保存 zip，并解压到该文件夹中。"));
  return sentences.join(say(" ", ""));
}

/**
 * Offers the `stills` as a zip that has the paths of the folder.
 * @param {Still[]} stills
 */
async function offerZip(stills) {
  const worker = new Worker(new URL("../scorm/zip.js", import.meta.url), { type: "module" });
  const zip = await new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data }) => resolve(data));
    worker.addEventListener("error", ({ message }) => reject(new Error(message ?? "zip.js")));
    worker.postMessage(stills.map(({ path, svg }) => [path, svg]));
  }).finally(() => worker.terminate());

  URL.revokeObjectURL(zipLink.href);
  Object.assign(zipLink, { href: URL.createObjectURL(zip), hidden: false });
}

/** @param {Still} still */
function stillItem({ path, svg, place }) {
  const item = document.createElement("li");
  const image = Object.assign(new Image(), { alt: "", src: `data:image/svg+xml,${encodeURIComponent(svg)}` });
  item.append(image, textElement("b", path), textElement("small", place));
  return item;
}

/** @param {import("./stills-drawing.js").Refusal} refusal */
function refusalItem({ place, reason }) {
  const item = Object.assign(document.createElement("li"), { className: "refused" });
  item.append(textElement("b", place), reason);
  return item;
}

/**
 * @param {string} tag
 * @param {string} textContent
 */
function textElement(tag, textContent) {
  return Object.assign(document.createElement(tag), { textContent });
}

/** Draws the folder of `handle` as it is now. */
function drawAgain() {
  const root = handle;
  if (root) void run(() => fromHandle(root));
}

choose.addEventListener("click", async () => {
  if (isBusy()) return;
  const pick = Reflect.get(window, "showDirectoryPicker");
  if (!pick) return input.click();

  // The picker fails if the teacher cancels it, or does not allow the folder.
  const picked = await pick({ id: "stills", mode: "readwrite" }).catch(() => undefined);
  if (!picked) return;
  handle = picked;
  again.hidden = false;
  drawAgain();
});
again.addEventListener("click", drawAgain);
input.addEventListener("change", () => {
  const files = Array.from(input.files ?? []);
  // Choosing the same folder after an edit must count as a change.
  input.value = "";
  void run(() => Promise.resolve(fromFiles(files)));
});
tool.hidden = false;
