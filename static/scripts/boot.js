// Before the first paint: the theme, the language and the division of the page that were chosen last time. And when the program cannot be loaded,
// a sentence that says so, because a page without its program cannot say it itself. Old browsers have to read this, too: it
// is written in the JavaScript of 2015.
(() => {
  "use strict";
  const root = document.documentElement;
  try {
    const theme = localStorage.getItem("switchyard.theme");
    if (theme) root.dataset.theme = theme;
    root.lang = localStorage.getItem("switchyard.lang") || (navigator.language.startsWith("zh") ? "zh-CN" : "en");
    // The frame stands in the page already, and is divided as the program will divide it.
    const divide = (_, seen) => {
      const page = document.querySelector(".waiting");
      if (!page || !page.querySelector(".transport")) return;
      seen.disconnect();
      page.dataset.closer = "true";
      const high = localStorage.getItem("switchyard.panels");
      if (high) page.style.setProperty("--panels", `${high}px`);
      for (const part of ["side", "panels"]) page.querySelector(".parts").appendChild(document.createElement("section")).className = part;
    };
    const closer = localStorage.getItem("switchyard.details") === "yes" && !root.hasAttribute("data-embed");
    if (closer) new MutationObserver(divide).observe(root, { childList: true, subtree: true });
  } catch (_) {
    // A page without storage has the system's theme and speaks English.
  }
  // The address that the program wrote last, which the browser may have missed; see web/src/page_url.rs.
  const nameEntry = () => typeof history.state === "string" || history.replaceState(String(Math.random()), "");
  const restoreAddress = () => {
    const last = /^([^#]+)#(.*)$/.exec(sessionStorage.getItem("switchyard.address"));
    // Chromium drops the ID of an entry whose address is written while it reloads.
    const hasLostId = history.state === null && performance.getEntriesByType("navigation")[0].type === "reload";
    if (!last || !(hasLostId || history.state === last[1])) return;
    history.replaceState(last[1], "", location.href.split("#")[0] + (last[2] && `#${last[2]}`));
  };
  if (!root.hasAttribute("data-embed")) {
    try {
      restoreAddress();
    } catch (_) {
      // Without storage, the address is all that there is.
    }
    nameEntry();
    // This comes with every change of the entry, also if the fragment stays the same.
    addEventListener("popstate", nameEntry);
  }
  const words = root.lang.startsWith("zh")
    ? "Switchyard 无法启动：浏览器没有加载它的程序（WebAssembly 可能被禁用，或网络中断）。"
    : "Switchyard could not start: the browser did not load its program. WebAssembly may be switched off here, or the network is down.";
  const old = root.lang.startsWith("zh")
    ? "此浏览器版本太旧，无法运行 Switchyard：需要 Chrome 或 Edge 111、Firefox 121、Safari 16.4 或更新的版本。"
    : "This browser is too old to run Switchyard: it takes Chrome or Edge 111, Firefox 121, Safari 16.4, or a newer one.";
  // What there is to see of a figure in a frame that may not run: a picture of the built-in scenario that was asked for.
  const picture = (box) => {
    if (!root.hasAttribute("data-embed") || root.dataset.embed) return;
    const asked = [location.hash.slice(1), location.search].map((text) => new URLSearchParams(text).get("scenario"));
    const key = asked.find((key) => key) || "playground";
    if (!/^[a-z0-9-]+$/.test(key)) return;
    const image = new Image();
    image.onload = () => box.append(image);
    image.alt = key;
    image.src = `stills/${key}.svg`;
  };
  const fail = (reason, said = words) => {
    const box = document.getElementById("failed");
    if (!box || !box.hidden) return;
    const sentence = document.createElement("p");
    sentence.textContent = said;
    const detail = document.createElement("p");
    detail.textContent = String((reason && reason.message) || reason || "");
    const retry = Object.assign(document.createElement("button"), { className: "lead-do", onclick: () => location.reload() });
    retry.textContent = root.lang.startsWith("zh") ? "重试" : "Retry";
    box.append(sentence, detail, said === words ? retry : "");
    picture(box);
    // A figure's page shows its still picture again, and why.
    if (parent !== window) {
      parent.postMessage({ switchyard: 1, event: "error", fatal: true, message: `${said} ${detail.textContent}`.trim() }, "*");
    }
    box.hidden = false;
  };
  addEventListener("unhandledrejection", (event) => fail(event.reason));
  addEventListener("error", (event) => fail(event.message || "a file did not load"), true);
  // What styles, scripts and program need came to browsers with these last.
  const supports = (...what) => Boolean(window.CSS && CSS.supports && CSS.supports(...what));
  const young = "adoptedStyleSheets" in document && supports("color", "color-mix(in srgb, red, blue)") && supports("selector(:has(a))");
  if (!young) {
    // The program leaves such a page as it is.
    root.dataset.old = "";
    addEventListener("DOMContentLoaded", () => fail("", old));
  } else if (typeof WebAssembly !== "object") addEventListener("DOMContentLoaded", () => fail("no WebAssembly"));
})();
