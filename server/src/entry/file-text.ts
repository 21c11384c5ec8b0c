/**
 * The text in the bytes of a file. UTF-8; YAML as SnakeYAML takes it: without a byte order mark, and as UTF-16 where
 * the mark says so. Other programs read a mark as a part of the first line.
 */
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import type { SourceFile } from '../core/source/source-file.ts'

/** Bytes; a bigger file is no configuration. */
export const biggestFile = 128 * 2 ** 20

export type FileText = Omit<SourceFile, 'path'>

const marks = { utf8: [0xef, 0xbb, 0xbf], littleEndian: [0xff, 0xfe], bigEndian: [0xfe, 0xff] } as const
type Mark = keyof typeof marks

/** What is no UTF-8 becomes U+FFFD, and it is said where. */
export function textOfBytes(bytes: Buffer, path: string): FileText {
  const mark = markOf(bytes, path)
  const body = mark ? bytes.subarray(marks[mark].length) : bytes
  if (mark && mark !== 'utf8') return { text: asLittleEndian(body, mark).toString('utf16le') }
  const text = body.toString('utf8')
  const malformedAt = text.includes('\ufffd') ? firstMalformed(body, text) : undefined
  return malformedAt === undefined ? { text } : { text, malformedAt }
}

/** A text in the encoding that the file had before, with its mark. */
export function bytesOfText(text: string, before: Buffer, path: string): Buffer {
  const mark = markOf(before, path)
  const body = mark && mark !== 'utf8' ? asLittleEndian(Buffer.from(text, 'utf16le'), mark) : Buffer.from(text, 'utf8')
  return mark ? Buffer.concat([Buffer.from(marks[mark]), body]) : body
}

function markOf(bytes: Buffer, path: string): Mark | undefined {
  if (!/\.ya?ml(?:\.\w+)?$/i.test(path)) return undefined
  return (Object.keys(marks) as Mark[]).find(mark => marks[mark].every((byte, i) => bytes[i] === byte))
}

/** There and back. */
function asLittleEndian(bytes: Buffer, mark: 'littleEndian' | 'bigEndian'): Buffer {
  return mark === 'littleEndian' ? bytes : Buffer.from(bytes.subarray(0, bytes.length & ~1)).swap16()
}

/** Offset in the text of the first U+FFFD that the bytes do not have themselves. */
function firstMalformed(bytes: Buffer, text: string): number | undefined {
  let byte = 0
  let from = 0
  for (let at = text.indexOf('\ufffd'); at >= 0; at = text.indexOf('\ufffd', from)) {
    byte += Buffer.byteLength(text.slice(from, at))
    if (bytes[byte] !== 0xef || bytes[byte + 1] !== 0xbf || bytes[byte + 2] !== 0xbd) return at
    byte += 3
    from = at + 1
  }
  return undefined
}

/** The bytes of a file or a pipe. Throws what the system says, and `EFBIG` for what is too big or has no end. */
export function readBytes(path: string): Buffer {
  const file = openSync(path, 'r')
  try {
    const first = readPiece(file)
    const second = first.length < beginning.length ? readPiece(file) : undefined
    if (second?.length === 0) return first
    const read = second ? [first, second] : [first]
    const found = fstatSync(file)
    if (!found.isFile()) return readToTheEnd(file, read)
    if (found.size > biggestFile) throw tooBig()
    return Buffer.concat([...read, readFileSync(file)])
  } finally {
    closeSync(file)
  }
}

/** Most files end in it: asking the system for their sizes first would cost as much again. */
const beginning = Buffer.allocUnsafe(1 << 16)

function readPiece(file: number): Buffer {
  return Buffer.from(beginning.subarray(0, readSync(file, beginning)))
}

function readToTheEnd(file: number, pieces: Buffer[]): Buffer {
  for (let size = 0; size <= biggestFile; ) {
    const piece = Buffer.alloc(1 << 20)
    const length = readSync(file, piece)
    if (length === 0) return Buffer.concat(pieces)
    pieces.push(piece.subarray(0, length))
    size += length
  }
  throw tooBig()
}

const tooBig = () => Object.assign(new Error('too big'), { code: 'EFBIG' })
