/**
 * Reads, decodes and encodes the contents of files.
 *
 * Every file is decoded as it was saved, even if the program that reads it accepts only plain UTF-8. The encoding is
 * recorded, so that it can be reported, and secrets are recognized in any encoding.
 */
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import { type DetectedEncoding, detectEncoding } from '../core/source/file-encoding.ts'
import { inputLimits } from '../core/source/limits.ts'
import type { SourceFile } from '../core/source/source-file.ts'

/** In bytes. A larger file is not a configuration file. */
export const maxFileSize = inputLimits.fileSize.max * 2 ** 20

export type FileText = Omit<SourceFile, 'path'>

/** Decodes a file. Invalid UTF-8 becomes U+FFFD, and the offset of its first occurrence is recorded. */
export function decodeFileText(bytes: Buffer): FileText {
  const detected = detectEncoding(bytes)
  const body = bytes.subarray(detected?.bomLength)
  if (detected && detected.charset !== 'utf-8')
    return { text: convertByteOrder(body, detected).toString('utf16le'), encoding: detected.encoding }
  const text = body.toString('utf8')
  const invalidUtf8Offset = text.includes('\ufffd') ? findInvalidUtf8(body, text) : undefined
  return {
    text,
    ...(detected ? { encoding: detected.encoding } : {}),
    ...(invalidUtf8Offset === undefined ? {} : { invalidUtf8Offset }),
  }
}

/** Encodes a text with the encoding and byte order mark of the file's previous contents. */
export function encodeFileText(text: string, previousBytes: Buffer): Buffer {
  const detected = detectEncoding(previousBytes)
  if (!detected) return Buffer.from(text)
  const body =
    detected.charset === 'utf-8' ? Buffer.from(text) : convertByteOrder(Buffer.from(text, 'utf16le'), detected)
  return Buffer.concat([previousBytes.subarray(0, detected.bomLength), body])
}

/** Converts between the file's byte order and little-endian, in either direction. */
function convertByteOrder(bytes: Buffer, { charset }: DetectedEncoding): Buffer {
  return charset === 'utf-16le' ? bytes : Buffer.from(bytes.subarray(0, bytes.length & ~1)).swap16()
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

/** Reads the first bytes of a file. */
export function readFileStart(path: string): Buffer {
  const descriptor = openSync(path, 'r')
  try {
    return readChunk(descriptor)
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
