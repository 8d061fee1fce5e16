// The table of periodic tasks, with its chart on top and the analysis beside it.
import { storageNotice } from "./kept.js";
import { keptTable, parseTable, tableText } from "./periodic-draft.js";
import { Grid, PRIORITY } from "./periodic-grid.js";
import { COLUMNS, POLICIES, button, element, policyMenu, replaceView, words } from "./periodic-parts.js";
import { showPasted } from "./periodic-pasted.js";
import { built } from "./tool.js";

/** @typedef {import("./periodic-types.js").Page} Page */
/** @typedef {import("./answer-types.js").Policy} Policy */
/** @typedef {import("./periodic-types.js").Table} Table */

/**
 * Shows `table`, which is edited in place. A `text` is pasted into it.
 * @param {Page} page
 * @param {Table} table
 * @param {string} [text]
 */
export async function showTable(page, table, text) {
  if (!page.isShown()) return;
  const view = new TableView(page, table);
  await (text === undefined ? view.answer() : view.paste(0, 0, text));
}

class TableView {
  /**
   * @param {Page} page
   * @param {Table} table
   */
  constructor(page, table) {
    this.page = page;
    this.table = table;
    /** The number of answers that were asked for. Only the last is shown. */
    this.answerCount = 0;
    /** @type {{plan: import("./answer-types.js").Plan, bars: unknown[], width: number} | undefined} What the chart shows. */
    this.drawn = undefined;

    this.grid = new Grid(page, table.rows, {
      change: () => this.change(),
      remove: (row) => table.pasted?.links.rowLines.splice(row, 1),
      paste: (row, column, text) => this.paste(row, column, text),
    });
    this.chart = element("div", { class: "jobs-gantt", "data-testid": "periodic-chart" });
    this.verdict = element("div", { class: "periodic-verdict", role: "status", "data-testid": "periodic-verdict" });
    this.hint = element("span", { "data-testid": "periodic-hint" });
    this.warning = element("div", { class: "pasted-warning", role: "status", "data-testid": "pasted-warning" });
    this.pasted = element("div", { class: "pasted", role: "group", "aria-label": words(page, "pasted"), "data-testid": "pasted" });
    this.until = element("input", { type: "text", inputmode: "decimal", autocomplete: "off", maxlength: "40", value: table.until, "data-testid": "periodic-until" });
    this.untilFault = element("small", { class: "bad", hidden: "" }, words(page, "invalidUntil"));
    this.working = element("div", { "data-testid": "periodic-working" });
    this.jobs = element("details", {}, element("summary", {}, words(page, "allJobs")), element("div"));
    this.homework = element("a", { target: "_blank", "data-testid": "periodic-homework" }, words(page, "homework"));
    this.menu = policyMenu(page, table.policy, (policy) => this.choose(policy));
    this.policyButtons = POLICIES.map((policy) => button(page, policy, () => this.choose(policy)));
    this.runButtons = [
      button(page, "picture", () => this.savePicture()),
      button(page, "copy", () => this.copyJobs()),
      button(page, "watch", () => page.request("watch")),
    ];

    keptTable.view = {
      show: (text) => page.showTable(parseTable(text) ?? table),
      focus: () => page.host.parentElement?.focus(),
      isShown: () => page.isShown() && !table.isSolution,
    };
    keptTable.button.className = "link";
    keptTable.refresh();

    this.showPasted();
    replaceView(page, this.overview(), this.pasted, this.given(), element("div", { class: "jobs-found periodic-working" }, this.working, this.jobs));
    const observer = new ResizeObserver(() => {
      if (!page.isShown()) observer.disconnect();
      else if (this.drawn && this.drawn.width !== this.chart.clientWidth) this.update();
    });
    observer.observe(this.chart);
  }

  overview() {
    const { page } = this;
    const label = words(page, "policy");
    return element(
      "div",
      { class: "jobs-overview" },
      element("div", { class: "jobs-heading" }, element("h2", {}, words(page, "title")), button(page, "jobs", () => page.request("jobs"), "link")),
      element("div", { class: "jobs-methods", role: "group", "aria-label": label }, ...this.policyButtons),
      element("label", {}, element("span", { class: "unseen" }, label), this.menu),
      this.chart,
      this.verdict,
      this.warning,
    );
  }

  given() {
    const { page, table } = this;
    this.until.addEventListener("input", () => {
      table.until = this.until.value;
      this.keep();
      this.update();
    });
    const clear = () => {
      const hadRows = table.rows.length > 0;
      table.rows.length = 0;
      table.pasted = undefined;
      this.showPasted();
      this.grid.focus(0, 0);
      this.change(hadRows);
    };

    const until = element("label", { class: "jobs-rule" }, element("span", {}, words(page, "until")), this.until, this.untilFault);
    const share = button(page, "link", () => page.request("share"));
    const practise = button(page, "practise", () => page.showPractice(table.policy, 1));
    return element(
      "div",
      { class: "jobs-given" },
      storageNotice,
      this.grid.element,
      element("p", { class: "jobs-hint" }, this.hint, button(page, "clear", clear, "link"), keptTable.button),
      element("div", { class: "jobs-rules" }, until),
      element("div", { class: "jobs-files" }, share, ...this.runButtons, practise, this.homework),
    );
  }

