/** Ignores a jvm.options that does not mention Cassandra and is next to the configuration of another server. */

import { memoize } from '../../cache/memoize.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { isOtherJvmServerConfig } from '../../syntax/jvm/detection.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'

export function ignoreForeignJvmOptions(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const folders = new Set(files.flatMap(({ file: { path } }) => (isOtherJvmServerConfig(path) ? dirName(path) : [])))
  if (folders.size === 0) return files
  const isForeign = ({ kind, file }: ParsedFile) =>
    kind === 'jvm-options' &&
    folders.has(dirName(file.path)) &&
    baseName(file.path).startsWith('jvm.options') &&
    !/cassandra/i.test(file.text)
  return files.map(parsed => (isForeign(parsed) ? toUnrecognized(parsed.file) : parsed))
}

export const toUnrecognized = memoize((file: SourceFile): ParsedFile => ({ kind: 'unrecognised', file, problems: [] }))
