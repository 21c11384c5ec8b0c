/** What the files of a workspace say about how Spring Data maps classes to tables. */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { removeCommentLines } from '../../syntax/comments/comment-lines.ts'

export interface EntityMapping {
  readonly entityFiles: readonly SourceFile[]
  /** The application has its own naming strategy, so a name in Java says nothing about the one in Cassandra. */
  readonly hasOwnNaming: boolean
  /** It names some strategy, which may add underscores. The default only lowercases a name. */
  readonly hasNamingStrategy: boolean
  /** It creates tables and indexes from its entities, so the scripts may not describe them. */
  readonly createsTables: boolean
}

/** The built-in strategies change only case and underscores. */
const ownNamingPattern =
  /(?:setNamingStrategy\(|namingStrategy = )(?!(?:NamingStrategy\.)?(?:SNAKE_CASE|INSTANCE|CASE_SENSITIVE)[)\r\n]|(?:new )?SnakeCaseNamingStrategy\(\)\))|(?:implements|new|:) NamingStrategy\b/
const schemaActionPattern =
  /schema[-_]?action["']?(?:\.|[ \t]{0,9}[:=]|\s{1,99}value:)[ \t"']{0,9}(?:create|recreate|valueOf|\$)|SchemaCreator|\.createTable\((?:true|false)/i

const readSigns = memoize(({ text }: SourceFile) => {
  const active =
    /NamingStrategy|schema[-_]?(?:action|creator)|\.createTable\(/i.test(text) && /cassandra/i.test(text)
      ? removeCommentLines(text)
      : ''
  return {
    hasEntities: text.includes('springframework.data.cassandra') && /@(?:Table|PrimaryKeyClass)\b/.test(text),
    hasOwnNaming: ownNamingPattern.test(active),
    hasNamingStrategy: active.toLowerCase().includes('namingstrategy'),
    createsTables: schemaActionPattern.test(active),
  }
})

export function readEntityMapping(files: readonly SourceFile[]): EntityMapping {
  const entityFiles = files.filter(file => /\.(?:java|kt|scala)$/.test(file.path) && readSigns(file).hasEntities)
  const signs = entityFiles.length > 0 ? files.map(readSigns) : []
  return {
    entityFiles,
    hasOwnNaming: signs.some(sign => sign.hasOwnNaming),
    hasNamingStrategy: signs.some(sign => sign.hasNamingStrategy),
    createsTables: signs.some(sign => sign.createsTables),
  }
}
