/** Searches a file on disk for a schema with one read into a shared buffer. This runs for every source file. */
import { closeSync, openSync, readSync } from 'node:fs'
import { lazy } from '../core/cache/memoize.ts'
import { detectEncoding } from '../core/source/file-encoding.ts'
import { maxSchemaSearchLength, mentionsCqlSchema } from '../core/syntax/file-kind.ts'
import { decodeFileText } from './file-text.ts'

const getBuffer = lazy(() => Buffer.allocUnsafe(maxSchemaSearchLength))

/**
 * Checks whether a file mentions a schema. Returns false for an unreadable file, because nothing suggests that it is
 * related to Cassandra.
 */
export function fileMentionsCqlSchema(path: string): boolean {
  let descriptor: number | undefined
  try {
    descriptor = openSync(path, 'r')
    const buffer = getBuffer()
    const bytes = buffer.subarray(0, readSync(descriptor, buffer))
    // The keywords are ASCII, so plain UTF-8 need not be decoded.
    return mentionsCqlSchema(path, detectEncoding(bytes) ? decodeFileText(bytes).text : bytes.toString('latin1'))
  } catch {
    return false
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}
