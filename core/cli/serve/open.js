// Hands the files of `switchyard serve` to the playground or the laboratory, as if they were dropped there.
import { send } from "./handover.js";

/** @param {string} address */
async function fetched(address) {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return answer;
}

try {
  /** @type {string[]} */
  const names = await (await fetched("open.json")).json();
  if (names.length === 0) throw new Error("it is no longer there");
  const read = names.map(async (name, place) => new File([await (await fetched(`open/${place}`)).blob()], name));
  await send(await Promise.all(read), names[0] === "recording.json" ? "lab" : "play");
} catch (error) {
  document.body.textContent = `The file cannot be opened. ${error}`;
}
