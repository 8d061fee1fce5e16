// A looping GIF, by the encoder in web/programs/codecs.
import init, { Gif } from "../codecs/codecs.js";

/**
 * @param {number} width
 * @param {number} height
 * @param {number} rate frames in a second
 * @returns {Promise<import("./clip.js").Encoder>}
 */
export async function open(width, height, rate) {
  await init();
  const gif = new Gif(width, height, 100 / rate);
  return {
    add: (pen) => gif.add(new Uint8Array(pen.getImageData(0, 0, width, height).data.buffer)),
    finish: () => new Blob([gif.finish()], { type: "image/gif" }),
  };
}
