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

  // The figure's frame would ask for its program only three round trips later. It takes over this response, so nothing is
  // fetched twice, whatever the host allows to be cached: see loader/download.js.
  function beginDownload() {
    // See web/bundle/src/landing.rs.
    const programs = document.querySelector("meta[name=switchyard-programs]");
    if (!(programs instanceof HTMLMetaElement)) return;
    const address = new URL(programs.dataset.download ?? "", location.href).href;
    const download = async () => {
      const cached = await Promise.all(programs.content.split(" ").map((path) => window.caches?.match(path, { ignoreVary: true })));
      return cached.some(Boolean) ? undefined : fetch(address, { priority: "low" });
    };
    Object.assign(window, { switchyardDownloads: new Map([[address, download().catch(() => undefined)]]) });
  }

  // These listeners are on the document, because the still can be clicked before the rest of the page has arrived.
  document.addEventListener("click", ({ target }) => {
    if (!(target instanceof Element) || !target.closest(".stand-in")) return;
    // A button has the same test ID in the program, and a part of the picture the same token.
    const attribute = target.closest("button") ? "data-testid" : "data-touch";
    const value = target.closest(`[${attribute}]`)?.getAttribute(attribute);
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
  if (prefersCalm || Object(navigator).connection?.saveData) return;
  // This script runs after the style sheets have come, so the download does not hold up the first paint.
  beginDownload();
  addEventListener("DOMContentLoaded", start);
})();
