// The calls of the decoder in `web/programs/unpack`.

/**
 * Feeds the next bytes of a packed program to the decoder.
 * @param {WebAssembly.Instance} decoder
 * @param {Uint8Array} piece
 * @returns {Uint8Array} What they add to the program.
 */
export function unpackPiece(decoder, piece) {
  const { memory, reserve, unpack, buffer } = /** @type {any} */ (decoder.exports);
  const offset = reserve(piece.length);
  new Uint8Array(memory.buffer, offset).set(piece);
  const length = unpack();
  if (length < 0) throw new Error("the packed program is damaged");
  const start = buffer();
  return new Uint8Array(memory.buffer, start, length).slice();
}
