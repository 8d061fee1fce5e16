// The gallery's filter: a card stays if it or its topic has every word. Topics unfold for the filter and for their anchors.
addEventListener("DOMContentLoaded", () => {
  const field = document.querySelector("#filter");
  const status = field?.nextElementSibling;
  if (!(field instanceof HTMLInputElement) || !(status instanceof HTMLElement)) return;
  const apply = () => {
    const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    let matches = 0;
    for (const section of document.querySelectorAll(".gallery details")) {
      const topic = section.querySelector("h2")?.textContent;
      const shown = [...section.querySelectorAll("li")].filter((card) => {
        const text = `${topic} ${card.textContent} ${card.querySelector("a")?.hash}`.toLowerCase();
        card.hidden = !words.every((word) => text.includes(word));
        return !card.hidden;
      });
      matches += shown.length;
      section.querySelector("small")?.replaceChildren(`${shown.length}`);
      section.toggleAttribute("hidden", !shown.length);
      section.toggleAttribute("open", words.length > 0);
    }
    document.querySelector("#featured")?.toggleAttribute("hidden", words.length > 0);
    status.textContent = words.length ? `${status.dataset.label}${matches}` : "";
  };
  field.addEventListener("input", apply);
  // The back button restores the field.
  addEventListener("pageshow", () => field.value && apply());
  const unfoldTarget = () => document.getElementById(location.hash.slice(1))?.closest("details")?.setAttribute("open", "");
  addEventListener("hashchange", unfoldTarget);
  unfoldTarget();
});
