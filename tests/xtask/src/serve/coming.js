// Says on a playground that is served ahead of the site what else is being made, and when it is there. While sources are watched, a
// newer playground takes this one's place by itself.
const file = new URL("coming.json", import.meta.url);
const words = {
  en: {
    more: "The rest is being compiled: lessons, scripts, imports and sweeps do not work yet.",
    failed: "The last edit could not be built, so this page is out of date. The terminal has the error.",
    ready: "The whole site is ready.",
    reload: "Reload",
  },
  zh: {
    more: "其余部分还在编译：课程、脚本、导入和参数扫描暂不可用。",
    failed: "最近的修改构建失败，本页不是最新的。错误信息见终端。",
    ready: "整个网站已就绪。",
    reload: "重新加载",
  },
};
const box = Object.assign(document.createElement("p"), { role: "status" });
box.style.cssText =
  "position:fixed;z-index:60;right:12px;bottom:96px;max-width:min(360px,100vw - 24px);margin:0;padding:8px 14px;font:14px/1.4 var(--face);" +
  "color:var(--ink);background:var(--panel);border:1px solid var(--line-strong);border-radius:10px";

const say = (name) => {
  if (box.dataset.said === name) return;
  box.dataset.said = name;
  const said = words[document.documentElement.lang.startsWith("zh") ? "zh" : "en"];
  box.textContent = `${said[name]} `;
  if (name === "ready") box.append(Object.assign(document.createElement("a"), { href: "", textContent: said.reload }));
  document.body.append(box);
};

const look = async () => {
  const now = await (await fetch(file)).json();
  first ??= now.version;
  if (now.version === first && now.failed) return say("failed");
  if (now.version === first) return now.more ? say("more") : box.remove();
  if (now.watch) return location.reload();
  say("ready");
};

let first;
// The server may be stopped, and come back.
const poll = () => look().catch(() => {});
poll();
setInterval(poll, 1_000);
