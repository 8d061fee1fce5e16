// Checks JavaScript when typing pauses. The first error is underlined, and named in a bar below the code that leads to it.
import { completionStatus } from "@codemirror/autocomplete";
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, showPanel } from "@codemirror/view";
import { findProblem } from "./syntax-error.js";

/** @typedef {import("./syntax-error.js").Problem} Problem */

const PAUSE_MS = 700;

/** @type {import("@codemirror/state").StateEffectType<Problem | null>} */
const setProblem = StateEffect.define();

const problemField = StateField.define({
  create: () => /** @type {Problem | null} */ (null),
  update(problem, { effects, docChanged }) {
    for (const effect of effects) {
      if (effect.is(setProblem)) return effect.value;
    }
    return docChanged ? null : problem;
  },
  provide: (field) => EditorView.decorations.from(field, underline),
});

/** The space that is kept below the caret, so that the bar does not cover its line. */
const BAR_MARGIN = EditorView.scrollMargins.of(() => ({ bottom: 40 }));

export const syntaxCheck = [problemField, showPanel.of(createBar), BAR_MARGIN];

/** @param {Problem | null} problem */
function underline(problem) {
  if (!problem || problem.from === problem.to) return Decoration.none;
  return Decoration.set(Decoration.mark({ class: "code-culprit" }).range(problem.from, problem.to));
}

/**
 * Creates the bar, which also owns the timer of the check.
 * @param {EditorView} view
 * @returns {import("@codemirror/view").Panel}
 */
function createBar(view) {
  const dom = Object.assign(document.createElement("div"), { className: "code-syntax", role: "status" });
  dom.dataset.testid = "syntax-error";
  const button = document.createElement("button");
  // A change of the focus shows or hides the hint about keys, which would move the bar from under the pointer.
  button.addEventListener("mousedown", (event) => event.preventDefault());
  button.addEventListener("click", () => {
    const problem = view.state.field(problemField);
    if (problem) view.dispatch({ selection: { anchor: problem.to }, effects: EditorView.scrollIntoView(problem.to, { yMargin: 80 }) });
    view.focus();
  });

  let timer = 0;
  const checkSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(check, PAUSE_MS);
  };
  const check = () => {
    // A word that is still being composed or chosen is no mistake.
    if (view.composing || completionStatus(view.state) === "active") return checkSoon();
    const { state } = view;
    const problem = findProblem(state.doc);
    view.dispatch({ effects: setProblem.of(problem) });

    // The bar keeps its text between checks, so that it does not flicker with every key.
    if (!problem) return button.remove();
    const text = state.phrase(problem.phrase, state.doc.lineAt(problem.from).number, state.sliceDoc(problem.from, problem.to));
    if (button.textContent !== text) button.textContent = text;
    if (!button.isConnected) dom.append(button);
  };

  checkSoon();
  return {
    dom,
    update({ docChanged, transactions }) {
      if (docChanged || transactions.some((it) => it.reconfigured)) checkSoon();
    },
    destroy: () => clearTimeout(timer),
  };
}
