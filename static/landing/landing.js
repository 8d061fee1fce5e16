// The site's first page: it leads on to the language that was chosen last time, and to the playground with links to runs
// that were shared before the playground had a folder of its own. It also copies the command that installs Switchyard.
(() => {
  "use strict";
  const first = document.currentScript.src.replace(/book\/[^/]*$/, "");
  const chosen = () => {
    try {
      return localStorage.getItem("switchyard.lang");
    } catch {
      // A page without storage asks the browser.
      return null;
    }
  };
  const atRoot = location.href.split(/[?#]/)[0].replace(/index\.html$/, "") === first;
  // What a link to a run begins with: its format's name. An exercise is asked for by its own.
  const run = /^#v\d+\./.test(location.hash) || /[?#&]exercise=/.test(location.search + location.hash);
  if (atRoot && run) return location.replace(`${first}play/${location.search}${location.hash}`);
  // Who came by a link of this site has chosen already.
  const inside = document.referrer.startsWith(first);
  if (atRoot && !inside && (chosen() || navigator.language).startsWith("zh")) return location.replace(`${first}zh/`);
  addEventListener("DOMContentLoaded", () => {
    const button = document.querySelector(".command button");
    button?.addEventListener("click", () => {
      const command = button.previousElementSibling;
      // Without a clipboard, as on plain HTTP, the selection is left for the reader to copy.
      getSelection().selectAllChildren(command);
      navigator.clipboard?.writeText(command.textContent).then(() => button.replaceChildren(button.dataset.copied), () => {});
    });
  });
})();
