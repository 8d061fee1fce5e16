// The editor's styles. The page's policy forbids the <style> element that CodeMirror would add, so all rules go into constructed
// style sheets. CodeMirror's own rules lie in a cascade layer, where any rule of editor.css overrides them.
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { tags } from "@lezer/highlight";
import { StyleModule } from "style-mod";
import rules from "./editor.css";

const [librarySheet, editorSheet] = [new CSSStyleSheet(), new CSSStyleSheet()];
editorSheet.replaceSync(rules);
document.adoptedStyleSheets.push(librarySheet, editorSheet);

/** @type {Set<StyleModule>} */
const mounted = new Set();
StyleModule.mount = (_root, modules) => {
  const count = mounted.size;
  for (const module of [modules].flat()) mounted.add(module);
  if (mounted.size > count) librarySheet.replaceSync(`@layer codemirror { ${[...mounted].map((it) => it.getRules()).join("\n")} }`);
};

/** The classes of the tokens, which editor.css colours. */
export const styles = syntaxHighlighting(HighlightStyle.define([
  { tag: [tags.keyword, tags.definition(tags.propertyName)], class: "code-keyword" },
  { tag: [tags.string, tags.number, tags.bool, tags.null, tags.regexp], class: "code-literal" },
  { tag: tags.function(tags.definition(tags.variableName)), class: "code-function" },
  { tag: tags.comment, class: "code-comment" },
]));
