// The homework page: one sheet and its answers on the screen, all of either on paper.
import { ask, built, lang, part, serve, showNotes } from "./tool.js";

const tool = part(document, "#homework-tool", HTMLElement);
const form = part(tool, "form", HTMLFormElement);
const chooser = part(tool, ".result select", HTMLSelectElement);
/** @type {import("switchyard").HomeworkPages} */
let pages = { sheets: [], answers: [], notes: [] };

/** Takes the table and its rules from a link of "Type your jobs", or the events from one of "Type your events". */
function fillFromAddress() {
  const given = new URLSearchParams(location.hash.slice(1));
  if (!given.has("table") && !given.has("events")) return;
  for (const field of form.querySelectorAll("input, textarea, select")) {
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement || field instanceof HTMLSelectElement) || !given.has(field.name)) continue;
    if (field instanceof HTMLInputElement && field.type === "checkbox") field.checked = given.getAll(field.name).includes(field.value);
    else field.value = given.get(field.name) ?? "";
  }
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

fillFromAddress();
serve(tool, async (fields) => {
  const table = fields.get(fields.has("timestamps") ? "events" : "table");
  const [students, title, levels] = ["students", "title", "levels"].map((name) => fields.get(name));
  const [quantum, sheets, seed, contextSwitch] = ["quantum", "sheets", "seed", "contextSwitch"].map((name) => Number(fields.get(name)));
  const flags = Object.fromEntries(["timestamps", "preemptedFirst", "largerFirst", "nextBurst", "preemptedToBack", "keepUnit"].map((name) => [name, fields.has(name)]));
  const limit = fields.get("memoryLimit");
  const machine = { cpus: Number(fields.get("cpus")), memoryLimit: limit ? Number(limit) : null, admission: fields.get("admission") };
  const policies = fields.getAll("policies");
  pages = await ask("homework", { table, students, title, quantum, sheets, seed, contextSwitch, levels, ...machine, ...flags, policies, lang });
  chooser.replaceChildren(...pages.sheets.map((_, place) => new Option(String(place + 1))));
  show();
  showNotes(part(tool, "[data-testid=homework-notes]", HTMLElement), pages.notes);
  return `${tool.dataset.made}${pages.sheets.length}`;
});
chooser.addEventListener("change", show);
for (const which of /** @type {const} */ (["sheets", "answers"])) {
  part(tool, `[data-testid=print-${which}]`, HTMLElement).addEventListener("click", () => printAll(which));
}
// Browsers on phones tell of the end of printing before they have laid the pages out, so the pile stays until the next input.
for (const input of ["pointerdown", "keydown"]) addEventListener(input, () => document.querySelector(".pile")?.remove());
