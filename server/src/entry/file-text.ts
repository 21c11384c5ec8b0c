/**
 * The text in the bytes of a file. UTF-8; YAML as SnakeYAML takes it: without a byte order mark, and as UTF-16 where
 * the mark says so. Other programs read a mark as a part of the first line.
 */
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import type { SourceFile } from '../core/source/source-file.ts'

/** Bytes; a bigger file is no configuration. */
export const maxFileSize = 128 * 2 ** 20

export type FileText = Omit<SourceFile, 'path'>

const byteOrderMarks = { utf8: [0xef, 0xbb, 0xbf], littleEndian: [0xff, 0xfe], bigEndian: [0xfe, 0xff] } as const
type ByteOrderMark = keyof typeof byteOrderMarks

/** What is no UTF-8 becomes U+FFFD, and it is said where. */
export function decodeFileText(bytes: Buffer, path: string): FileText {
  const bom = detectByteOrderMark(bytes, path)
  const body = bom ? bytes.subarray(byteOrderMarks[bom].length) : bytes
  if (bom && bom !== 'utf8') return { text: convertByteOrder(body, bom).toString('utf16le') }
  const text = body.toString('utf8')
  const invalidUtf8Offset = text.includes('\ufffd') ? findInvalidUtf8(body, text) : undefined
  return invalidUtf8Offset === undefined ? { text } : { text, invalidUtf8Offset }
}

/** A text in the encoding that the file had before, with its mark. */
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

/** There and back. */
function convertByteOrder(bytes: Buffer, bom: 'littleEndian' | 'bigEndian'): Buffer {
  return bom === 'littleEndian' ? bytes : Buffer.from(bytes.subarray(0, bytes.length & ~1)).swap16()
}

/** Offset in the text of the first U+FFFD that the bytes do not have themselves. */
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

/** The bytes of a file or a pipe. Throws what the system says, and `EFBIG` for what is too big or has no end. */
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

/** Most files end in it: asking the system for their sizes first would cost as much again. */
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
