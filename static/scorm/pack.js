// A SCORM 1.2 package: a page of the built site, the programs that its figures run, and a manifest, as a zip file.
//
// Files keep their paths, so the addresses within them stay true. The site's files.txt lists them with their digests.
import { manifest } from "./manifest.js";
import { launchPage, withIndexPages, withoutSite } from "./page.js";

/**
 * @typedef {object} Wish
 * @property {string} folder the language's: `en` or `zh`
 * @property {string} lesson the key of the page that is packed
 * @property {boolean} whole or only its exercise
 * @property {{exercise: string, title: string}} [own] an exercise that takes the place of the page's text
 */

const site = new URL("../", import.meta.url);
const LICENCES = ["LICENSE-MIT", "LICENSE-APACHE", "LICENSE-OFL", "LICENSE-THIRD-PARTY.txt"];
/** The modules that sco.js imports. */
const MODULES = ["backup", "lesson", "record", "runtime", "sender", "status"].map((name) => `scorm/${name}.js`);
/** What every package holds besides the program. */
const ALWAYS = ["embed/index.html", "figure.js", "logo.svg", ...LICENCES, ...MODULES];

/**
 * @param {Wish} wish
 * @param {(done: number, all: number) => void} progress
 */
export async function pack(wish, progress) {
  const listed = await siteFiles();
  const get = (/** @type {string} */ path) => fetched(path, listed.get(path)?.digest);
  const inGroups = (/** @type {string[]} */ ...groups) => [...listed].filter(([, { group }]) => groups.includes(group)).map(([path]) => path);
  const launch = `learn/${wish.folder}/${wish.lesson}.html`;
  const { page, title, needs, usesLab, usesScript } = launchPage(await (await get(launch)).text(), wish, new URL(launch, site));
  const named = needs.map((address) => address.pathname.slice(site.pathname.length));
  const scripting = usesScript ? inGroups("script", "editor") : [];
  const paths = [...new Set([launch, ...named, ...scripting, ...ALWAYS, ...inGroups("program", "playground", "engine"), ...(usesLab ? inGroups("lab", "labDoor") : [])])];
  const key = wish.own ? `own-${checksum(wish.own.exercise)}` : wish.lesson + (wish.whole ? "" : "-exercise");
  const name = `switchyard-${key}-${wish.folder}`;

  /** @type {[string, string | Uint8Array][]} */
  const files = [["imsmanifest.xml", manifest({ name, title, launch, paths })]];
  for (const [place, path] of paths.entries()) {
    progress(place + 1, paths.length);
    files.push([path, path === launch ? page : await adapted(path, await get(path))]);
  }
  return new File([await zipped(files)], `${name}.zip`, { type: "application/zip" });
}

/** The files of the site by their paths: see web/bundle/src/offline.rs. */
async function siteFiles() {
  const lists = await (await fetched("files.txt")).text();
  const groups = [...lists.matchAll(/^ {2}(\w+): \[\n([^]*?)^ {2}\],$/gm)];
  const files = new Map(groups.flatMap(([, group, lines]) =>
    [...lines.matchAll(/\["(.+?)", "(.+?)"\]/g)].map(([, path, digest]) => [path, { group, digest }])));
  if (!files.size) throw new Error("files.txt lists no files");
  return files;
}

/**
 * The digest keeps files of two versions of the site out of one package.
 * @param {string} path
 * @param {string} [integrity]
 */
async function fetched(path, integrity) {
  const answer = await fetch(new URL(path, site), { integrity, cache: "no-cache" }).catch(() => undefined);
  if (answer?.ok) return answer;
  throw new Error(document.documentElement.lang.startsWith("zh")
    ? `无法获取 ${path}。请检查网络；如果网站提示有新版本，请先重新加载。`
    : `${path} could not be fetched. Check the network, and reload if the site offers a new version.`);
}

/**
 * @param {string} path
 * @param {Response} file
 */
async function adapted(path, file) {
  if (path === "figure.js") return withIndexPages(await file.text());
  // The zip packs the programs, so a package has no packed copies for its loaders to ask for.
  if (/^start-|_loader\.js$/.test(path)) return (await file.text()).replace(/^const UNPACKER = .*/m, 'const UNPACKER = "";');
  // Every package has an exercise, which needs the playground, so the small program would only add to its size.
  if (path === "embed/index.html") return withoutSite(await file.text()).replace(/ data-small-\w+="[^"]*"/g, "");
  return path.endsWith(".html") ? withoutSite(await file.text()) : new Uint8Array(await file.arrayBuffer());
}

/**
 * @param {[string, string | Uint8Array][]} files
 * @returns {Promise<Blob>}
 */
function zipped(files) {
  const worker = new Worker(new URL("zip.js", import.meta.url), { type: "module" });
  return new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data }) => resolve(data));
    worker.addEventListener("error", ({ message }) => reject(new Error(message ?? "zip.js")));
    worker.postMessage(files);
  }).finally(() => worker.terminate());
}

/** FNV-1a: course systems tell packages apart by their identifiers. @param {string} text */
function checksum(text) {
  const hash = new TextEncoder().encode(text).reduce((hash, byte) => Math.imul(hash ^ byte, 0x0100_0193), 0x811c_9dc5);
  return (hash >>> 0).toString(16);
}
