// Wraps a long line so that its continuation stands a little deeper than its own indentation.
import { countColumn, RangeSetBuilder } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** @param {EditorView} view */
function indentations({ state, viewport }) {
  /** @type {RangeSetBuilder<Decoration>} */
  const builder = new RangeSetBuilder();
  for (let position = viewport.from; position <= viewport.to; ) {
    const line = state.doc.lineAt(position);
    const columns = countColumn(line.text, state.tabSize, Math.max(0, line.text.search(/\S/)));
    if (columns > 0) builder.add(line.from, line.from, Decoration.line({ attributes: { style: `--indent: ${columns}ch` } }));
    position = line.to + 1;
  }
  return builder.finish();
}

export const wrapping = [EditorView.lineWrapping, EditorView.decorations.of(indentations)];
