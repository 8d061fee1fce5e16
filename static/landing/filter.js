// The gallery's filter: a card stays if it or its topic has every word.
addEventListener("DOMContentLoaded", () => {
  const field = document.querySelector("#filter");
  const status = field?.nextElementSibling;
  if (!(field instanceof HTMLInputElement) || !(status instanceof HTMLElement)) return;
  const apply = () => {
    const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    const matches = new Set();
    for (const section of document.querySelectorAll(".gallery section")) {
      const topic = section.querySelector("h2")?.textContent;
      const shown = [...section.querySelectorAll("li")].filter((card) => {
        const text = `${topic} ${card.textContent} ${card.querySelector("a")?.hash}`.toLowerCase();
        card.hidden = !words.every((word) => text.includes(word));
        return !card.hidden;
      });
      for (const card of shown) matches.add(card.querySelector("a")?.href);
      const count = document.querySelector(`.topics [href="#${section.id}"] small`);
      count?.replaceChildren(`${shown.length}`);
      for (const part of [section, count?.closest("li")]) part?.toggleAttribute("hidden", !shown.length);
    }
    status.textContent = words.length ? `${status.dataset.label}${matches.size}` : "";
  };
  field.addEventListener("input", apply);
  // The back button restores the field.
  addEventListener("pageshow", apply);
});
