// The editor's keys. Tab indents only once the user has clicked or typed in the editor, and moves the focus again after Escape.
// Somebody who tabs through the page is therefore never caught.
import { acceptCompletion, closeBracketsKeymap, closeCompletion, completionKeymap, selectedCompletion, startCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, historyKeymap, indentLess, indentMore } from "@codemirror/commands";
import { indentUnit } from "@codemirror/language";
import { searchKeymap } from "@codemirror/search";
import { Prec } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";

/** The keys that are left to the page, and those that would add a second caret. */
const UNBOUND = new Set(["Mod-Enter", "Mod-d", "Mod-Shift-l", "Mod-Alt-ArrowUp", "Mod-Alt-ArrowDown"]);

/** Returns the key bindings of one editor. */
export function keys() {
  let tabIndents = false;

  const observers = EditorView.domEventObservers({
    click: () => void (tabIndents = true),
    blur: () => void (tabIndents = false),
    keydown({ key, ctrlKey, metaKey, altKey }) {
      if (!ctrlKey && !metaKey && !altKey && !["Tab", "Shift", "Escape"].includes(key)) tabIndents = true;
    },
  });
  // Only a second Escape reaches the page, and closes a dialog.
  const releaseTab = () => {
    const wasHeld = tabIndents;
    tabIndents = false;
    return wasHeld;
  };
  const canIndent = (/** @type {EditorView} */ view) => tabIndents && !view.state.readOnly;

  const libraryKeys = [...closeBracketsKeymap, ...searchKeymap, ...historyKeymap, ...defaultKeymap.filter(({ key }) => key !== "Escape")];
  return [
    observers,
    Prec.highest(keymap.of([
      { key: "Enter", run: closeFinishedCompletion },
      { key: "Tab", run: acceptCompletion },
      // Ctrl+Space switches the input method on many Chinese systems.
      { key: "Alt-/", run: startCompletion },
      ...completionKeymap,
    ])),
    keymap.of([
      ...libraryKeys.filter(({ key }) => !UNBOUND.has(key ?? "")),
      { key: "Escape", run: releaseTab },
      { key: "Tab", run: (view) => canIndent(view) && indent(view), shift: (view) => canIndent(view) && indentLess(view) },
    ]),
  ];
}

/**
 * Lets Enter begin a new line if the selected completion has been typed in full.
 * @param {EditorView} view
 */
function closeFinishedCompletion(view) {
  const label = selectedCompletion(view.state)?.label;
  const { head } = view.state.selection.main;
  if (label && view.state.sliceDoc(Math.max(0, head - label.length), head) === label) closeCompletion(view);
  return false;
}

/**
 * Indents the selected lines, or inserts one level of indentation at the caret.
 * @param {EditorView} view
 */
function indent(view) {
  const { state } = view;
  if (!state.selection.main.empty) return indentMore(view);
  view.dispatch(state.replaceSelection(state.facet(indentUnit)), { scrollIntoView: true, userEvent: "input" });
  return true;
}
