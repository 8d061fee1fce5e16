// The playground's periodic tasks: reads the address, and shows the table or a question for practice.
// web/src/modes/jobs/view/periodic.rs loads this script on first use, and runs the simulator for it.
import { keptTable, parseTable, tableText } from "./periodic-draft.js";
import { POLICIES, TASKS_MAX, blankRow, practiceKey } from "./periodic-parts.js";
import { showPractice } from "./periodic-practice.js";
import { showTable } from "./periodic-table.js";
import { askQuestion } from "./tool.js";

/** @typedef {import("./periodic-types.js").Page} Page */
/** @typedef {import("./periodic-types.js").Table} Table */
/** @typedef {(name: string, text: string) => string} Requests */

/** Tasks that fail the utilisation bound, and meet their deadlines all the same. */
const EXAMPLE = "T1,4,1;T2,6,2;T3,12,4";
const CELL_LENGTH_MAX = 40;
const SEED_MAX = 2 ** 32 - 1;

/** @type {Promise<unknown> | undefined} */
let styled;
/** The number of views so far. Only the last is shown. */
let viewCount = 0;

/**
 * Shows what an address asks for: `periodic=T1,5,2;T2,7,2&policy=dm&until=40`, `practice=rm&seed=2`, `periodic&paste=TEXT`,
 * `periodic` for the draft, or `periodic&resume` for the last table.
 * @param {Element} host
 * @param {[address: string, lang: "en" | "zh", requests: Requests]} options
 */
export async function open(host, [address, lang, requests]) {
  const page = newPage(host, lang, requests);
  await (styled ??= loadStyleSheet());
  if (!page.isShown()) return;

  const given = new URLSearchParams(address);
  // These two come from the table of jobs, whose focused control is gone.
  if (given.has("paste") || given.has("resume")) host.parentElement?.focus();

  const practised = POLICIES.find((policy) => practiceKey(policy) === given.get("practice"));
  if (practised) {
    const seed = Math.min(Math.max(Math.trunc(Number(given.get("seed"))) || 1, 1), SEED_MAX);
    return showPractice(page, practised, seed);
  }

  const policy = POLICIES.find((key) => key === given.get("policy")) ?? "rm";
  const pasted = given.get("paste");
  if (pasted !== null) {
    const blank = tableText({ rows: [], policy, until: "" });
    // The text may have been pasted before a reload.
    const text = keptTable.open(blank);
    return showTable(page, tableOrExample(text), text === blank ? pasted : undefined);
  }
  if (given.has("resume")) return showTable(page, tableOrExample(keptTable.open(keptTable.latest())));
  if (address === "periodic") return showTable(page, tableOrExample(keptTable.open()));

  // The cells are split before they are decoded, because a cell may have a comma.
  const cells = /^periodic=([^&]*)/.exec(address)?.[1] ?? EXAMPLE;
  const until = (given.get("until") ?? "").slice(0, CELL_LENGTH_MAX);
  const linked = tableText({ rows: readRows(cells), policy, until, isExample: cells === EXAMPLE });
  return showTable(page, tableOrExample(keptTable.open(linked)));
}

/**
 * @param {string | undefined} text A stored table.
 * @returns {Table}
 */
function tableOrExample(text) {
  return parseTable(text) ?? { rows: readRows(EXAMPLE), policy: "rm", until: "", isExample: true };
}

/** Goes from a practice to the last table. */
async function resumeTable(/** @type {Page} */ page) {
  // The playground first gives the table its entry in the history.
  page.request("address", "periodic&resume");
  await new Promise((resolve) => setTimeout(resolve));
  if (page.isShown()) await showTable(page, tableOrExample(keptTable.open(keptTable.latest())));
}

/**
 * Returns the access for a new view, and ends that of the previous one.
 * @param {Element} host
 * @param {"en" | "zh"} lang
 * @param {Requests} requests
 * @returns {Page}
 */
function newPage(host, lang, requests) {
  viewCount += 1;
  const number = viewCount;
  const isShown = () => number === viewCount && host.isConnected;
  return {
    host,
    lang,
    isShown,
    request(name, text = "") {
      if (isShown()) requests(name, text);
    },
    run: (plan) => (isShown() ? JSON.parse(requests("run", JSON.stringify(plan))) : []),
    ask: (call, options) => askQuestion(call, { ...options, lang }),
    showTable: (table) => showTable(newPage(host, lang, requests), table),
    resumeTable: () => resumeTable(newPage(host, lang, requests)),
    showPractice: (policy, seed) => showPractice(newPage(host, lang, requests), policy, seed),
  };
}

function loadStyleSheet() {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: new URL("periodic.css", import.meta.url).href });
  document.head.append(link);
  return new Promise((resolve, reject) => {
    link.addEventListener("load", resolve);
    link.addEventListener("error", () => {
      styled = undefined;
      link.remove();
      reject(new Error("periodic.css could not be loaded"));
    });
  });
}

function readRows(/** @type {string} */ text) {
  const rows = text === "" ? [] : text.split(";", TASKS_MAX);
  return rows.map((row) => {
    const cells = row.split(",");
    return blankRow().map((_, column) => decode(cells[column] ?? ""));
  });
}

/** Decodes a cell of an address. Unlike `decodeURIComponent`, this accepts any text. */
function decode(/** @type {string} */ cell) {
  const text = new URLSearchParams(`cell=${cell}`).get("cell") ?? "";
  return [...text].slice(0, CELL_LENGTH_MAX).join("");
}
