/** The framing of LSP messages on standard input and output. */
import { type Readable, Transform, type Writable } from 'node:stream'
import { type Message, StreamMessageWriter } from 'vscode-languageserver/node'

/**
 * Writes each message at once. The library's writer waits for the event loop and sends the header and the body
 * separately, which takes longer than computing a hover.
 */
export class FrameWriter extends StreamMessageWriter {
  private readonly output: Writable

  constructor(output: Writable) {
    super(output)
    this.output = output
  }

  override async write(message: Message): Promise<void> {
    const body = JSON.stringify(message)
    this.output.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`)
  }
}

/** A valid header is two short lines. */
const maxHeaderLength = 4096

/**
 * The LSP library waits forever after a header without a length. Here such input stops the server instead, and the
 * editor restarts it.
 */
export function validateLspFraming(input: Readable): Readable {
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
          done(new Error('The input is not a Language Server Protocol message.'))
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

/** Parses the Content-Length of a header. Returns undefined while the header is incomplete. */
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
