/** A checksum that tells whether a text has changed. It is FNV-1a, which anyone can forge. */

const [carriageReturn, byteOrderMark] = [0x0d, 0xfeff]

/** An editor drops the byte order mark of a file and unifies its line breaks, so neither counts. */
export function computeChecksum(text: string): number {
  let sum = 0x811c9dc5
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code !== carriageReturn && code !== byteOrderMark) sum = Math.imul(sum ^ code, 0x01000193)
  }
  return sum >>> 0
}
