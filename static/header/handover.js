// Carries files from the program on which they were dropped to the one that reads them. They pass through IndexedDB, which
// holds files of any size, and are deleted there on arrival.
const STORE = "files";

/**
 * Runs one transaction.
 * @template T
 * @param {(store: IDBObjectStore) => IDBRequest<T>} act
 * @returns {Promise<T>}
 */
const transact = (act) =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open("switchyard-handover");
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(STORE, "readwrite");
      const request = act(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
      opening.result.close();
    };
  });

/**
 * Leaves this page for the program in `folder`, with the files.
 * @param {File[]} files
 * @param {string} folder
 */
export async function send(files, folder) {
  await transact((store) => store.put(files, 0));
  location.assign(new URL(`${folder}/?handover`, import.meta.url));
}

/** Opens the files that were sent, by the program's own file picker, as soon as that is there. */
export async function receive() {
  history.replaceState(history.state, "", location.pathname + location.hash);
  /** @type {File[] | undefined} */
  const files = await transact((store) => {
    const request = store.get(0);
    store.clear();
    return request;
  });
  if (!files) return;
  const data = new DataTransfer();
  for (const file of files) data.items.add(file);
  const give = () => {
    const picker = document.querySelector("input[data-testid=open]");
    if (!(picker instanceof HTMLInputElement)) return;
    observer.disconnect();
    picker.files = data.files;
    picker.dispatchEvent(new Event("change", { bubbles: true }));
  };
  const observer = new MutationObserver(give);
  observer.observe(document.body, { childList: true, subtree: true });
  give();
}
