// A teacher's folder. Chrome and Edge let a page write into it, and other browsers only hand over its files.

/**
 * @typedef {object} Folder
 * @property {string} name
 * @property {Map<string, () => Promise<File>>} files The files by their paths within the folder.
 * @property {(path: string, text: string) => Promise<void>} [write] Writes a file, and makes its folders.
 */

/** The most files that a folder may have. */
export const FILES_MAX = 20_000;
/** The names of the folders that hold no course material. */
const SKIPPED = /^(\.|node_modules$)/;

/**
 * Lists the folder of `root`. The list ends after one file more than `FILES_MAX`.
 * @param {FileSystemDirectoryHandle} root
 * @returns {Promise<Folder>}
 */
export async function fromHandle(root) {
  /** @type {Folder["files"]} */
  const files = new Map();
  const folders = [{ prefix: "", handle: root }];
  for (const { prefix, handle } of folders) {
    for await (const entry of handle.values()) {
      if (files.size > FILES_MAX) return { name: root.name, files };
      if (entry instanceof FileSystemFileHandle) files.set(prefix + entry.name, () => entry.getFile());
      else if (entry instanceof FileSystemDirectoryHandle && !SKIPPED.test(entry.name)) folders.push({ prefix: `${prefix}${entry.name}/`, handle: entry });
    }
  }
  return { name: root.name, files, write: (path, text) => write(root, path, text) };
}

/**
 * Returns the folder whose `chosen` files an input has.
 * @param {File[]} chosen
 * @returns {Folder}
 */
export function fromFiles(chosen) {
  /** @type {Folder["files"]} */
  const files = new Map();
  for (const file of chosen) {
    const names = file.webkitRelativePath.split("/").slice(1);
    if (!names.slice(0, -1).some((name) => SKIPPED.test(name))) files.set(names.join("/"), () => Promise.resolve(file));
  }
  return { name: chosen[0]?.webkitRelativePath.split("/")[0] ?? "", files };
}

/**
 * @param {FileSystemDirectoryHandle} root
 * @param {string} path
 * @param {string} text
 */
async function write(root, path, text) {
  const names = path.split("/");
  let folder = root;
  for (const name of names.slice(0, -1)) folder = await folder.getDirectoryHandle(name, { create: true });

  const file = await folder.getFileHandle(names[names.length - 1], { create: true });
  const stream = await file.createWritable();
  await stream.write(text);
  await stream.close();
}
