// The class page: pasted codes or an exported file in, a table and three CSV files out. Nothing is stored, and nothing is sent.
import { ask, built, lang, part, serve, showNotes } from "./tool.js";

/** One byte more than an exercise may have: enough for the module to say that a file is too long. */
const FILE_MAX = 1_000_001;
const tool = part(document, "#class-tool", HTMLElement);

/**
 * @param {string} id The test id of a link that saves.
 * @param {string} csv
 */
function offer(id, csv) {
  const link = part(tool, `[data-testid=${id}]`, HTMLAnchorElement);
  URL.revokeObjectURL(link.href);
  // Without the byte order mark Excel misreads names that are not ASCII.
  link.href = URL.createObjectURL(new Blob(["\ufeff", csv], { type: "text/csv;charset=utf-8" }));
}

const pasted = part(tool, "[name=text]", HTMLTextAreaElement);
const exported = part(tool, "[name=export]", HTMLInputElement);
// The text is shown as it was read, so a chosen file and a pasted text are never both in force.
exported.addEventListener("change", () => {
  pasted.required = !exported.files?.length;
  if (!pasted.required) part(tool, "form", HTMLFormElement).requestSubmit();
});

// Only a teacher who uses Canvas needs its notes.
const canvasNotes = part(tool, "[data-testid=class-canvas-notes]", HTMLElement);
part(tool, "[data-testid=class-canvas]", HTMLAnchorElement).addEventListener("click", () => {
  canvasNotes.hidden = !canvasNotes.hasChildNodes();
});

serve(tool, async () => {
  const [file] = exported.files ?? [];
  if (file) {
    [exported.value, pasted.required] = ["", true];
    pasted.value = await ask("classText", file);
  }
  const links = part(tool, "[name=links]", HTMLTextAreaElement).value.split(/\s+/).filter(Boolean);
  const files = [...(part(tool, "[name=files]", HTMLInputElement).files ?? [])];
  const exercises = [...links, ...(await Promise.all(files.map((file) => file.slice(0, FILE_MAX).text())))];
  /** @type {import("switchyard").ClassReport} */
  const report = await ask("gradeClass", { text: pasted.value, exercises, lang });
  part(tool, ".table-wrapper", HTMLElement).replaceChildren(built(report.table));
  showNotes(canvasNotes, report.canvas_notes);
  canvasNotes.hidden = true;
  offer("class-csv", report.csv);
  offer("class-canvas", report.canvas);
  offer("class-gradebook", report.gradebook);
  return report.summary;
});
