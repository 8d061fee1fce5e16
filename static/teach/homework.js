// The homework page: one sheet and its answers on the screen, all of either on paper, or as a question bank in a file.
import { addressFields, saveAddress } from "./address.js";
import { hasUnsavedDraft } from "./draft.js";
import { keepFields, readFields, writeFields } from "./fields.js";
import { keepInTab } from "./kept.js";
import { ask, built, lang, part, serve, showNotes } from "./tool.js";

const FIELDS = "input, textarea, select";
/** @type {Record<string, string>} The field that has each subject's model question. */
const MODEL_FIELDS = { jobs: "table", periodic: "table", timestamps: "events", logs: "logs", paxos: "paxos" };
const isTrue = (/** @type {string} */ text) => text === "true";
/** @type {Record<string, (text: string) => unknown>} The fields of the rules for jobs, each with the reader of its text. */
const JOB_RULES = {
  quantum: Number,
  contextSwitch: Number,
  cpus: Number,
  memoryLimit: Number,
  levels: String,
  admission: String,
  preemptedFirst: isTrue,
  largerFirst: isTrue,
  nextBurst: isTrue,
  preemptedToBack: isTrue,
  equalsTakeTurns: isTrue,
  ratioWithoutIo: isTrue,
};
/** The quantum if neither the teacher nor the question gives one. It must not change, because a seed must keep its sheets. */
const DEFAULT_QUANTUM = 3;
const BANK_FILES = { moodle: "bank-moodle.xml", canvas: "bank-canvas.zip" };
/** The time for which a saved file stays in memory, while the browser may ask where to put it. */
const DOWNLOAD_MS = 60_000;
/** The paths of the pages that have this form. */
const FORM_PAGES = /\/guide\/\w+\/(homework|banks)\.html$/;

const tool = part(document, "#homework-tool", HTMLElement);
const form = part(tool, "form", HTMLFormElement);
const subject = /** @type {RadioNodeList} */ (form.elements.namedItem("subject"));
const jobTable = part(form, "[data-testid=homework-table]", HTMLTextAreaElement);
const { kept, open } = keepFields(form, "homework");
const isBankForm = tool.closest(".bank-form") !== null;
const chooser = part(tool, ".result select", HTMLSelectElement);
/** @type {import("switchyard").HomeworkPages} */
let pages = { sheets: [], answers: [], notes: [] };
/** @type {object} The options from which `pages` were made. */
let options = {};
const bankStatus = part(tool, "[data-testid=bank-status]", HTMLElement);

/** Shows the fields of the chosen subject. The others are disabled, because subjects share names such as `policies`. */
function showSubject() {
  for (const group of form.querySelectorAll("[data-subjects]")) {
    const isUnused = !group.getAttribute("data-subjects")?.split(" ").includes(subject.value);
    group.toggleAttribute("hidden", isUnused);
    for (const field of group.querySelectorAll(FIELDS)) field.toggleAttribute("disabled", isUnused);
  }
}

/** Returns whether the address has a question, from the link "Make homework" of a student's form or from `writeAddresses`. */
const hasQuestionInAddress = () => ["subject", ...Object.values(MODEL_FIELDS)].some((name) => addressFields().has(name));

/** Fills the form with the subject, the question and the rules in the address, and returns it as the text of a draft. */
function fillFromAddress() {
  const given = addressFields();
  writeFields(form);
  // Released links name no subject.
  subject.value = given.get("subject") ?? (given.get("timestamps") === "true" ? "timestamps" : "jobs");
  showSubject();

  for (const field of form.querySelectorAll(FIELDS)) {
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement || field instanceof HTMLSelectElement)) continue;
    if (field.disabled || field.name === "subject" || !given.has(field.name)) continue;
    if (field instanceof HTMLInputElement && field.type === "checkbox") field.checked = given.getAll(field.name).includes(field.value);
    else field.value = given.get(field.name) ?? "";
  }
  return readFields(form);
}

/** Keeps the form's entries in the page's address, and in its links to the other pages with this form. */
function writeAddresses(/** @type {Event} */ { target }) {
  if (kept.text === undefined) return;
  const entries = new URLSearchParams();
  for (const [name, value] of new FormData(form)) entries.append(name, String(value));
  // Addresses are shared, so they must not name students.
  entries.delete("students");
  // A box that the address does not name would get its default.
  for (const box of form.querySelectorAll("input[type=checkbox]:enabled")) {
    const name = box.getAttribute("name") ?? "";
    if (!entries.has(name)) entries.set(name, "");
  }

  // The draft has the entries of all subjects, and an address only those of one.
  const linked = kept.isDraft && !hasUnsavedDraft() ? "" : String(entries);
  for (const link of document.querySelectorAll("a")) {
    const leadsToSection = link.hash !== "" && !link.hash.includes("=");
    if (link.origin === location.origin && FORM_PAGES.test(link.pathname) && !leadsToSection) link.hash = linked;
  }
  // A teacher who only reads the page may pass its address on, which must not give the draft away.
  if (target !== form || hasQuestionInAddress()) saveAddress(String(entries));
}

