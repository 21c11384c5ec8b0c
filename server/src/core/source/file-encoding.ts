/** Detects how a file was saved. Hosts use this to decode files, and readers to tell whether a program accepts one. */
import type { FileEncoding, SourceFile } from './source-file.ts'

export interface DetectedEncoding {
  readonly encoding: FileEncoding
  /** The label for `TextDecoder`. */
  readonly charset: 'utf-8' | 'utf-16le' | 'utf-16be'
  /** The length of the byte order mark in bytes. */
  readonly bomLength: number
}

/** Detects the encoding from the first bytes of a file. Returns undefined for plain UTF-8. */
export function detectEncoding(bytes: Uint8Array): DetectedEncoding | undefined {
  const [first, second, third] = [bytes[0], bytes[1], bytes[2]]
  if (first === 0xef && second === 0xbb && third === 0xbf)
    return { encoding: 'utf-8-bom', charset: 'utf-8', bomLength: 3 }
  if (first === 0xff && second === 0xfe) return { encoding: 'utf-16', charset: 'utf-16le', bomLength: 2 }
  if (first === 0xfe && second === 0xff) return { encoding: 'utf-16', charset: 'utf-16be', bomLength: 2 }
  if (startsWithWideAscii(bytes, 0)) return { encoding: 'utf-16-no-bom', charset: 'utf-16le', bomLength: 0 }
  if (startsWithWideAscii(bytes, 1)) return { encoding: 'utf-16-no-bom', charset: 'utf-16be', bomLength: 0 }
  return undefined
}

/** Checks whether the first three 16-bit units are ASCII characters. `lowByte` is 0 for little-endian, else 1. */
function startsWithWideAscii(bytes: Uint8Array, lowByte: 0 | 1): boolean {
  return [0, 2, 4].every(offset => {
    const code = bytes[offset + lowByte] ?? 0
    return bytes[offset + 1 - lowByte] === 0 && code >= 0x09 && code < 0x7f
  })
}

/**
 * Returns the encoding of a file, or undefined for plain UTF-8. A text that was not decoded by a host, such as one
 * that is passed to the library, may still begin with its byte order mark.
 */
export function getFileEncoding(file: SourceFile): FileEncoding | undefined {
  return file.encoding ?? (file.text.startsWith('\ufeff') ? 'utf-8-bom' : undefined)
}

/** Converts a text that still begins with a byte order mark to the form that a host would have decoded it to. */
export function removeByteOrderMark(file: SourceFile): SourceFile {
  return file.text.startsWith('\ufeff') ? { ...file, text: file.text.slice(1), encoding: 'utf-8-bom' } : file
}
