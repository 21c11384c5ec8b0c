/** Reads a log from a file or a stream in pieces, so that its size does not matter. */

import { createReadStream, statSync } from 'node:fs'
import type { LogPart, LogRequest } from '../cli/host.ts'
import { detectEncoding } from '../core/source/file-encoding.ts'
import { readFileStart } from './file-text.ts'

/** Of a file above the limit, the end is read, which has the latest errors. Throws system errors. */
export async function readLogFile(path: string, request: LogRequest): Promise<LogPart> {
  const stats = statSync(path)
  const excess = stats.isFile() ? stats.size - request.maxBytes : 0
  if (excess <= 0) return readLogStream(createReadStream(path), request)

  // In UTF-16, a character starts at an even offset.
  const end = createReadStream(path, { start: excess + (excess % 2) })
  await readLogStream(end, request, createDecoder(readFileStart(path)))
  return 'end'
}

/** Of a stream above the limit, the start is read, because it may never end. */
export async function readLogStream(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  { maxBytes, onText }: LogRequest,
  givenDecoder?: Decoder,
): Promise<LogPart> {
  let decoder = givenDecoder
  let remaining = maxBytes

  for await (const chunk of chunks) {
    decoder ??= createDecoder(chunk)
    onText(decoder.decode(chunk.subarray(0, remaining), { stream: true }))
    remaining -= chunk.length
    if (remaining < 0) return 'start'
  }
  return 'all'
}

type Decoder = ReturnType<typeof createDecoder>

const createDecoder = (firstBytes: Uint8Array) => new TextDecoder(detectEncoding(firstBytes)?.charset)
