/**
 * Standard input as the protocol frames it. The library waits for ever behind a header without a length; here such
 * input ends the server, and the editor starts it anew.
 */
import { type Readable, Transform } from 'node:stream'

/** A header is two short lines. */
const maxHeaderLength = 4096

export function validateFraming(input: Readable): Readable {
  let header = Buffer.alloc(0)
  let remainingBodyLength = 0
  const validator = new Transform({
    transform(chunk: Buffer, _, done) {
      for (let rest = chunk; rest.length > 0; ) {
        const consumed = Math.min(remainingBodyLength, rest.length)
        remainingBodyLength -= consumed
        rest = rest.subarray(consumed)
        if (remainingBodyLength > 0 || rest.length === 0) break
        header = Buffer.concat([header, rest])
        const length = parseContentLength(header)
        if (length === 'malformed') {
          done(new Error('no message of the language server protocol'))
          return
        }
        if (length === undefined) break
        remainingBodyLength = length
        rest = header.subarray(header.indexOf('\r\n\r\n') + 4)
        header = Buffer.alloc(0)
      }
      done(null, chunk)
    },
  })
  return input.pipe(validator)
}

/** Undefined while the header is not whole. */
function parseContentLength(header: Buffer): number | 'malformed' | undefined {
  const end = header.indexOf('\r\n\r\n')
  const text = header.toString('latin1', 0, end < 0 ? Math.min(header.length, maxHeaderLength) : end)
  const lines = text.split('\r\n')
  const completeLines = end < 0 ? lines.slice(0, -1) : lines
  if (header.length > maxHeaderLength && end < 0) return 'malformed'
  if (!completeLines.every(line => /^[\w-]+:/.test(line)) || /[^\r]\n/.test(text)) return 'malformed'
  if (end < 0) return undefined
  const length = completeLines.map(line => /^Content-Length: *(\d{1,10})$/i.exec(line)?.[1]).find(Boolean)
  return length === undefined ? 'malformed' : Number(length)
}
