// The offer to reload for a new version of the site. It is never forced: the page keeps its version until its reader asks for the
// other, or all its tabs are closed.
const style = `
:host { position: fixed; z-index: 60; inset: auto 12px 12px auto; max-width: calc(100vw - 24px); display: flex; align-items: center;
  gap: 4px; padding: 4px 4px 4px 14px; font: 14px/1.4 var(--face, system-ui, sans-serif); color: var(--ink, #1c2330);
  background: var(--panel, #fff); border: 1px solid var(--line-strong, #8b8778); border-radius: 10px; box-shadow: 0 4px 16px rgb(0 0 0 / 18%); }
/* On the playground, above its transport. */
:host(.above) { bottom: 96px; }
@media (max-width: 639px) { :host(.above) { bottom: 150px; } }
:host([hidden]) { display: none; }
button { min-width: 44px; min-height: 44px; padding: 0 12px; border: 0; border-radius: 8px; font: inherit; font-weight: 600;
  color: var(--accent, #2f55d4); background: none; cursor: pointer; }
button:hover { background: var(--accent-wash, #eef1fd); }
button:focus-visible { outline: 2px solid var(--accent, #2f55d4); outline-offset: -2px; }
@media print { :host { display: none; } }`;
const words = {
  en: { ready: "A new version is ready.", reload: "Reload", later: "Not now" },
  zh: { ready: "新版本已就绪。", reload: "重新加载", later: "暂不" },
};
/** How long the host may take to say whether it has a file. The loader reports a failed download only after that. */
const HOST_TIMEOUT_MS = 10_000;

/**
 * Shows the offer, unless it is there.
 * @param {() => Promise<unknown>} prepare sees to it that the next load is of the new version
 */
export function offer(prepare) {
  if (document.querySelector(".new-version:not([hidden])")) return;
  document.querySelector(".new-version")?.remove();
  const said = words[document.documentElement.lang.startsWith("zh") ? "zh" : "en"];
  const box = document.createElement("div");
  box.className = document.getElementById("playground") ? "new-version above" : "new-version";
  box.setAttribute("role", "status");
  const root = box.attachShadow({ mode: "open" });
  const button = (/** @type {string} */ text, /** @type {() => unknown} */ onclick) =>
    Object.assign(document.createElement("button"), { type: "button", textContent: text, onclick });
  const reload = async () => {
    // The playground writes its run into the address.
    dispatchEvent(new Event("switchyard-reload"));
    await prepare().catch(() => {});
    location.reload();
  };
  // A sheet and no element: no page's policy has to allow one.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(style);
  root.adoptedStyleSheets = [sheet];
  root.append(
    Object.assign(document.createElement("span"), { textContent: said.ready }),
    button(said.reload, reload),
    button(said.later, () => (box.hidden = true)),
  );
  document.body.append(box);
}

/**
 * Asks the host about a file of this version that did not load. If it is gone, the site was deployed anew.
 * @param {string} address
 * @returns {Promise<boolean>} whether the file is gone, and the new version was offered
 */
export async function missing(address) {
  const signal = AbortSignal.timeout(HOST_TIMEOUT_MS);
  const answer = await fetch(address, { method: "HEAD", cache: "no-store", signal }).catch(() => undefined);
  // Object stores say 403 of what they do not have.
  const isGone = answer !== undefined && [403, 404, 410].includes(answer.status);
  if (isGone) offer(forget);
  return isGone;
}

/** The offline copy is of a version that can no longer be completed. */
async function forget() {
  const registration = await navigator.serviceWorker.getRegistration();
  // A release below `v/` that has no worker yet finds the worker of the site around it.
  if (registration?.scope !== new URL("./", import.meta.url).href) return;
  await registration.unregister();
  for (const name of await caches.keys()) if (name.startsWith(`switchyard ${registration.scope} `)) await caches.delete(name);
}
