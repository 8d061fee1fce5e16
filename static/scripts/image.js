// Turns a still figure into the address of an image, for web/src/browser/save.rs, clip/clip.js and the chooser. An image
// cannot use the page's font, so it gets a copy of the font's style sheet.
globalThis.switchyardImageUrl = (/** @type {string} */ svg) => {
  const rules = document.querySelector("link[data-font]")?.sheet?.cssRules ?? [];
  const style = `<style>${Array.from(rules, (rule) => rule.cssText).join("")}</style>`;
  return `data:image/svg+xml,${encodeURIComponent(svg.replace(/<\/svg>\s*$/, `${style}</svg>`))}`;
};
