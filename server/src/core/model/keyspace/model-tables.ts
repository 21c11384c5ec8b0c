/** The tables that cqlengine may change. A model changes nothing, until `sync_table` adds its columns to its table. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { removeCommentLines } from '../../syntax/comments/comment-lines.ts'

export const usesModels = ({ path, text }: SourceFile): boolean =>
  path.endsWith('.py') && /cqlengine|\bsync_table\(|DjangoCassandraModel/.test(text)

const toTableName = (className: string): string => className.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase()

const readModels = memoize((file: SourceFile) => {
  const text = removeCommentLines(file.text)
  const models = text
    .split(/\bclass /)
    .slice(1)
    .map(body => {
      const name = /^\w{0,99}/.exec(body)![0]
      return { name, table: /__table_name__ ?= ?["'](\w{1,99})/.exec(body)?.[1]?.toLowerCase() ?? toTableName(name) }
    })
  const calls = Array.from(text.matchAll(/\bsync_table\(([\w.]{0,99})/g), ([, model]) => model!.split('.').at(-1)!)
  // Django has a command that synchronizes every model.
  return { models, synchronized: text.includes('DjangoCassandraModel') ? models.map(({ name }) => name) : calls }
})

export function listSynchronizedTables(files: readonly SourceFile[]): readonly string[] {
  const read = files.filter(usesModels).map(readModels)
  const models = read.flatMap(({ models }) => models)
  // A variable, as in `for model in models: sync_table(model)`, may be any of them.
  return read
    .flatMap(({ synchronized }) => synchronized)
    .flatMap(name => {
      const meant = models.filter(model => model.name === name || !/^[A-Z]/.test(name))
      return meant.length > 0 ? meant.map(({ table }) => table) : toTableName(name)
    })
}
