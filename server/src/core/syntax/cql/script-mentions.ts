/**
 * Text searches for what a file does with CQL scripts. They work on any format, from a Makefile to a README, so they
 * find candidates and prove nothing.
 */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'

const keyspaceCreationPattern = /create[\s_-]{0,99}keyspace|keyspace[._-]?(?:auto-?)?creat|autocreate/gi

/** Checks whether a file may run a CQL script, create a keyspace, or tell the reader to. */
export const maySetUpSchema = (text: string): boolean =>
  /cqlsh|\.cql\b/i.test(text) || text.search(keyspaceCreationPattern) >= 0

export const isDocumentation = (path: string): boolean => /^readme|\.(?:md|rst|txt)$/i.test(baseName(path))

export const hasCqlExtension = (path: string): boolean => /\.(?:cql|cqlsh|ddl)$/i.test(path)

/** Splits a text into words that may be paths. A variable becomes `*`. */
function splitIntoPaths(text: string): readonly string[] {
  const masked = text.replace(/\{\{[^{}\n]{0,200}\}\}|\$\$?(?:\{[^{}\n]{0,200}\}|\([^()\n]{0,200}\)|\w{1,99})/g, '*')
  return unique(masked.match(/(?<![\w*@+-])[\w*@+-]*[./][\w./*@+-]*/g) ?? []).map(stripTemplateSuffix)
}

/** Lists the words outside comment lines that may be paths. */
export const listPathWords = memoize(({ text }: SourceFile): readonly string[] =>
  splitIntoPaths(text.replace(/^[ \t]{0,99}(?:#|--[ \t]|\/\/).*/gm, '')),
)

const fileInputPattern = /[\s"',](?:-f|--file)|[^<]<[^<]|\b(?:source|cat)\s/i
const maxCommandLines = 20

/** Lists the names of the files that cqlsh commands read. Undefined stands for a name that the text does not show. */
export const listCqlshInputs = memoize(({ text }: SourceFile): readonly (string | undefined)[] => {
  if (!/cqlsh/i.test(text)) return []
  const lines = text.split('\n').map(line => line.trim())
  return lines.flatMap((line, start) => {
    if (!/cqlsh/i.test(line)) return []
    // Arguments continue after a backslash, and in the items of a YAML list.
    const following = lines.slice(start + 1, start + maxCommandLines)
    const end = following.findIndex((next, i) => !/[\\,]$/.test(lines[start + i]!) && !/^[-<"']/.test(next))
    const command = [line, ...following.slice(0, end < 0 ? undefined : end)].join(' ')
    if (!fileInputPattern.test(command.replace(/(?:cassandra|compose) -f/g, ''))) return []
    const names = splitIntoPaths(command).filter(word => hasCqlExtension(word) || /\.(?:sql|txt)$/.test(word))
    return names.length === 0
      ? [undefined]
      : names.map(name => (baseName(name).includes('*') ? undefined : baseName(name)))
  })
})

/** Lists the keyspaces that a file may create, in lower case. Undefined stands for a name that it does not show. */
export const listKeyspaceCreations = memoize(({ text }: SourceFile): readonly (string | undefined)[] =>
  [...text.matchAll(keyspaceCreationPattern)].map(({ 0: match, index }) => {
    const words = text
      .slice(index + match.length, index + 300)
      .toLowerCase()
      .split(/\s{1,99}/)
    const [name = '', next] = words.slice(words[1] === 'if' ? 4 : 1)
    return next === 'with' ? /^"?([a-z]\w{0,99})"?$/.exec(name)?.[1] : undefined
  }),
)
