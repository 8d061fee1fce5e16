// Practice with periodic tasks: the student fills in the Gantt chart slot by slot, and gets the reason for the first wrong slot.
import { KeptAnswers, storageNotice } from "./kept.js";
import { button, element, policyMenu, practiceKey, replaceView, words } from "./periodic-parts.js";
import { built } from "./tool.js";

/** @typedef {import("./periodic-types.js").Page} Page */
/** @typedef {import("./answer-types.js").Policy} Policy */
/** @typedef {import("./answer-types.js").Question} Question */

const SEED_MAX = 2 ** 32 - 1;
/** The entry of a slot in which no task runs. The tasks are numbered from 1. */
const IDLE = 0;

/** @type {AnswerForm | undefined} */
let shownForm;
/** The charts, each with the entries of its slots between commas. */
const keptCharts = new KeptAnswers("periodic.practice", (chart) => shownForm?.showChart(chart));

/**
 * Shows the question with the number `seed`.
 * @param {Page} page
 * @param {Policy} policy
 * @param {number} seed
 */
export async function showPractice(page, policy, seed) {
  /** @type {Question} */
  const question = await page.ask("periodic/question", { policy, seed });
  if (!page.isShown()) return;
  page.request("address", `practice=${practiceKey(policy)}&seed=${seed}`);

  const table = element("div", { "data-testid": "practice-table" }, built(question.table));
  table.querySelector("table")?.prepend(element("caption", {}, words(page, "number", seed)));
  const menu = policyMenu(page, policy, (chosen) => page.showPractice(chosen, seed));
  const rules = element(
    "div",
    { class: "jobs-rules" },
    element("label", { class: "jobs-rule" }, element("span", {}, words(page, "policy")), menu),
    element("p", { class: "soft" }, question.rule),
  );

  const form = new AnswerForm(page, question);
  shownForm = form;
  form.showChart(keptCharts.open(`${policy} ${seed}`) ?? "");
  const until = String(form.answer.length);
  const actions = element(
    "div",
    { class: "jobs-files" },
    button(page, "check", () => form.check(), "plain main"),
    button(page, "next", () => page.showPractice(policy, (seed % SEED_MAX) + 1)),
    button(page, "solution", () => page.showTable({ rows: question.rows, policy, until, isSolution: true }), "plain"),
    button(page, "restore", () => page.resumeTable()),
  );

  const task = element("p", {}, element("strong", {}, words(page, policy)), ` · ${words(page, "task")}`);
  replaceView(
    page,
    element("div", { class: "jobs-given" }, element("h2", {}, words(page, "practiceTitle")), table, rules),
    element("div", { class: "jobs-found practice" }, storageNotice, task, form.slots, form.pad(), actions, form.verdict),
  );
}

class AnswerForm {
  /**
   * @param {Page} page
   * @param {Question} question
   */
  constructor(page, { plan }) {
    this.page = page;
    this.plan = plan;
    this.bars = page.run(plan);
    this.names = [words(page, "idle"), ...plan.tasks.map((task) => task.name)];
    /** @type {(number | null)[]} The entry of each slot. */
    this.answer = Array(plan.horizon / 1e6).fill(null);
    this.cursor = 0;
    /** @type {number | null} The slot that the last check found wrong, until the answer changes. */
    this.wrong = null;

    this.verdict = element("div", { class: "practice-verdict", role: "status", "data-testid": "practice-verdict" });
    this.slots = element("div", {
      class: "practice-slots",
      role: "listbox",
      tabindex: "0",
      "aria-orientation": "horizontal",
      "aria-label": words(page, "chart"),
      "data-testid": "practice-slots",
    });
    for (const slot of this.answer.keys()) {
      const option = element("div", { id: `slot-${slot}`, role: "option" }, element("small", {}, String(slot)), element("b"));
      option.addEventListener("click", () => this.moveTo(slot));
      this.slots.append(option);
    }
    this.slots.addEventListener("keydown", (event) => this.press(event));
  }

  /** Shows a stored chart, with the cursor on its first blank slot. */
  showChart(/** @type {string} */ chart) {
    const entries = chart.split(",").map((entry) => Number.parseInt(entry));
    this.answer = this.answer.map((_, slot) => (entries[slot] in this.names ? entries[slot] : null));
    this.forgetCheck();
    this.moveTo(this.answer.indexOf(null));
  }

  /** Returns a button for each entry. */
  pad() {
    const entries = [...this.plan.tasks.map((_, index) => index + 1), IDLE];
    const buttons = entries.map((entry) => {
      const choice = element("button", { class: colour(entry), "data-testid": `fill-${colour(entry)}` }, this.names[entry]);
      choice.addEventListener("click", () => this.fill(entry));
      return choice;
    });
    const erase = button(this.page, "erase", () => this.erase());
    return element("div", { class: "practice-pad" }, ...buttons, erase, element("small", {}, words(this.page, "keys")));
  }

  press(/** @type {KeyboardEvent} */ event) {
    const { key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (key === "ArrowLeft") this.moveTo(this.cursor - 1);
    else if (key === "ArrowRight") this.moveTo(this.cursor + 1);
    else if (key === "Backspace" || key === "Delete") this.erase();
    else if (key === "Enter") void this.check();
    else if (/^\d$/.test(key) && Number(key) < this.names.length) this.fill(Number(key));
    else return;
    event.preventDefault();
  }

  fill(/** @type {number} */ entry) {
    this.answer[this.cursor] = entry;
    keptCharts.edit(this.answer.join());
    this.forgetCheck();
    this.moveTo(this.cursor + 1);
  }

  /** Erases the slot at the cursor or, if that is blank, the previous one. */
  erase() {
    const slot = this.answer[this.cursor] === null ? Math.max(this.cursor - 1, 0) : this.cursor;
    this.answer[slot] = null;
    keptCharts.edit(this.answer.join());
    this.forgetCheck();
    this.moveTo(slot);
  }

  forgetCheck() {
    this.wrong = null;
    this.verdict.replaceChildren();
  }

  /** Checks the chart, and moves the cursor to the first slot that is wrong or blank. */
  async check() {
    const answer = [...this.answer];
    const failure = { wrong: null, blank: null, explanation: [words(this.page, "failed")] };
    /** @type {import("./answer-types.js").PeriodicFeedback} */
    const feedback = await this.page.ask("periodic/check", { plan: this.plan, bars: this.bars, answer }).catch(() => failure);
    if (answer.some((entry, slot) => entry !== this.answer[slot])) return;

    this.wrong = feedback.wrong;
    this.verdict.classList.toggle("wrong", feedback.wrong !== null || feedback === failure);
    this.verdict.replaceChildren(...feedback.explanation.map(built));
    if (feedback.wrong !== null) this.verdict.prepend(element("strong", {}, words(this.page, "wrong")));
    this.moveTo(feedback.wrong ?? feedback.blank ?? this.cursor);
  }

  /** Moves the cursor, and shows all slots. */
  moveTo(/** @type {number} */ target) {
    this.cursor = Math.min(Math.max(target, 0), this.answer.length - 1);
    this.slots.setAttribute("aria-activedescendant", `slot-${this.cursor}`);
    for (const [slot, option] of [...this.slots.children].entries()) {
      const entry = this.answer[slot];
      option.className = entry === null ? "" : colour(entry);
      option.classList.toggle("wrong", slot === this.wrong);
      option.setAttribute("aria-selected", String(slot === this.cursor));
      option.lastElementChild?.replaceChildren(entry === null ? "" : this.names[entry]);
    }
  }
}

const colour = (/** @type {number} */ entry) => (entry === IDLE ? "idle" : `c-${entry - 1}`);
