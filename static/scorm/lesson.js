// Restores and watches the student's work in a packed lesson. It works from outside: static/book/book.js knows nothing of it.

/** @typedef {import("./record.js").Work} Work */

/** The key under which book.js keeps guesses and codes. */
const BOOK_KEY = "switchyard.learn";

const questions = [...document.querySelectorAll(".question[data-place]")];
const exercise = document.querySelector(".exercise[data-exercise]");
const figure = exercise?.querySelector("switchyard-figure");
const idOf = (/** @type {Element} */ question) => question.getAttribute("data-place") ?? "";

/** The parts of this page that earn points. @type {{answers: [string, number][], hasExercise: boolean}} */
export const rubric = {
  answers: questions.map((question) => [idOf(question), Number(question.querySelector("details[data-right]")?.getAttribute("data-right"))]),
  hasExercise: Boolean(exercise),
};

/**
 * Gives the page this student's work instead of what the browser has, because students share computers.
 * @param {Work} work
 * @param {string} student
 */
export function restore(work, student) {
  if (student) figure?.setAttribute("student", student);
  // The code of a design brief holds its design.
  const solution = work.script || work.code;
  if (solution) figure?.setAttribute("solution", solution);
  try {
    const stored = { ...JSON.parse(localStorage.getItem(BOOK_KEY) ?? "{}") };
    for (const [id] of rubric.answers) Object.assign(stored, { [id]: work.guesses[id], [`${id}-passed`]: undefined });
    if (exercise) stored[`${exercise.getAttribute("data-exercise")}-code`] = work.code;
    localStorage.setItem(BOOK_KEY, JSON.stringify(stored));
  } catch {
    // Without storage the page shows no earlier answers; they count all the same.
  }
}

/** Removes the figure's drafts, designs, moves and codes that have no student id, since they could be anybody's. */
export function forgetAnonymousWork() {
  try {
    const keys = Object.keys(localStorage).filter((key) => /^switchyard\.(typed\.)?(script|code|solution\.v1|design\.v1|turns\.v1)-[^@]*$/.test(key));
    for (const key of keys) localStorage.removeItem(key);
  } catch {
    // A browser without storage has none.
  }
}

/**
 * Adds each first answer and each solution to `work`, and then calls `onChange`.
 * @param {Work} work
 * @param {() => void} onChange
 */
export function watch(work, onChange) {
  for (const question of questions) {
    new MutationObserver(() => {
      const chosen = question.querySelector("input:checked")?.getAttribute("value");
      if (!chosen || idOf(question) in work.guesses) return;
      work.guesses[idOf(question)] = Number(chosen);
      onChange();
    }).observe(question, { attributeFilter: ["data-guessed"] });
  }
  // A puzzle has no figure, and its section sends the event.
  (figure ?? exercise)?.addEventListener("solved", (event) => {
    const { code, script } = /** @type {CustomEvent} */ (event).detail;
    Object.assign(work, { solved: true, code: String(code), script });
    onChange();
  });
}
