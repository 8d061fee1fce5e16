// Shows the line that the page blames: its colour, the note under it, the part to underline, and the lines of its callers.
import { EditorSelection, RangeSet, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, WidgetType, gutterLineClass } from "@codemirror/view";

/** @typedef {import("./types").Mark} Mark */

class Note extends WidgetType {
  /** @param {string} text */
  constructor(text) {
    super();
    this.text = text;
  }

  /** @param {Note} other */
  eq(other) {
    return other.text === this.text;
  }

  toDOM() {
    // Screen readers get the note from the page's status, and must not take it for code.
    return Object.assign(document.createElement("div"), { className: "code-note", textContent: this.text, ariaHidden: "true" });
  }
}

class NumberClass extends GutterMarker {
  /** @param {string} name */
  constructor(name) {
    super();
    this.elementClass = name;
  }
}

const NO_MARK = { text: Decoration.none, numbers: /** @type {RangeSet<GutterMarker>} */ (RangeSet.empty) };

/** @type {import("@codemirror/state").StateEffectType<Mark | null>} */
const setMark = StateEffect.define();

/** The ranges that `showMark` has asked to scroll to. */
const markRanges = new WeakSet();

const markField = StateField.define({
  create: () => NO_MARK,
  update({ text, numbers }, { effects, changes, newDoc }) {
    for (const effect of effects) {
      if (effect.is(setMark)) return effect.value ? decorate(newDoc, effect.value) : NO_MARK;
    }
    return { text: text.map(changes), numbers: numbers.map(changes) };
  },
  provide: (field) => [EditorView.decorations.from(field, (it) => it.text), gutterLineClass.from(field, (it) => it.numbers)],
});

export const marks = [markField, EditorView.scrollHandler.of(centreMark)];

/**
 * Shows `mark`, or no mark. One with a note is a verdict, so it is scrolled into view. Others come while the user types.
 * @param {EditorView} view
 * @param {Mark | null} mark
 */
export function showMark(view, mark) {
  /** @type {StateEffect<unknown>[]} */
  const effects = [setMark.of(mark)];
  if (mark?.note) {
    const range = EditorSelection.cursor(lineOf(view.state.doc, mark.line).from);
    markRanges.add(range);
    effects.push(EditorView.scrollIntoView(range, { y: "center" }));
  }
  view.dispatch({ effects });
}

/**
 * Returns the line with `number`, or the nearest one. A number may come from a link.
 * @param {import("@codemirror/state").Text} doc
 * @param {number} number
 */
function lineOf(doc, number) {
  return doc.line(Math.max(1, Math.min(number, doc.lines)));
}

/**
 * @param {import("@codemirror/state").Text} doc
 * @param {Mark} mark
 */
function decorate(doc, { line, note, callers, culprit }) {
  const text = [];
  const numbers = [];
  for (const number of new Set([line, ...callers])) {
    const name = number === line ? "wrong" : "caller";
    const { from } = lineOf(doc, number);
    text.push(Decoration.line({ class: `code-${name}` }).range(from));
    numbers.push(new NumberClass(`code-${name}-number`).range(from));
  }

  if (note) text.push(Decoration.widget({ widget: new Note(note), block: true, side: 1 }).range(lineOf(doc, line).to));
  if (culprit && culprit.start < culprit.end && culprit.end <= doc.length) {
    text.push(Decoration.mark({ class: "code-culprit" }).range(culprit.start, culprit.end));
  }
  return { text: Decoration.set(text, true), numbers: RangeSet.of(numbers, true) };
}

/**
 * Scrolls the marked line to the middle. CodeMirror itself would scroll the page too, and so hide the verdict on a phone.
 * @param {EditorView} view
 * @param {import("@codemirror/state").SelectionRange} range
 */
function centreMark(view, range) {
  const line = view.contentDOM.querySelector(".code-wrong");
  if (!line || !markRanges.has(range)) return false;
  const bounds = view.scrollDOM.getBoundingClientRect();
  view.scrollDOM.scrollTop += line.getBoundingClientRect().top - bounds.top - 0.4 * bounds.height;
  return true;
}
