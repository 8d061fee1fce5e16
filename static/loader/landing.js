// Begins the download of the small program from the landing page, about a second before the figure's frame would. The frame
// takes over the response, so nothing is fetched twice, whatever the host allows to be cached: see download.js.
// web/bundle/src/landing.rs adds this script to the page. Its request takes a round trip, in which the style sheets arrive.
const { download = "", programs = "" } = /** @type {HTMLElement} */ (document.querySelector("script[data-download]")).dataset;
// These are the conditions under which landing/hero.js starts the figure without a click.
const startsUnasked = !matchMedia("(prefers-reduced-motion: reduce)").matches && !Object(navigator).connection?.saveData;
const hasStarted = document.querySelector("switchyard-figure")?.shadowRoot?.querySelector("iframe");

/** @param {string} address */
async function fetchUnlessCached(address) {
  const copies = await Promise.all(programs.split(" ").map(async (path) => window.caches?.match(path, { ignoreVary: true })));
  return copies.some(Boolean) ? undefined : fetch(address, { priority: "low" });
}

if (startsUnasked && !hasStarted) {
  const address = new URL(download, location.href).href;
  // After a failure the frame tries itself, and reports it.
  const response = fetchUnlessCached(address).catch(() => undefined);
  Object.assign(window, { switchyardDownloads: new Map([[address, response]]) });
}
