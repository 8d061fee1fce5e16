// Prints what Markdown on standard input becomes, as JSON: with markdown-it as most generators set it up, and with MDX.
//
// node convert.mjs path/to/folder/of/the/packages
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

const require = createRequire(`${process.argv[2]}/convert.js`);
// Packages that know only `import` are found by their folders.
const load = async (name) => {
  const { exports } = JSON.parse(readFileSync(`${process.argv[2]}/node_modules/${name}/package.json`));
  const entry = exports?.["."]?.import ?? exports?.["."]?.default ?? exports?.["."] ?? exports;
  return typeof entry === "string" ? import(pathToFileURL(`${process.argv[2]}/node_modules/${name}/${entry}`)) : import(pathToFileURL(require.resolve(name)));
};

const text = readFileSync(0, "utf8");
const markdownIt = await load("markdown-it");
const { evaluate } = await load("@mdx-js/mdx");
const runtime = require("react/jsx-runtime");
const { createElement } = require("react");
const { renderToString } = require("react-dom/server");
const mdx = await evaluate(text, runtime);
console.log(JSON.stringify({
  "markdown-it": (markdownIt.default ?? markdownIt)({ html: true, linkify: true, typographer: true }).render(text),
  mdx: renderToString(createElement(mdx.default)),
}));
