// Plays the cases of web/drafts/cases.json, as web/drafts/src/tests.rs does, and returns what each leaves behind.
const [script, cases] = arguments;
const { setItem } = Storage.prototype;
const refuse = () => {
  throw new DOMException("", "QuotaExceededError");
};

async function play({ student, before, steps, successors = {} }, index) {
  localStorage.clear();
  for (const [key, value] of Object.entries(before)) localStorage.setItem(`switchyard.${key}`, value);
  history.replaceState(null, "", `?${new URLSearchParams(student === undefined ? {} : { student })}`);
  // Each case needs a module of its own, which has no refused values.
  const { Draft } = await import(`${script}?${index}`);

  for (const [step, argument] of steps) {
    if (step === "full") Storage.prototype.setItem = argument ? refuse : setItem;
    else if (step === "other tab") localStorage.setItem("switchyard.form", argument);
    else if (step === "restore") new Draft("form").restoreEarlier();
    else new Draft("form")[step](argument);
  }
  Storage.prototype.setItem = setItem;

  const draft = new Draft("form");
  return {
    after: Object.fromEntries(Object.entries(localStorage).map(([key, value]) => [key.replace("switchyard.", ""), value])),
    text: draft.text ?? null,
    unsaved: draft.isUnsaved || null,
    successors: Object.keys(successors).length > 0 ? Object.fromEntries(Object.keys(successors).map((text) => [text, draft.successorOf(text)])) : null,
  };
}

return (async () => {
  const results = [];
  for (const [index, entry] of cases.entries()) results.push(await play(entry, index));
  return results;
})();
