// Replaces a selection with the typed text. Chromium's own way carries the style of the deleted text over in a `style`
// attribute, which the page's policy forbids.
import { EditorView } from "@codemirror/view";

export const overtyping = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== "insertText" || !data || !cancelable || from === to || view.compositionStarted || state.readOnly) return false;

    // A handler may put brackets or quotes around the selection instead.
    const insert = () => state.update(state.replaceSelection(data), { scrollIntoView: true, userEvent: "input.type" });
    if (!state.facet(EditorView.inputHandler).some((handler) => handler(view, from, to, data, insert))) view.dispatch(insert());
    return true;
  },
});
