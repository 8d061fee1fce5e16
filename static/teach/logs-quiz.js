// The form of "Type your logs" in which a student gives their own answers.
import { keepAnswers } from "./fields.js";
import { nodeId, nodeName } from "./logs-fields.js";
import { element, question } from "./question.js";
import { part } from "./tool.js";

export const quizForm = part(question, ".quiz", HTMLFormElement);
const nodes = part(quizForm, ".nodes", HTMLElement);
const safeField = part(quizForm, "[name=safe]", HTMLInputElement);
const mistakeList = part(quizForm, ".mistakes", HTMLElement);
const fillAnswers = keepAnswers(quizForm, "logs.practice");

/** Prepares the form for a question on `logs`, with the last answers to it. */
export function resetQuiz(/** @type {string[]} */ logs) {
  nodes.replaceChildren();
  for (const node of logs.keys()) {
    const box = element("input", { type: "checkbox", name: "electable", value: nodeId(node) });
    box.dataset.testid = `logs-electable-${nodeId(node)}`;
    nodes.append(element("label", {}, box, nodeName(node)));
  }
  fillAnswers(JSON.stringify(logs));
  showMistakes([]);
}

/** Returns the student's answers. */
export function attempt() {
  const fields = new FormData(quizForm);
  const electable = [...nodes.querySelectorAll("input")].map((box) => box.checked);
  return { possible: fields.get("possible") === "yes", electable, safe: Number(fields.get("safe")) };
}

/**
 * Explains each mistake, and marks its field.
 * @param {import("./answer-types.js").LogsFeedback["mistakes"]} mistakes
 */
export function showMistakes(mistakes) {
  for (const marked of quizForm.querySelectorAll(".mistaken")) marked.classList.remove("mistaken");
  for (const { about, node } of mistakes) {
    const field = about === "electable" && node !== null ? nodes.children[node] : part(quizForm, `[data-about=${about}]`, HTMLElement);
    field.classList.add("mistaken");
  }
  mistakeList.replaceChildren(...mistakes.map(({ text }) => element("li", {}, text)));
}

// Logs that cannot occur have no safe entries to count.
quizForm.addEventListener("change", () => {
  safeField.disabled = new FormData(quizForm).get("possible") === "no";
});
