/** Sets aside a jvm.options that does not mention Cassandra and lies next to the configuration of another server. */

import { memo } from '../cache/memo.ts'
import { baseName, folderOf, type SourceFile } from '../source/source-file.ts'
import { isOtherServersConfiguration } from '../syntax/jvm/recognition.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

export function withoutForeignJvmOptions(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const folders = new Set(
    files.flatMap(({ file: { path } }) => (isOtherServersConfiguration(path) ? folderOf(path) : [])),
  )
  if (folders.size === 0) return files
  const isForeign = ({ kind, file }: ParsedFile) =>
    kind === 'jvm-options' &&
    folders.has(folderOf(file.path)) &&
    baseName(file.path).startsWith('jvm.options') &&
    !/cassandra/i.test(file.text)
  return files.map(parsed => (isForeign(parsed) ? asUnrecognized(parsed.file) : parsed))
}

const asUnrecognized = memo((file: SourceFile): ParsedFile => ({ kind: 'unrecognised', file, problems: [] }))
