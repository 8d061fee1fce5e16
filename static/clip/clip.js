// Still figures as the frames of a clip, for web/src/dialogs/export/clip.rs. Nothing here waits for the clock.

/** Frames in a second. A GIF counts in hundredths of a second, so this divides 100. */
const RATE = 20;

/**
 * @typedef {object} Encoder
 * @property {(pen: CanvasRenderingContext2D) => void | Promise<void>} add Takes the canvas as the next frame.
 * @property {() => Blob | Promise<Blob>} finish
 * @property {() => void} [close] Frees what the browser holds, finished or not.
 */

/**
 * The function by which the caller drives the encoding. `"next"` encodes a frame and gives the number of those that are done,
 * or at last the file; `"return"` cancels.
 * @param {string[]} frames SVG, all of one width
 * @param {string} format `webm` or `gif`
 */
export function start(frames, format) {
  const steps = encode(frames, format);
  return async (/** @type {"next" | "return"} */ order) => (await (order === "next" ? steps.next() : steps.return(0))).value;
}

/**
 * @param {string[]} frames
 * @param {string} format
 * @returns {AsyncGenerator<number, Blob | number>}
 */
async function* encode(frames, format) {
  // Video keeps colour for squares of 2 by 2 pixels, so some players need even sides.
  const side = (/** @type {RegExp} */ attribute) => 2 * Math.ceil(Math.max(...frames.map((svg) => Number(attribute.exec(svg)?.[1]))) / 2);
  const [width, height] = [side(/ width="([\d.]+)"/), side(/ height="([\d.]+)"/)];
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const pen = canvas.getContext("2d", { willReadFrequently: true });
  if (!pen) throw new Error(`no canvas of ${width} × ${height} px`);
  const { open } = await (format === "gif" ? import("./gif.js") : import("./webm.js"));
  const encoder = await open(width, height, RATE);
  try {
    for (const [place, svg] of frames.entries()) {
      const image = new Image();
      image.src = Reflect.get(window, "switchyardImageUrl")(svg);
      await image.decode();
      pen.drawImage(image, 0, 0);
      // Below a frame that is lower than the clip, its ground goes on.
      pen.fillStyle = `rgb(${pen.getImageData(4, image.height - 4, 1, 1).data.slice(0, 3).join(" ")})`;
      pen.fillRect(0, image.height, width, height);
      await encoder.add(pen);
      yield place + 1;
    }
    return await encoder.finish();
  } finally {
    encoder.close?.();
  }
}
