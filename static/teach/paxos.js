// The page "Type a Paxos run". The address holds what is shown: `#paxos=TEXT` or `#practice=SEED`.
import { keepAnswers } from "./fields.js";
import { drawSteps } from "./paxos-steps.js";
import { element, goTo, homeworkAddress, keepQuestion, latestAnswer, nextSeed, practiceSeed, question, setMode, setVerdict, words } from "./question.js";
import { part, showNotes } from "./tool.js";

/** Most half-typed lines are errors, so the answer waits for a pause. */
const TYPING_PAUSE_MS = 250;
const FIELD_ROWS_MAX = 16;

const run = part(question, "textarea", HTMLTextAreaElement);
const practice = part(question, ".practice", HTMLFormElement);
const kept = keepQuestion(["paxos"], show);
const fillAnswers = keepAnswers(practice, "paxos.practice");
let seed = 1;
let typingTimer = 0;

const link = (/** @type {string} */ name) => part(question, `[data-testid=paxos-${name}]`, HTMLAnchorElement);
const listItems = (/** @type {string[]} */ lines) => lines.map((line) => element("li", {}, line));

function fitField() {
  run.rows = Math.min(Math.max(run.value.split("\n").length + 1, 6), FIELD_ROWS_MAX);
}

async function showTyped() {
  link("homework").href = homeworkAddress({ subject: "paxos", paxos: run.value });
  /** @type {import("./answer-types.js").PaxosReport | undefined} */
  const report = await latestAnswer("paxos", { run: run.value });
  run.ariaInvalid = String(!report && question.dataset.tone === "wrong");
  showNotes(part(question, ".guesses", HTMLElement), report?.notes ?? []);
  if (!report) return;

  drawSteps(part(question, ".worked", HTMLElement), report);
  part(question, ".outlook p", HTMLElement).textContent = report.outlook?.text ?? words("noOutlook");
  setVerdict(report.headline, report.impossible || report.chosen.length > 1 ? "mistaken" : "");
}

async function showQuestion() {
  practice.inert = true;
  /** @type {import("./answer-types.js").PaxosPractice | undefined} */
  const drawn = await latestAnswer("paxosPractice", { seed });
  if (!drawn) return;

  part(question, ".given ul", HTMLElement).replaceChildren(...listItems(drawn.setup));
  part(question, ".given ol", HTMLElement).replaceChildren(...listItems(drawn.steps));
  for (const group of practice.querySelectorAll("[data-about]")) group.replaceChildren();
  for (const [index, { about, label }] of drawn.blanks.entries()) {
    const field = element("input", { name: "entry", maxLength: 40, spellcheck: false });
    field.dataset.testid = `paxos-entry-${index}`;
    part(practice, `[data-about~=${about}]`, HTMLElement).append(element("label", {}, label, field));
  }
  fillAnswers(String(seed));
  practice.inert = false;
  link("solution").href = `paxos.html#${new URLSearchParams({ paxos: drawn.run })}`;
  setVerdict(words("question", seed));
}

async function check() {
  /** @type {import("./answer-types.js").PaxosPractice | undefined} */
  const checked = await latestAnswer("paxosPractice", { seed, entries: new FormData(practice).getAll("entry") });
  if (!checked) return;

  const fields = [...practice.querySelectorAll("input")];
  for (const [index, field] of fields.entries()) field.ariaInvalid = String(index === checked.mistake);
  if (checked.mistake === null) {
    setVerdict(checked.feedback, checked.solved ? "right" : "");
  } else {
    setVerdict(checked.feedback, "mistaken");
    fields[checked.mistake].focus();
  }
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
  run.value = given.get("paxos") ?? run.defaultValue;
  fitField();
  return showTyped();
}

run.addEventListener("input", () => {
  fitField();
  kept.edit({ paxos: run.value });
  clearTimeout(typingTimer);
  typingTimer = window.setTimeout(showTyped, TYPING_PAUSE_MS);
});
practice.addEventListener("submit", (event) => {
  event.preventDefault();
  void check();
});
const destinations = { practise: () => ({ practice: String(seed) }), next: () => ({ practice: String(nextSeed(seed)) }), back: kept.latest };
for (const [name, address] of Object.entries(destinations)) {
  part(question, `[data-testid=paxos-${name}]`, HTMLElement).addEventListener("click", () => goTo(address()));
}
kept.start();
