/** Searches a file on disk for a schema with one read into a shared buffer. This runs for every source file. */
import { closeSync, openSync, readSync } from 'node:fs'
import { lazy } from '../core/cache/memoize.ts'
import { maxSchemaSearchLength, mentionsCqlSchema } from '../core/syntax/file-kind.ts'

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
    // The keywords are ASCII, so the text need not be decoded as UTF-8.
    return mentionsCqlSchema(path, buffer.toString('latin1', 0, readSync(descriptor, buffer)))
  } catch {
    return false
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}
