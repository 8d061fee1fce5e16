// The address of a form's page, which holds what the form shows, so that it can be shared.

/** Safari refuses more than 100 changes of the address in 10 seconds. */
const PAUSE_MS = 250;

/** @type {string | undefined} */
let unwritten;
let timer = 0;

/** Returns the fields in the address's fragment. */
export const addressFields = () => new URLSearchParams(location.hash.slice(1));

/** Writes `fragment` into the address after a pause, without a new entry in the browser's history. */
export function saveAddress(/** @type {string} */ fragment) {
  unwritten = `#${fragment}`;
  clearTimeout(timer);
  timer = window.setTimeout(flushAddress, PAUSE_MS);
}

/** Brings the address up to date. */
export function flushAddress() {
  if (unwritten) history.replaceState(history.state, "", unwritten);
  unwritten = undefined;
}

/** Returns the address for somebody else, which lacks the student's id. */
export function sharedAddress() {
  const address = new URL(location.href);
  address.searchParams.delete("student");
  return address.href;
}

addEventListener("popstate", () => (unwritten = undefined));
addEventListener("click", ({ target }) => {
  // A link may leave the page, and Back must return to what was typed.
  flushAddress();

  // The translation and the neighbouring forms are for the same student.
  const link = target instanceof Element ? target.closest("a[href]") : null;
  if (!(link instanceof HTMLAnchorElement) || !new URLSearchParams(location.search).has("student")) return;
  if (link.dataset.lang || link.href.startsWith(new URL(".", location.href).href)) link.search = location.search;
});
