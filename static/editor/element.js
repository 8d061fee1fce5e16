// The element <switchyard-editor>, which shows CodeMirror in the place of the text area inside it.
//
// The hidden text area remains the page's only interface. Each edit is copied to it and announced by its `input` event, and its
// `change` event says that the page has replaced the text. web/src/widgets/code.rs is the other side.
import { closeBrackets } from "@codemirror/autocomplete";
import { history, isolateHistory, undoDepth } from "@codemirror/commands";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { search } from "@codemirror/search";
import { Compartment, EditorState, Transaction } from "@codemirror/state";
import { EditorView, highlightActiveLine, highlightActiveLineGutter, highlightSpecialChars, lineNumbers } from "@codemirror/view";
import { keys } from "./keys.js";
import { language } from "./languages.js";
import { marks, showMark } from "./marks.js";
import { overtyping } from "./overtyping.js";
import { styles } from "./styles.js";
import { wrapping } from "./wrapping.js";

class Editor extends HTMLElement {
  static observedAttributes = ["settings", "mark"];

  /** @type {EditorView | undefined} */
  #view;
  #settings = new Compartment();

  get #area() {
    return /** @type {HTMLTextAreaElement} */ (this.querySelector("textarea"));
  }

  connectedCallback() {
    // The page may not have added the text area yet.
    queueMicrotask(() => this.#open());
  }

  disconnectedCallback() {
    // An element that is only moved is connected again by then, and keeps its history of edits.
    queueMicrotask(() => {
      if (!this.isConnected) this.#view?.destroy();
    });
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    if (name === "mark") this.#showMark();
    else this.#view?.dispatch({ effects: this.#settings.reconfigure(this.#readSettings()) });
  }

  /** Takes over the text, the selection and the focus of the text area. */
  #open() {
    const area = this.#area;
    if (this.#view || !this.isConnected) return;
    if (area.hasAttribute("data-composing")) {
      area.addEventListener("compositionend", () => setTimeout(() => this.#open()), { once: true });
      return;
    }

    const hasFocus = document.activeElement === area;
    const selection = { anchor: area.selectionStart, head: area.selectionEnd };
    const view = new EditorView({ parent: this, doc: area.value, selection, extensions: this.#extensions() });
    this.#view = view;

    // The page moves the focus by this ID, and a dialog that opens later looks for `autofocus`.
    Object.assign(view.contentDOM, { id: area.id, autofocus: area.autofocus });
    area.removeAttribute("id");
    if (hasFocus) view.focus();
    area.hidden = true;
    area.addEventListener("change", () => this.#adoptText(view));

    if (selection.head > 0) view.dispatch({ scrollIntoView: hasFocus });
    this.#showMark();
  }

  #extensions() {
    return [
      this.#settings.of(this.#readSettings()),
      [keys(), history(), search({ top: true }), closeBrackets(), indentOnInput(), overtyping],
      [styles, wrapping, marks, lineNumbers(), bracketMatching()],
      [highlightActiveLine(), highlightActiveLineGutter(), highlightSpecialChars()],
      EditorView.updateListener.of((update) => this.#report(update)),
      // The page opens a dropped file itself.
      EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
    ];
  }

  #readSettings() {
    /** @type {import("./types").Settings} */
    const settings = JSON.parse(this.getAttribute("settings") ?? "");
    const name = this.#area.dataset.testid;
    return [
      language(settings),
      EditorState.phrases.of(settings.phrases),
      EditorState.readOnly.of(settings.isReadOnly),
      EditorView.contentAttributes.of({
        "aria-label": settings.label,
        "aria-describedby": `${name}-message ${name}-keys`,
        "aria-readonly": String(settings.isReadOnly),
        "data-testid": `${name}-content`,
        // A phone opens no keyboard for code that cannot be edited.
        inputmode: settings.isReadOnly ? "none" : "text",
        tabindex: "0",
      }),
    ];
  }

  #showMark() {
    if (this.#view) showMark(this.#view, JSON.parse(this.getAttribute("mark") ?? "null"));
  }

  /**
   * Copies an edit or a move of the caret to the text area.
   * @param {import("@codemirror/view").ViewUpdate} update
   */
  #report({ docChanged, selectionSet, state }) {
    if (!docChanged && !selectionSet) return;
    const area = this.#area;
    const { from, to } = state.selection.main;
    if (docChanged) area.value = state.doc.toString();
    area.setSelectionRange(from, to);
    area.dispatchEvent(new Event("input", { bubbles: true }));
  }

  /**
   * Applies the page's new text as one edit that can be undone. Only the part that differs is replaced, so the caret stays.
   * @param {EditorView} view
   */
  #adoptText(view) {
    const [old, text] = [view.state.doc.toString(), this.#area.value];
    if (old === text) return;

    const shorter = Math.min(old.length, text.length);
    let [start, end] = [0, 0];
    while (start < shorter && old[start] === text[start]) start += 1;
    while (start + end < shorter && old.at(-1 - end) === text.at(-1 - end)) end += 1;

    const changes = { from: start, to: old.length - end, insert: text.slice(start, text.length - end) };
    // The editor may have opened before the page wrote its first text, and undo must not go back to that empty state.
    const isFirstText = old === "" && undoDepth(view.state) === 0;
    view.dispatch({ changes, annotations: [isolateHistory.of("full"), Transaction.addToHistory.of(!isFirstText)] });
    this.#showMark();
  }
}

customElements.define("switchyard-editor", Editor);