/** Returns the rules for jobs that the teacher has set. The others come from the question, or have their defaults. */
function jobRules(/** @type {FormData} */ fields) {
  /** @type {Record<string, unknown>} */
  const rules = { policies: fields.getAll("policies"), defaultQuantum: DEFAULT_QUANTUM };
  for (const [name, parse] of Object.entries(JOB_RULES)) {
    const text = String(fields.get(name) ?? "").trim();
    if (text !== "") rules[name] = parse(text);
  }
  return rules;
}

/** Clears the policies and rules for jobs when another question is pasted over the whole table, so that it inherits none. */
function clearRulesOnPaste(/** @type {ClipboardEvent} */ event) {
  const { value, selectionStart, selectionEnd } = jobTable;
  const keptText = value.slice(0, selectionStart) + value.slice(selectionEnd);
  if (keptText.trim() !== "" || !event.clipboardData?.getData("text/plain").trim()) return;

  const names = ["policies", ...Object.keys(JOB_RULES)];
  for (const field of form.querySelectorAll(names.map((name) => `[name=${name}]:enabled`).join())) {
    if (field instanceof HTMLInputElement && field.type === "checkbox") field.checked = false;
    else if (field instanceof HTMLInputElement || field instanceof HTMLSelectElement) field.value = "";
  }
}

/** Returns the options that depend on the chosen subject. */
function subjectOptions(/** @type {FormData} */ fields) {
  if (subject.value === "jobs") return jobRules(fields);
  if (subject.value === "timestamps") return { timestamps: true };
  if (subject.value === "periodic") return { subject: "periodic", policies: fields.getAll("policies") };
  return { subject: subject.value };
}

function show() {
  const shown = [pages.sheets, pages.answers].map((all) => built(all[chooser.selectedIndex]));
  part(tool, ".preview", HTMLElement).replaceChildren(...shown);
}

/** @param {"sheets" | "answers"} which */
function printAll(which) {
  const pile = Object.assign(document.createElement("div"), { className: "pile" });
  pile.append(...pages[which].map(built));
  document.querySelector(".pile")?.remove();
  document.body.append(pile);
  print();
}

/** @param {"moodle" | "canvas"} format */
async function saveBank(format) {
  if (bankStatus.ariaBusy) return;
  bankStatus.className = "";
  bankStatus.textContent = bankStatus.dataset.busy ?? "";
  bankStatus.ariaBusy = "true";
  try {
    const homework = options;
    // A bank may lack some of the sheets for paper.
    const variants = isBankForm ? pages : await ask("homework", { ...homework, bank: true });
    const href = URL.createObjectURL(new Blob([await ask("questionBank", { homework, format })]));
    Object.assign(document.createElement("a"), { href, download: BANK_FILES[format] }).click();
    setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
    bankStatus.textContent = `${bankStatus.dataset.saved?.replace("{0}", String(variants.sheets.length))}${bankStatus.dataset[format]}`;
  } catch (error) {
    bankStatus.className = "wrong";
    bankStatus.textContent = `${bankStatus.dataset.failed}${error instanceof Error ? error.message : error}`;
  }
  bankStatus.ariaBusy = null;
}

form.addEventListener("input", showSubject);
form.addEventListener("input", writeAddresses);
open(hasQuestionInAddress() ? fillFromAddress() : undefined);
addEventListener("hashchange", () => {
  if (hasQuestionInAddress()) open(fillFromAddress());
  else kept.markEntry();
});
if (isBankForm) {
  const { dataset } = part(tool, "[data-testid=homework-status]", HTMLElement);
  Object.assign(dataset, { busy: dataset.busyForBank, failed: dataset.failedForBank });
} else {
  keepInTab(part(form, "[name=students]", HTMLTextAreaElement), "homework.students");
}
jobTable.addEventListener("paste", clearRulesOnPaste);
serve(tool, async (fields) => {
  const [table, students, title] = [MODEL_FIELDS[subject.value], "students", "title"].map((name) => fields.get(name));
  const [sheets, seed] = ["sheets", "seed"].map((name) => Number(fields.get(name)));
  options = { table, students, title, sheets, seed, ...subjectOptions(fields), bank: isBankForm, lang };
  pages = await ask("homework", options);
  bankStatus.textContent = bankStatus.className = "";
  chooser.replaceChildren(...pages.sheets.map((_, place) => new Option(String(place + 1))));
  show();
  showNotes(part(tool, "[data-testid=homework-notes]", HTMLElement), pages.notes);
  return `${isBankForm ? tool.dataset.madeForBank : tool.dataset.made}${pages.sheets.length}`;
});
chooser.addEventListener("change", show);
for (const which of /** @type {const} */ (["sheets", "answers"])) {
  part(tool, `[data-testid=print-${which}]`, HTMLElement).addEventListener("click", () => printAll(which));
}
for (const format of /** @type {const} */ (["moodle", "canvas"])) {
  part(tool, `[data-testid=bank-${format}]`, HTMLElement).addEventListener("click", () => void saveBank(format));
}
// Browsers on phones tell of the end of printing before they have laid the pages out, so the pile stays until the next input.
for (const input of ["pointerdown", "keydown"]) addEventListener(input, () => document.querySelector(".pile")?.remove());
