// The gallery's filter, and the state of its chips. The style sheet unfolds the topic that the address names.
addEventListener("DOMContentLoaded", () => {
  const field = document.querySelector("#filter");
  const status = document.querySelector(".filter [role=status]");
  const groups = document.querySelector(".groups");
  if (!(field instanceof HTMLInputElement) || !(status instanceof HTMLElement) || !groups) return;

  /** Keeps each story, brief and card that has every word, in its own text or in the names of its topic and group. */
  const filter = () => {
    const words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
    const nameOf = (/** @type {Element | null} */ section) => section?.querySelector("h3, h4")?.firstChild?.textContent ?? "";
    let matches = 0;
    for (const section of groups.querySelectorAll("section")) {
      const names = `${nameOf(section)} ${nameOf(document.getElementById(section.dataset.group ?? section.id))}`;
      let shown = 0;
      for (const item of section.querySelectorAll("li")) {
        const text = `${names} ${item.textContent} ${item.querySelector("a")?.hash}`.toLowerCase();
        item.hidden = !words.every((word) => text.includes(word));
        if (!item.hidden) shown += 1;
      }
      section.hidden = words.length > 0 && shown === 0;
      matches += shown;
    }
    groups.classList.toggle("filtered", words.length > 0);
    status.textContent = words.length ? `${status.dataset.label}${matches}` : "";
  };
  field.addEventListener("input", filter);
  // The back button restores the field.
  addEventListener("pageshow", () => field.value && filter());

  const chips = [...groups.querySelectorAll(".chips a")].map((chip) => ({ chip, anchor: chip.getAttribute("href") }));
  /** Marks the chip of the unfolded topic, and lets a second click on it fold the topic. */
  const markChips = () => {
    const topic = document.getElementById(location.hash.slice(1))?.closest(".topic");
    for (const { chip, anchor } of chips) {
      const isOpen = anchor === `#${topic?.id}`;
      chip.setAttribute("aria-expanded", `${isOpen}`);
      chip.setAttribute("href", `${isOpen ? `#${topic?.getAttribute("data-group")}` : anchor}`);
    }
  };
  addEventListener("hashchange", () => {
    markChips();
    // The site's search can lead to a topic that the filter hides.
    if (!field.value) return;
    field.value = "";
    filter();
    document.getElementById(location.hash.slice(1))?.scrollIntoView();
  });
  markChips();
});
