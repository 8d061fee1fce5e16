// Starts the landing page's figure, and passes the clicks on its still on to the running program.
(() => {
  "use strict";
  const prefersCalm = matchMedia("(prefers-reduced-motion: reduce)").matches;
  /** The selectors of what was clicked. @type {string[]} */
  const clicked = [];
  const findFigure = () => document.querySelector(".hero switchyard-figure");

  async function start() {
    await customElements.whenDefined("switchyard-figure");
    // The figure itself says why it does not run.
    Object(findFigure()).start?.().catch(() => {});
  }

  // These listeners are on the document, because the still can be clicked before the rest of the page has arrived.
  document.addEventListener("click", ({ target }) => {
    if (!(target instanceof Element) || !target.closest(".stand-in")) return;
    // A button has the same test ID in the program, and a node or a worker the same token.
    const attribute = target.closest("button") ? "data-testid" : "data-touch";
    const value = target.closest("button, [data-touch^=replica], [data-touch^=worker]")?.getAttribute(attribute);
    if (value) {
      clicked.push(`[${attribute}="${value}"]`);
      document.querySelector(".stand-in .status span")?.removeAttribute("hidden");
    }
    void start();
  });
  document.addEventListener("ready", async () => {
    const figure = findFigure();
    const frame = figure?.shadowRoot?.querySelector("iframe");
    if (!prefersCalm) await Object(figure).play();
    // See loader/waiting.js.
    for (const selector of clicked) Object(frame?.contentWindow).switchyardClick(selector);
    if (clicked.length) frame?.focus({ preventScroll: true });
  }, { capture: true, once: true });
  // Under the same condition, loader/landing.js has begun to download the program.
  if (!prefersCalm && !Object(navigator).connection?.saveData) addEventListener("DOMContentLoaded", start);
})();
