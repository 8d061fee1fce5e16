// Finds the figures in the source of a teacher's page, and the files that they name. The source is read as text: the
// Markdown around a figure need not be valid HTML, and the site never makes HTML of a user's text.

/**
 * @typedef {object} Figure
 * @property {string} page The path of its page within the folder.
 * @property {number} line
 * @property {Map<string, string>} attributes Their names have no `data-`.
 * @property {{address: string, step: string}[]} images
 */

/** The names of the files that are searched for figures. */
export const PAGE = /\.(html?|md|mdx|markdown|qmd|rmd|rst)$/i;
/** The attributes of a start tag, up to its end. A quoted value may hold `>`. */
const ATTRIBUTES = String.raw`(?:\s(?:"[^"]*"|'[^']*'|[^<>"'])*)?`;
/** The start tag of an element that may be a figure. */
const OPENING = new RegExp(`<(div|switchyard-figure)(${ATTRIBUTES})>`, "gi");
/** The tag of an image. */
const IMAGE = new RegExp(`<img(${ATTRIBUTES})>`, "gi");
/** The name of an attribute, and its value in one of three forms. */
const ATTRIBUTE = /([^\s=/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S*)))?/g;
/** The named character references that snippets and editors write. */
const NAMED = new Map([["amp", "&"], ["lt", "<"], ["gt", ">"], ["quot", '"'], ["apos", "'"], ["nbsp", "\u00a0"]]);
/** A fenced block of Markdown, with the rest of its first line. */
const FENCED = /^[ \t]*(`{3,}|~{3,})([^`\n]*)\n[^]*?^[ \t]*\1/gm;
/** The first line of a fenced block that Pandoc or MyST passes on as HTML. */
const RAW = /\{=html\}|\{raw\}/;

/**
 * Returns the figures in the `text` of the file `page`, without those in comments and examples.
 * @param {string} page
 * @param {string} text
 * @returns {Figure[]}
 */
export function findFigures(page, text) {
  const source = withoutExamples(page, text);
  const language = /<html\s[^>]*\blang=["']?(en|zh)/i.exec(source)?.[1].toLowerCase();

  const figures = [];
  for (const { 0: tag, 1: name, 2: list, index } of source.matchAll(OPENING)) {
    if (name.toLowerCase() === "div" && !/\sdata-switchyard(?![\w-])/i.test(list)) continue;
    const contents = contentsOf(name.toLowerCase(), source.slice(index + tag.length));
    if (contents === undefined) continue;

    const attributes = figureAttributes(list);
    if (language && !attributes.has("language")) attributes.set("language", language);
    const images = [];
    for (const [, imageList] of contents.matchAll(IMAGE)) {
      const image = parseAttributes(imageList);
      images.push({ address: image.get("src") ?? "", step: image.get("data-step") ?? "" });
    }
    figures.push({ page, line: source.slice(0, index).split("\n").length, attributes, images });
  }
  return figures;
}

/**
 * Returns whether the value of `scenario`, `exercise` or `story` is an address, by the rule of static/scripts/figure.js.
 * @param {string} value
 */
export function isAddress(value) {
  return /^(https?:|\.{0,2}\/|[^\s:]+\.(ya?ml|json)$)/.test(value) && !/#|[?&]exercise=/.test(value);
}

/**
 * Returns the places from which the addresses in `page` may count, the likelier first. MkDocs publishes `own.md` as
 * `own/index.html`, and other tools leave it where it is.
 * @param {string} page
 * @param {boolean} isMkDocs
 */
export function basesOf(page, isMkDocs) {
  if (!page.endsWith(".md") || /(^|\/)(index|README)\.md$/.test(page)) return [page];
  const moved = page.replace(/\.md$/, "/index.html");
  return isMkDocs ? [moved, page] : [page, moved];
}

/**
 * Returns the path within the folder at which `address` points from the page `base`, unless it leaves the folder.
 * @param {string} address
 * @param {string} base
 */
export function resolve(address, base) {
  if (/^([a-z][a-z\d+.-]*:|\/)/i.test(address)) return undefined;

  const names = base.split("/").slice(0, -1);
  for (const name of address.replace(/[?#].*/s, "").split("/").map(decoded)) {
    if (name === ".." && names.length === 0) return undefined;
    if (name === "..") names.pop();
    else if (/[/\\]/.test(name)) return undefined;
    else if (name !== "." && name !== "") names.push(name);
  }
  return names.join("/");
}

/**
 * Returns `text` without its comments and its Markdown code. The lines keep their numbers.
 * @param {string} page
 * @param {string} text
 */
function withoutExamples(page, text) {
  const blank = (/** @type {string} */ part) => part.replace(/[^\n]/g, "");
  let source = text;
  if (!/\.html?$/i.test(page)) {
    source = source.replace(FENCED, (block, _, info) => (RAW.test(info) ? block : blank(block)));
    source = source.replace(/`[^`\n]*`/g, (code) => (/<(div|switchyard-figure)/i.test(code) ? "" : code));
  }
  return source.replace(/<!--[^]*?-->/g, blank);
}

/**
 * Returns the contents of the element `name` whose start tag precedes `rest`, unless it never ends.
 * @param {string} name
 * @param {string} rest
 */
function contentsOf(name, rest) {
  let depth = 1;
  for (const { 1: slash, index } of rest.matchAll(new RegExp(`<(/?)${name}[\\s>]`, "gi"))) {
    depth += slash ? -1 : 1;
    if (depth === 0) return rest.slice(0, index);
  }
  return undefined;
}

/**
 * Returns the attributes in the `list` of a snippet's `div` or of the element, as the element names them.
 * @param {string} list
 */
function figureAttributes(list) {
  /** @type {Map<string, string>} */
  const attributes = new Map();
  for (const [name, value] of parseAttributes(list)) {
    if (name !== "data-switchyard") attributes.set(name.replace(/^data-/, ""), value);
    else if (value) attributes.set("scenario", value);
  }
  return attributes;
}

/**
 * Returns the attributes in the `list` of a start tag, with their character references decoded.
 * @param {string} list
 */
function parseAttributes(list) {
  /** @type {Map<string, string>} */
  const attributes = new Map();
  for (const [, name, ...values] of list.matchAll(ATTRIBUTE)) {
    const value = values.join("").replace(/&(?:#(\d{1,6})|#x([\da-f]{1,5})|(\w+));/gi, (reference, decimal, hexadecimal, word) => {
      if (word) return NAMED.get(word) ?? reference;
      return String.fromCodePoint(decimal ? Number(decimal) : parseInt(hexadecimal, 16));
    });
    attributes.set(name.toLowerCase(), value);
  }
  return attributes;
}

/**
 * Decodes a part of an address. A lone `%` stands for itself.
 * @param {string} name
 */
function decoded(name) {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}
