// The script of a packed page: tells the course system, by the run-time API of SCORM 1.2, what the student has done.
//
// It watches the lesson from outside, and static/book/book.js knows nothing of it.
import { graded, read, written } from "./record.js";

/** @typedef {Record<"LMSInitialize" | "LMSGetValue" | "LMSSetValue" | "LMSCommit" | "LMSFinish", (...words: string[]) => unknown>} Api */

/** Where book.js keeps guesses and codes. */
const KEPT = "switchyard.learn";
const chinese = document.documentElement.lang.startsWith("zh");
const say = (/** @type {string} */ english, /** @type {string} */ other) => (chinese ? other : english);
const all = (/** @type {string} */ selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);
const succeeded = (/** @type {unknown} */ answer) => String(answer) === "true";

const questions = all(".question[data-place]");
const [exercise] = all(".exercise[data-exercise]");
const placeOf = (/** @type {HTMLElement} */ question) => question.dataset.place ?? "";
/** @type {[string, number][]} */
const answers = questions.map((question) => [placeOf(question), Number(question.querySelector("details[data-right]")?.getAttribute("data-right"))]);

const found = apiAbove(window) ?? apiAbove(window.opener) ?? apiAbove(openerOfTop());
const api = found && succeeded(found.LMSInitialize("")) ? found : undefined;
const isGraded = !["browse", "review"].includes(String(api?.LMSGetValue("cmi.core.lesson_mode")));
const work = read(String(api?.LMSGetValue("cmi.suspend_data") ?? ""));
const student = String(api?.LMSGetValue("cmi.core.student_id") ?? "").trim();
const figure = exercise?.querySelector("switchyard-figure");
const line = Object.assign(document.createElement("div"), { className: "scorm-report", role: "status" });

/**
 * The standard's search: the object `API` of the nearest window around this one that has it.
 * @param {Window | null} start
 * @returns {Api | undefined}
 */
function apiAbove(start) {
  for (let at = start; at; at = at.parent === at ? null : at.parent) {
    try {
      const api = Reflect.get(at, "API");
      if (api?.LMSInitialize) return api;
    } catch {
      // A window of another origin cannot be asked.
    }
  }
}

/** @returns {Window | null} */
function openerOfTop() {
  return window.top?.opener ?? null;
}

/** Gives book.js this student's answers in place of those that the browser has: students share computers. */
function restore() {
  try {
    const kept = { ...JSON.parse(localStorage.getItem(KEPT) ?? "{}") };
    for (const [place] of answers) Object.assign(kept, { [place]: work.guesses[place], [`${place}-passed`]: undefined });
    if (exercise) kept[`${exercise.dataset.exercise}-code`] = work.code;
    localStorage.setItem(KEPT, JSON.stringify(kept));
    // The figure keeps drafts and codes apart by id. Those without one could be anybody's.
    const unowned = api ? Object.keys(localStorage).filter((key) => /^switchyard\.(typed\.)?(script|code)-[^@]*$/.test(key)) : [];
    if (!student) for (const key of unowned) localStorage.removeItem(key);
  } catch {
    // Without storage the page shows no earlier answers; they count all the same.
  }
}

/** Sets and commits values; true when the course system has taken all. @param {Record<string, string>} values */
function send(values) {
  if (!api || !isGraded) return false;
  const taken = Object.entries(values).map(([name, value]) => succeeded(api.LMSSetValue(`cmi.${name}`, value)));
  return succeeded(api.LMSCommit("")) && taken.every(Boolean);
}

function report() {
  const { score, completed } = graded(work, { answers, hasExercise: Boolean(exercise) });
  const isSent = send({
    "core.score.min": "0",
    "core.score.max": "100",
    "core.score.raw": String(score),
    "core.lesson_status": completed ? "completed" : "incomplete",
    // A browser that is closed may never get to `finish`, and without this some systems forget the record.
    "core.exit": "suspend",
    suspend_data: written(work),
  });
  line.textContent = [
    say(`Score: ${score} of 100`, `得分：${score} / 100`),
    completed ? say("completed", "已完成") : say("not yet completed", "尚未完成"),
    isSent ? say("saved in the course system", "已存入教学平台") : say("not saved in a course system", "未存入教学平台"),
  ].join(" · ");
}

function finish() {
  const seconds = Math.floor(performance.now() / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  send({ "core.session_time": parts.map((part) => String(part).padStart(2, "0")).join(":") });
  api?.LMSFinish("");
}

for (const question of questions) {
  new MutationObserver(() => {
    const chosen = question.querySelector("input:checked")?.getAttribute("value");
    if (!chosen || placeOf(question) in work.guesses) return;
    work.guesses[placeOf(question)] = Number(chosen);
    report();
  }).observe(question, { attributeFilter: ["data-guessed"] });
}
if (student) figure?.setAttribute("student", student);
// A puzzle has no figure, and its section sends the event.
(figure ?? exercise)?.addEventListener("solved", (event) => {
  const { code, script } = /** @type {CustomEvent} */ (event).detail;
  Object.assign(work, { solved: true, code: String(code), script });
  report();
});
addEventListener("pagehide", finish, { once: true });
document.body.prepend(line);
restore();
report();
