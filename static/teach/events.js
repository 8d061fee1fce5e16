// The page "Type your events". The address holds what is shown: `#events=…&compare=a&compare=b`, or `#practice=SEED`.
import { keepAnswers } from "./fields.js";
import { element, goTo, homeworkAddress, keepQuestion, latestAnswer, nextSeed, practiceSeed, question, setMode, setVerdict, words } from "./question.js";
import { askClocks, built, part, showNotes } from "./tool.js";

/** Most half-typed lines are errors, so the answer waits for a pause. */
const TYPING_PAUSE_MS = 250;

const typed = part(question, ".typed", HTMLFormElement);
const practice = part(question, ".practice", HTMLFormElement);
const events = part(typed, "textarea", HTMLTextAreaElement);
const choosers = [...typed.querySelectorAll("select")];
const blanks = part(practice, ".blanks", HTMLElement);
const kept = keepQuestion(["events", "compare"], show);
const fillAnswers = keepAnswers(practice, "events.practice");
/** @type {string[]} */
let compare = [];
let seed = 1;
let typingTimer = 0;

const link = (/** @type {string} */ name) => part(question, `[data-testid=timestamps-${name}]`, HTMLAnchorElement);

/**
 * Calls the program and draws its diagram. Returns nothing after an error, or if a newer request has been made.
 * @param {string} call
 * @param {object} options
 */
async function request(call, options) {
  const diagram = part(question, ".card:not([hidden]) .diagram", HTMLElement);
  const answer = await latestAnswer(call, { ...options, width: diagram.clientWidth }, askClocks);
  if (answer) diagram.replaceChildren(built(answer.diagram));
  return answer;
}

async function showTyped() {
  link("homework").href = homeworkAddress({ subject: "timestamps", events: events.value });
  /** @type {import("switchyard").TimestampReport | undefined} */
  const report = await request("timestamps", { events: events.value, compare });
  if (!report) return;

  for (const [index, chooser] of choosers.entries()) {
    chooser.replaceChildren(...report.names.map((name) => new Option(name)));
    chooser.value = report.compared[index];
  }
  part(question, ".stamps", HTMLElement).replaceChildren(built(report.table));
  showNotes(part(typed, ".guesses", HTMLElement), report.notes);
  setVerdict(report.relation);
}

/** @param {string} event */
function stampRow(event) {
  const fields = [words("lamport"), words("vector")].map((placeholder) =>
    element("input", { name: "entry", placeholder, ariaLabel: `${event}: ${placeholder}`, inputMode: "decimal", maxLength: 40 }),
  );
  return element("div", {}, element("b", {}, event), ...fields);
}

/** @param {string[]} pair */
function relationRow([a, b]) {
  const options = ["before", "after", "concurrent"].map((key) => new Option(words(key), key));
  const select = element("select", { name: "entry", ariaLabel: `${a}, ${b}` }, new Option("?", ""), ...options);
  return element("div", {}, element("b", {}, a), select, element("b", {}, b));
}

async function showQuestion() {
  blanks.inert = true;
  /** @type {import("switchyard").TimestampPractice | undefined} */
  const drawn = await request("timestampPractice", { seed });
  if (!drawn) return;

  blanks.replaceChildren(...drawn.names.map(stampRow), ...drawn.pairs.map(relationRow));
  blanks.querySelectorAll("[name]").forEach((field, index) => field.setAttribute("data-testid", `timestamps-entry-${index}`));
  fillAnswers(String(seed));
  blanks.inert = false;
  link("solution").href = `events.html#${new URLSearchParams({ events: drawn.events })}`;
  setVerdict(words("question", seed));
}

async function check() {
  /** @type {import("switchyard").TimestampPractice | undefined} */
  const checked = await request("timestampPractice", { seed, entries: new FormData(practice).getAll("entry") });
  if (!checked) return;

  blanks.querySelectorAll("[name]").forEach((field, index) => field.setAttribute("aria-invalid", String(index === checked.mistake)));
  const isWrong = typeof checked.mistake === "number";
  setVerdict(checked.feedback, isWrong ? "mistaken" : "");
  if (isWrong) part(blanks, "[aria-invalid=true]", HTMLElement).focus();
  part(question, ".verdict", HTMLElement).scrollIntoView({ block: "nearest" });
}

/** @param {URLSearchParams} given the fragment of the address */
function show(given) {
  clearTimeout(typingTimer);
  if (given.has("practice")) {
    setMode("practice");
    seed = practiceSeed(given);
    return showQuestion();
  }

  setMode("answers");
  events.value = given.get("events") ?? events.defaultValue;
  compare = given.getAll("compare");
  return showTyped();
}

typed.addEventListener("input", ({ target }) => {
  if (target !== events) compare = choosers.map((chooser) => chooser.value);
  kept.edit([["events", events.value], ...compare.map((name) => ["compare", name])]);
  clearTimeout(typingTimer);
  typingTimer = window.setTimeout(showTyped, target === events ? TYPING_PAUSE_MS : 0);
});
practice.addEventListener("submit", (event) => {
  event.preventDefault();
  if (!blanks.inert) void check();
});
const destinations = { practise: () => ({ practice: String(seed) }), next: () => ({ practice: String(nextSeed(seed)) }), back: kept.latest };
for (const [name, address] of Object.entries(destinations)) {
  part(question, `[data-testid=timestamps-${name}]`, HTMLElement).addEventListener("click", () => goTo(address()));
}
kept.start();
