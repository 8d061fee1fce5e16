// The three languages, each with its indentation and its completions.
import { autocompletion } from "@codemirror/autocomplete";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import { yamlLanguage } from "@codemirror/lang-yaml";
import { indentUnit } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { raftCompletions } from "./complete-raft.js";
import { scenarioCompletions } from "./complete-scenario.js";
import { scriptCompletions } from "./complete-script.js";
import { rhaiLanguage } from "./rhai.js";
import { syntaxCheck } from "./syntax-check.js";

/** JavaScript outdents a typed `}` by itself. This adds the other closing brackets. */
const outdenting = javascriptLanguage.data.of({ indentOnInput: /^\s*[\])]$/ });

/**
 * Returns the support of a language. Only JavaScript is checked here, because the page has the real parsers of the others.
 * @param {import("./types").Settings} settings
 */
export function language({ syntax, words, fieldsUrl }) {
  switch (syntax) {
    case "javascript":
      return [javascriptLanguage, outdenting, indentUnit.of("  "), syntaxCheck, completion(...raftCompletions(words, localCompletionSource))];
    case "rhai":
      return [rhaiLanguage, indentUnit.of("    "), completion(scriptCompletions(words))];
    case "yaml":
      return [yamlLanguage, indentUnit.of("  "), completion(scenarioCompletions(fieldsUrl ?? ""))];
  }
}

/** @param {import("@codemirror/autocomplete").CompletionSource[]} sources */
function completion(...sources) {
  // The list scrolls, and a region that scrolls must be able to take the focus.
  const focusableList = EditorView.updateListener.of(({ view }) => view.dom.querySelector("[role=listbox]")?.setAttribute("tabindex", "0"));
  return [autocompletion({ override: sources, icons: false, defaultKeymap: false }), focusableList];
}
