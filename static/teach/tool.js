// What the pages for homework, classes and timestamps share: a form that is answered by the ES module, and elements from its trees.
// The words of a page are in its Markdown; those of a result come from the module.

/** @typedef {import("switchyard").Markup} Markup */

export const lang = document.documentElement.lang.startsWith("zh") ? "zh" : "en";

/** @type {Worker | undefined} */
let worker;

/** Fetches the module at the first use of a form, and has it kept for times without a network. */
function start() {
  if (worker) return worker;
  void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage({ keep: "module" }));
  return (worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" }));
}

/**
 * What a function of the module returns.
 * @param {string} call
 * @param {object} options
 * @returns {Promise<any>}
 */
export function ask(call, options) {
  return new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener("message", ({ data }) => ("error" in data ? reject(new Error(data.error)) : resolve(data.value)));
    port1.start();
    start().addEventListener("error", () => reject(new Error("worker.js")), { once: true });
    start().postMessage([call, options], [port2]);
  });
}

/**
 * The element of a tool that matches a selector, which must be there.
 * @template {Element} T
 * @param {ParentNode} within
 * @param {string} selector
 * @param {new () => T} kind
 */
export function part(within, selector, kind) {
  const found = within.querySelector(selector);
  if (!(found instanceof kind)) throw new Error(`the page has no ${selector}`);
  return found;
}

/**
 * Shows a tool's form and answers it. `work` fills the result and returns the sentence for the status line.
 * @param {HTMLElement} tool
 * @param {(fields: FormData) => Promise<string>} work
 */
export function serve(tool, work) {
  const form = part(tool, "form", HTMLFormElement);
  const status = part(tool, "[role=status]", HTMLElement);
  const result = part(tool, ".result", HTMLElement);
  let [busy, edits] = [false, 0];
  tool.hidden = false;
  form.addEventListener("focusin", start, { once: true });
  // What is printed or saved must be what the form says.
  form.addEventListener("input", () => {
    edits += 1;
    result.hidden = true;
    status.textContent = "";
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (busy) return;
    const asked = edits;
    busy = result.hidden = true;
    status.className = "";
    status.textContent = status.dataset.busy ?? "";
    try {
      const said = await work(new FormData(form));
      if (asked === edits) [status.textContent, result.hidden] = [said, false];
    } catch (error) {
      status.className = "wrong";
      const [reason, ...notes] = (error instanceof Error ? error.message : String(error)).split("\n");
      status.textContent = `${status.dataset.failed}${reason}`;
      for (const textContent of notes) status.append(Object.assign(document.createElement("small"), { textContent }));
      // A worker whose module did not load, or broke, would fail for ever.
      worker?.terminate();
      worker = undefined;
    }
    busy = false;
  });
}

/**
 * @param {Markup} markup
 * @returns {Element | string}
 */
export function built(markup) {
  if (typeof markup === "string") return markup;
  const element = "attributes" in markup ? document.createElementNS("http://www.w3.org/2000/svg", markup.tag) : document.createElement(markup.tag);
  if (markup.class) element.setAttribute("class", markup.class);
  if ("attributes" in markup) for (const [name, value] of markup.attributes) element.setAttribute(name, value);
  for (const child of markup.children) element.append(built(child));
  return element;
}

/**
 * Lists how an input was read, since the answers follow that reading.
 * @param {HTMLElement} list
 * @param {string[]} notes
 */
export function showNotes(list, notes) {
  list.replaceChildren(...notes.map((textContent) => Object.assign(document.createElement("li"), { textContent })));
  list.hidden = notes.length === 0;
}
