// Keeps the work in an HTML form. Its named fields are one text, which is written like the query of an address.
import { KeptAnswers, KeptForm, storageNotice } from "./kept.js";

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */

/** The fields that belong to a draft. Those with `data-private` name students. */
const KEPT_FIELDS = ":is(input, textarea, select)[name]:not([type=file], [data-private])";

/** Returns the fields as a text, including those that are disabled. */
export function readFields(/** @type {HTMLFormElement} */ form) {
  const entries = new URLSearchParams();
  for (const field of keptFields(form)) {
    if (!isBox(field) || field.checked) entries.append(keyOf(field), field.value);
  }
  return String(entries);
}

/**
 * Fills the fields from `text`, or else with their defaults.
 * @param {HTMLFormElement} form
 * @param {string} [text]
 */
export function writeFields(form, text) {
  const entries = [...new URLSearchParams(text)];
  for (const field of keptFields(form)) {
    const index = entries.findIndex(([key, value]) => key === keyOf(field) && (!isBox(field) || value === field.value));
    // Several fields may have one name, so each entry is used once.
    const value = index < 0 ? undefined : entries.splice(index, 1)[0][1];
    if (isBox(field)) field.checked = text === undefined ? field.defaultChecked : value !== undefined;
    else if (field instanceof HTMLSelectElement) field.selectedIndex = Math.max([...field.options].findIndex((option) => option.value === value), 0);
    else field.value = value ?? field.defaultValue;
  }
}

/**
 * Keeps a teacher's form in the draft `name`. The form gets the event `input` whenever its fields are filled.
 * @param {HTMLFormElement} form
 * @param {string} name
 */
export function keepFields(form, name) {
  const show = (/** @type {string | undefined} */ text) => {
    writeFields(form, text);
    form.dispatchEvent(new Event("input"));
  };
  const kept = new KeptForm(name, { show, focus: () => keptFields(form)[0].focus() });
  kept.button.className = "earlier-draft";
  form.prepend(storageNotice, kept.button);
  form.addEventListener("input", ({ target }) => {
    if (target instanceof Element && target.matches(KEPT_FIELDS)) kept.edit(readFields(form));
  });
  return { kept, open: (/** @type {string | undefined} */ given = undefined) => show(kept.open(given)) };
}

/**
 * Keeps the answers in a student's form in the draft `name`. Returns the function that fills in the last answer to a question.
 * The form then gets the event `change`.
 * @param {HTMLFormElement} form
 * @param {string} name
 * @returns {(question: string) => void}
 */
export function keepAnswers(form, name) {
  const show = (/** @type {string | undefined} */ answer) => {
    writeFields(form, answer);
    form.dispatchEvent(new Event("change"));
  };
  const kept = new KeptAnswers(name, show);
  form.addEventListener("input", () => kept.edit(readFields(form)));
  return (question) => show(kept.open(question));
}

const keptFields = (/** @type {HTMLFormElement} */ form) => /** @type {Field[]} */ ([...form.querySelectorAll(KEPT_FIELDS)]);

/**
 * @param {Field} field
 * @returns {field is HTMLInputElement & {type: "checkbox" | "radio"}}
 */
const isBox = (field) => field.type === "checkbox" || field.type === "radio";

/** Returns a field's key in the text. The subjects of homework share names such as `table`. */
function keyOf(/** @type {Field} */ field) {
  const subject = field.closest("[data-subjects]")?.getAttribute("data-subjects");
  return subject ? `${subject}.${field.name}` : field.name;
}
