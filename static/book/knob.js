// The knob above a figure acts on it while it runs. The values share one element, and each has its run in a link below that.
document.addEventListener("change", ({ target }) => {
  if (!(target instanceof HTMLInputElement) || !target.matches("figure.live > .knob [type=radio]")) return;
  const box = target.closest("figure");
  /** @type {(Element & { vary?(link: string): Promise<unknown>, start?(): Promise<unknown> }) | null | undefined} */
  const figure = box?.querySelector(":scope > switchyard-figure");
  const link = box?.querySelector(`:scope > .v${target.value} > .open a`);
  if (!figure || !(link instanceof HTMLAnchorElement)) return;
  // What goes wrong is told below the figure.
  const ignore = () => {};
  if (figure.shadowRoot?.querySelector("iframe")) return void figure.vary?.(link.hash.slice(1)).catch(ignore);
  figure.setAttribute("scenario", link.hash.slice(1));
  if (box?.matches("[data-plays][data-may-start]")) figure.start?.().catch(ignore);
});

// A browser that restores a form sends no event.
addEventListener("pageshow", ({ persisted }) => {
  if (persisted) return;
  for (const button of document.querySelectorAll("figure.live > .knob :checked:not([checked])")) {
    button.dispatchEvent(new Event("change", { bubbles: true }));
  }
});
