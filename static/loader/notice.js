// The notice over the small program's page while the playground is downloaded, and after that has failed.

const NOTICE_WORDS = {
  en: { loading: "Loading the playground", failed: "The playground did not load. The network may be down.", retry: "Retry", close: "Not now" },
  zh: { loading: "正在加载演练场", failed: "演练场未能加载，可能是网络中断。", retry: "重试", close: "暂不" },
};
const notice = Object.assign(document.createElement("div"), { className: "program-notice" });
/** The reader can change the language while the small program runs. */
const noticeWords = () => NOTICE_WORDS[document.documentElement.lang.startsWith("zh") ? "zh" : "en"];

/** Shows that the playground is being downloaded. */
export function showNotice() {
  const status = createPart("p", { role: "status" });
  // Screen readers get the percentage from the bar, and do not announce each change.
  const percentage = createPart("span", { "aria-hidden": "true" });
  display("loading", status, percentage, createPart("progress", { "aria-label": noticeWords().loading }));
  // A live region is announced only if it changes after it was inserted.
  requestAnimationFrame(() => status.append(noticeWords().loading));
}

/** @param {number} share of the playground that has come */
export function updateNotice(share) {
  notice.querySelector("progress")?.setAttribute("value", `${share}`);
  notice.querySelector("span")?.replaceChildren(`${Math.floor(100 * share)} %`);
}

/**
 * Shows that the download has failed.
 * @param {unknown} error
 * @param {() => unknown} onRetry
 */
export function showFailureNotice(error, onRetry) {
  const { failed, retry, close } = noticeWords();
  const message = createPart("p", { role: "alert" }, failed);
  message.append(createPart("small", {}, error instanceof Error ? error.message : String(error)));
  const retryButton = createPart("button", { type: "button", "data-testid": "retry-playground" }, retry);
  retryButton.addEventListener("click", onRetry);
  const closeButton = createPart("button", { type: "button", "data-testid": "decline-playground" }, close);
  closeButton.addEventListener("click", declinePlayground);
  display("failed", message, retryButton, closeButton);
}

/** Hides the notice, and tells the small program to drop what was waiting for the playground. */
export function declinePlayground() {
  hideNotice();
  dispatchEvent(new Event("switchyard-playground-declined"));
}

export function hideNotice() {
  notice.remove();
}

/**
 * @param {"loading" | "failed"} state
 * @param {HTMLElement[]} parts
 */
function display(state, ...parts) {
  notice.dataset.state = state;
  notice.replaceChildren(...parts);
  // It is outside `#playground`, which belongs to the programs.
  if (!notice.isConnected) document.body.append(notice);
}

/**
 * @param {string} name
 * @param {Record<string, string>} attributes
 */
function createPart(name, attributes, text = "") {
  const element = Object.assign(document.createElement(name), { textContent: text });
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value);
  return element;
}
