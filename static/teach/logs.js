// The page "Type your logs". The address holds what is shown: `#logs=1+1+2&logs=…`, with `&names=S1&names=…` if the nodes have
// names and `&quiz=1` while the answers are hidden, or `#practice=SEED`.
import { flushAddress, saveAddress } from "./address.js";
import { hideAnswers, playgroundAddress, showReport } from "./logs-cards.js";
import { givenNames, markField, setLogs, setNames, typedLogs, watchFields } from "./logs-fields.js";
import { showPasted, watchPasted } from "./logs-pasted.js";
import { attempt, quizForm, resetQuiz, showMistakes } from "./logs-quiz.js";
import { goTo, hasTypingPaused, homeworkAddress, keepQuestion, latestAnswer, nextSeed, practiceSeed, question, setMode, setVerdict, words } from "./question.js";
import { part } from "./tool.js";

const link = (/** @type {string} */ name) => part(question, `[data-testid=logs-${name}]`, HTMLAnchorElement);
const DEFAULT_LOGS = new URLSearchParams(link("default").hash.slice(1)).getAll("logs");
const kept = keepQuestion(["logs", "names"], show);

/** @type {"answers" | "quiz" | "practice"} */
let mode = "answers";
let seed = 1;
let pastedText = "";

const typed = () => ({ logs: typedLogs(), names: givenNames() });
const typedFields = () => [...typedLogs().map((log) => ["logs", log]), ...givenNames().map((name) => ["names", name])];

/** @param {string | null} fragment which is null if the logs cannot be opened */
function linkSandbox(fragment) {
  const sandbox = link("sandbox");
  sandbox.ariaDisabled = String(!fragment);
  if (fragment) sandbox.href = playgroundAddress(fragment);
  else sandbox.removeAttribute("href");
}

/** Returns the report on the typed logs. Returns nothing if they have changed since, or if one cannot be read, which is shown. */
async function currentReport() {
  /** @type {import("./answer-types.js").LogsAnswer | undefined} */
  const answer = await latestAnswer("logs", typed());
  if (!answer) return undefined;
  if ("problem" in answer) {
    markField(answer.problem.node);
    linkSandbox(null);
    setVerdict(answer.problem.message, "wrong");
    return undefined;
  }
  markField(undefined);
  setNames(answer.report.names);
  linkSandbox(answer.report.sandbox);
  return answer.report;
}

async function showLogs(isTyping = false) {
  const logs = typedLogs();
  setMode(mode);
  if (mode !== "answers") resetQuiz(logs);
  // An empty line would not count as a node.
  link("homework").href = homeworkAddress({ subject: "logs", logs: logs.map((log) => log.trim() || "-").join("\n") });

  // Drawing seven long logs takes as long as the gap between two keys.
  if (isTyping && !(await hasTypingPaused())) return;
  const report = await currentReport();
  if (!report) return;

  if (mode === "answers") {
    showReport(report);
    setVerdict(report.headline);
  } else {
    hideAnswers(report.logs);
    setVerdict(words(mode, seed));
  }
}

async function check() {
  const report = await currentReport();
  if (!report) return;
  /** @type {import("./answer-types.js").LogsFeedback | undefined} */
  const feedback = await latestAnswer("logsQuiz", { ...typed(), ...attempt() });
  if (!feedback) return;

  showReport(report);
  showMistakes(feedback.mistakes);
  setVerdict(feedback.summary, feedback.mistakes.length > 0 ? "mistaken" : "right");
  part(question, ".verdict", HTMLElement).scrollIntoView({ block: "nearest" });
}

/** @param {URLSearchParams} given the fragment of the address */
async function show(given) {
  // The warning of a guess stays for as long as the logs do.
  if (String(given.getAll("logs")) !== String(typedLogs())) showPasted();
  if (given.has("practice")) {
    mode = "practice";
    seed = practiceSeed(given);
    /** @type {string[] | undefined} */
    const logs = await latestAnswer("logsPractice", { seed });
    if (!logs) return;
    setLogs(logs, []);
  } else {
    mode = given.has("quiz") ? "quiz" : "answers";
    setLogs(given.has("logs") ? given.getAll("logs") : DEFAULT_LOGS, given.getAll("names"));
  }
  await showLogs();
}

function onEdit(isPasted = false) {
  const wasPractice = mode === "practice";
  if (wasPractice) {
    // Edited logs are no longer the question of a seed.
    mode = "quiz";
    saveAddress("quiz=1");
    flushAddress();
  }
  kept.edit(typedFields(), isPasted || wasPractice);
  void showLogs(true);
}

/**
 * Replaces all logs with those of a pasted question.
 * @param {string} text
 * @param {boolean[]} [nodes] whether each line is a node, if the student has corrected that
 */
async function paste(text, nodes) {
  /** @type {import("./answer-types.js").PastedLogs | undefined} */
  const pasted = await latestAnswer("logsPaste", { text, nodes });
  if (!pasted) return;
  pastedText = text;
  setLogs(pasted.logs, pasted.names);
  showPasted(pasted, nodes !== undefined);
  onEdit(nodes === undefined);
}

const destinations = {
  quiz: () => [...new URLSearchParams(kept.latest() || typedFields()), ["quiz", "1"]],
  reveal: () => (mode === "practice" ? typedFields() : kept.latest() || typedFields()),
  back: kept.latest,
  practise: () => ({ practice: String(seed) }),
  next: () => ({ practice: String(nextSeed(seed)) }),
};
for (const [name, address] of Object.entries(destinations)) {
  part(question, `[data-testid=logs-${name}]`, HTMLElement).addEventListener("click", () => goTo(address()));
}
quizForm.addEventListener("submit", (event) => {
  event.preventDefault();
  void check();
});
watchFields(() => onEdit(), paste);
watchPasted((nodes) => paste(pastedText, nodes));
setLogs([]);
setMode(mode);
kept.start();