  choose(/** @type {Policy} */ policy) {
    this.table.policy = policy;
    this.table.isPolicyAsked = false;
    this.keepIfOwn();
    this.update();
  }

  /** Stores and answers an edit of the rows. If it `replaces` them, the last table stays as an earlier version. */
  change(replaces = false) {
    this.table.isExample = false;
    this.grid.refresh();
    this.keep(replaces);
    this.update();
  }

  /** Makes the table the draft. */
  keep(replaces = false) {
    const { page, table } = this;
    if (!page.isShown()) return;
    const wasSolution = Boolean(table.isSolution);
    table.isSolution = false;
    keptTable.edit(tableText(table), replaces || wasSolution);
  }

  /** Stores a change of the draft's table. Another table becomes the user's own only by typing. */
  keepIfOwn() {
    if (keptTable.isDraft && !this.table.isSolution) this.keep();
  }

  /**
   * Pastes `text` into a cell. A question or a table with headings replaces all rows.
   * @param {number} row
   * @param {number} column
   * @param {string} text
   */
  paste(row, column, text) {
    const isBlank = this.table.rows.length === 0 || Boolean(this.table.isExample);
    return this.fill(text, { target: { row, column, isBlank } });
  }

  /**
   * Fills the table from `text`.
   * @param {string} text
   * @param {object} options The cell that gets the text, or the user's change to its last reading.
   * @returns {Promise<void>}
   */
  async fill(text, options) {
    const { page, table } = this;
    try {
      const rows = JSON.stringify(table.rows);
      /** @type {import("./answer-types.js").FilledTable} */
      const filled = await page.ask("periodic/paste", { text, rows: table.rows, ...options });
      // The answer would erase what was typed while the program loaded.
      if (JSON.stringify(table.rows) !== rows) return await this.fill(text, options);
      const replaces = "target" in options && table.rows.length > 0;
      table.rows.splice(0, Infinity, ...filled.rows);
      if (filled.pasted) table.pasted = { text, tasks: filled.pasted[0], links: filled.pasted[1] };

      if (filled.policies) {
        // A policy that the user has chosen stays, but that of an earlier question does not.
        table.policy = filled.policies[0] ?? (table.isPolicyAsked ? "rm" : table.policy);
        table.isPolicyAsked = filled.policies.length > 0;
      }
      const hasPriorities = table.rows.length > 0 && table.rows.every((row) => /^\d+$/.test(row[PRIORITY]));
      if (filled.pasted && !table.isPolicyAsked && ["rm", "fp"].includes(table.policy)) table.policy = hasPriorities ? "fp" : "rm";
      this.showPasted();
      if (filled.hasOverflowed) this.warning.append(element("p", {}, words(page, "overflow")));
      this.change(replaces);
    } catch {
      this.showReport(undefined, "failed");
    }
  }

  /** Shows how the pasted text was read, and warns of a guess until the user accepts it. */
  showPasted() {
    const { page, table } = this;
    const { pasted } = table;
    this.warning.replaceChildren();
    if (pasted?.tasks.openRule) this.warning.append(element("p", {}, words(page, "openRule", pasted.tasks.openRule)));
    else if (pasted?.tasks.doubts.length) this.warning.append(element("p", {}, words(page, "guess")));
    showPasted(page, this.pasted, pasted?.tasks, {
      correct: (correction) => pasted && this.fill(pasted.text, { earlier: [pasted.tasks.grid, pasted.links], ...correction }),
      accept: () => {
        table.pasted = undefined;
        this.keepIfOwn();
        this.showPasted();
        this.update();
        page.host.parentElement?.focus();
      },
    });
  }

  update() {
    this.answer().catch(() => this.showReport(undefined, "failed"));
  }

