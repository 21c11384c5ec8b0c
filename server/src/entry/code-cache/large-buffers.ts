/**
 * Reads files of several megabytes that are needed only for a moment. An ordinary buffer would keep its memory until a
 * full garbage collection, which an idle server does not reach. A resizable one can give it back at once.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'

/** Reads a file between two ASCII texts, which saves copying it to join them. */
export function readLargeFile(path: string, before = '', after = ''): Buffer {
  const descriptor = openSync(path, 'r')
  try {
    const size = before.length + fstatSync(descriptor).size + after.length
    const bytes = Buffer.from(new ArrayBuffer(size, { maxByteLength: size }), 0, size)

    let end = bytes.write(before)
    for (let count = -1; count !== 0; end += count) count = readSync(descriptor, bytes, end, size - end, null)
    return bytes.subarray(0, end + bytes.write(after, end))
  } finally {
    closeSync(descriptor)
  }
}

/** Frees the memory of a file that `readLargeFile` has read. Every part of it is empty afterward. */
export const releaseBuffer = ({ buffer }: Buffer): void => (buffer as ArrayBuffer).resize(0)
