/**
 * Reads, decodes and encodes the contents of files.
 *
 * Files are UTF-8. YAML is decoded as SnakeYAML does it: a byte order mark (BOM) is removed, and it can select UTF-16.
 * Other programs read a BOM as part of the first line.
 */
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import type { SourceFile } from '../core/source/source-file.ts'

/** In bytes. A larger file is not a configuration file. */
export const maxFileSize = 128 * 2 ** 20

export type FileText = Omit<SourceFile, 'path'>

const byteOrderMarks = { utf8: [0xef, 0xbb, 0xbf], littleEndian: [0xff, 0xfe], bigEndian: [0xfe, 0xff] } as const
type ByteOrderMark = keyof typeof byteOrderMarks

/** Decodes a file. Invalid UTF-8 becomes U+FFFD, and the offset of its first occurrence is recorded. */
export function decodeFileText(bytes: Buffer, path: string): FileText {
  const bom = detectByteOrderMark(bytes, path)
  const body = bom ? bytes.subarray(byteOrderMarks[bom].length) : bytes
  if (bom && bom !== 'utf8') return { text: convertByteOrder(body, bom).toString('utf16le') }
  const text = body.toString('utf8')
  const invalidUtf8Offset = text.includes('\ufffd') ? findInvalidUtf8(body, text) : undefined
  return invalidUtf8Offset === undefined ? { text } : { text, invalidUtf8Offset }
}

/** Encodes a text with the encoding and BOM of the file's previous contents. */
export function encodeFileText(text: string, previousBytes: Buffer, path: string): Buffer {
  const bom = detectByteOrderMark(previousBytes, path)
  const body = bom && bom !== 'utf8' ? convertByteOrder(Buffer.from(text, 'utf16le'), bom) : Buffer.from(text, 'utf8')
  return bom ? Buffer.concat([Buffer.from(byteOrderMarks[bom]), body]) : body
}

function detectByteOrderMark(bytes: Buffer, path: string): ByteOrderMark | undefined {
  if (!/\.ya?ml(?:\.\w+)?$/i.test(path)) return undefined
  return (Object.keys(byteOrderMarks) as ByteOrderMark[]).find(bom =>
    byteOrderMarks[bom].every((byte, i) => bytes[i] === byte),
  )
}

/** Converts between the BOM's byte order and little-endian, in either direction. */
function convertByteOrder(bytes: Buffer, bom: 'littleEndian' | 'bigEndian'): Buffer {
  return bom === 'littleEndian' ? bytes : Buffer.from(bytes.subarray(0, bytes.length & ~1)).swap16()
}

/** Finds the offset of the first U+FFFD in the text that is not literally encoded in the bytes. */
function findInvalidUtf8(bytes: Buffer, text: string): number | undefined {
  let byteOffset = 0
  let searchStart = 0
  for (let offset = text.indexOf('\ufffd'); offset >= 0; offset = text.indexOf('\ufffd', searchStart)) {
    byteOffset += Buffer.byteLength(text.slice(searchStart, offset))
    if (bytes[byteOffset] !== 0xef || bytes[byteOffset + 1] !== 0xbf || bytes[byteOffset + 2] !== 0xbd) return offset
    byteOffset += 3
    searchStart = offset + 1
  }
  return undefined
}

/** Reads all bytes of a file or pipe. Throws system errors, and `EFBIG` if the input is too large or endless. */
export function readBytes(path: string): Buffer {
  const descriptor = openSync(path, 'r')
  try {
    const first = readChunk(descriptor)
    const second = first.length < readBuffer.length ? readChunk(descriptor) : undefined
    if (second?.length === 0) return first
    const chunks = second ? [first, second] : [first]
    const stats = fstatSync(descriptor)
    if (!stats.isFile()) return readToEnd(descriptor, chunks)
    if (stats.size > maxFileSize) throw createTooLargeError()
    return Buffer.concat([...chunks, readFileSync(descriptor)])
  } finally {
    closeSync(descriptor)
  }
}

/** Most files fit in this buffer. Querying their sizes first would double the cost. */
const readBuffer = Buffer.allocUnsafe(1 << 16)

function readChunk(descriptor: number): Buffer {
  return Buffer.from(readBuffer.subarray(0, readSync(descriptor, readBuffer)))
}

function readToEnd(descriptor: number, chunks: Buffer[]): Buffer {
  for (let size = 0; size <= maxFileSize; ) {
    const chunk = Buffer.alloc(1 << 20)
    const length = readSync(descriptor, chunk)
    if (length === 0) return Buffer.concat(chunks)
    chunks.push(chunk.subarray(0, length))
    size += length
  }
  throw createTooLargeError()
}

const createTooLargeError = () => Object.assign(new Error('too big'), { code: 'EFBIG' })