  async answer() {
    const { page, table } = this;
    this.answerCount += 1;
    const number = this.answerCount;
    const isCurrent = () => number === this.answerCount && page.isShown();
    this.showChoices();

    /** @type {import("./answer-types.js").Reading} */
    const { plan, faults, isUntilValid } = await page.ask("periodic/plan", table);
    if (!isCurrent()) return;
    this.grid.mark(faults);
    this.hint.textContent = faults[0]?.message ?? words(page, "hint");
    this.hint.parentElement?.classList.toggle("bad", faults.length > 0);
    this.until.setAttribute("aria-invalid", String(!isUntilValid));
    this.untilFault.hidden = isUntilValid;
    if (!plan) return this.showReport(undefined, "empty", faults[0]?.message);
    if (table.pasted?.tasks.openRule) return this.showReport(undefined, "withheld");

    const drawn = { plan, bars: page.run(plan), width: this.chart.clientWidth };
    const report = await page.ask("periodic/report", drawn);
    if (!isCurrent()) return;
    this.drawn = drawn;
    this.until.placeholder = String(plan.horizon / 1e6);
    // A verdict on the valid rows would pass for one on the whole table.
    this.showReport(report, faults.length > 0 ? "faulty" : undefined, faults[0]?.message);
  }

  /** Puts the table into the address, the link to homework and the controls of the policy. */
  showChoices() {
    const { rows, policy, until } = this.table;
    const encode = (/** @type {string} */ text) => new URLSearchParams({ text }).toString().slice("text=".length);
    const cells = rows.map((row) => row.map(encode).join(",").replace(/,+$/, "")).join(";");
    this.page.request("address", `periodic=${cells}&policy=${policy}${until && `&until=${encode(until)}`}`);

    const hasPriorities = policy === "fp" || rows.some((row) => row[PRIORITY]);
    this.grid.element.classList.toggle("has-priorities", hasPriorities);
    const headings = COLUMNS.map((column) => words(this.page, column));
    const text = [headings, ...rows].map((row) => row.slice(0, policy === "fp" ? undefined : PRIORITY).join("\t")).join("\n");
    const fields = new URLSearchParams({ subject: "periodic", table: text, policies: policy });
    this.homework.href = `../embed/guide/${this.page.lang}/homework.html#${fields}`;

    this.menu.value = policy;
    for (const [index, choice] of this.policyButtons.entries()) choice.setAttribute("aria-pressed", String(POLICIES[index] === policy));
  }

  /**
   * Shows a report, or the reason why there is none. A reason beside a report replaces its verdict.
   * @param {import("./answer-types.js").PeriodicReport | undefined} report
   * @param {"empty" | "failed" | "faulty" | "withheld"} [reason]
   * @param {string} [fault] The message on the first invalid cell, which precedes the reason.
   */
  showReport(report, reason, fault) {
    const excuse = [element("p", { class: "soft" }, words(this.page, reason ?? "empty"))];
    if (fault) excuse.unshift(element("p", { class: "fault" }, fault));

    this.jobs.hidden = !report;
    for (const action of this.runButtons) action.disabled = !report;
    if (!report) {
      this.drawn = undefined;
      this.chart.replaceChildren();
      this.working.replaceChildren();
      this.verdict.replaceChildren(...excuse);
      return;
    }

    const scrolled = this.chart.querySelector(".scroller")?.scrollLeft ?? 0;
    this.chart.replaceChildren(built(report.chart));
    this.working.replaceChildren(...(reason ? [] : report.working.map(built)));
    this.jobs.lastElementChild?.replaceChildren(built(report.jobs));
    // A screen reader would repeat an unchanged verdict after every key.
    const verdict = element("div", {}, ...(reason ? excuse : [built(report.verdict)]));
    if (verdict.textContent !== this.verdict.textContent) this.verdict.replaceChildren(...verdict.childNodes);

    const scroller = makeScrollable(this.chart, words(this.page, "chart"));
    if (scroller) {
      scroller.scrollTo(scrolled, 0);
      fadeWhileCut(scroller);
    }
    makeScrollable(this.jobs, words(this.page, "allJobs"));
  }

  async savePicture() {
    const svg = await this.page.ask("periodic/picture", { ...this.drawn });
    const href = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
    element("a", { href, download: `periodic-${this.table.policy}.svg` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }

  /** Has the playground copy the table of all jobs, for spreadsheets and documents. */
  copyJobs() {
    const rows = [...this.jobs.querySelectorAll("tr")].map((row) => [...row.cells].map((cell) => cell.textContent));
    this.page.request("copy", JSON.stringify(rows));
  }
}

/** Fades the right edge of `scroller` while more lies beyond it, so that no label looks cut off. */
function fadeWhileCut(/** @type {Element} */ scroller) {
  const update = () => scroller.classList.toggle("has-more", scroller.scrollLeft + scroller.clientWidth < scroller.scrollWidth - 1);
  scroller.addEventListener("scroll", update);
  update();
}

/**
 * Lets the keyboard scroll the wide part of `within`, and returns that part.
 * @param {Element} within
 * @param {string} label
 */
function makeScrollable(within, label) {
  const scroller = within.querySelector(".scroller");
  for (const [name, value] of Object.entries({ tabindex: "0", role: "group", "aria-label": label })) scroller?.setAttribute(name, value);
  return scroller;
}
