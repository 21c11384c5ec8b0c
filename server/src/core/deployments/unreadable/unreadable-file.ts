/** Deployment files that their tool cannot parse, and the text searches that relate them to a cluster. */
import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { MergeConflict } from '../../syntax/merge-conflict.ts'
import type { YamlProblem } from '../../syntax/yaml/yaml-problem.ts'

export interface IniInventoryProblem {
  readonly kind: 'ini'
  readonly error:
    | 'encoding'
    | 'invalid-section'
    | 'unknown-section-type'
    | 'quote-not-closed'
    | 'host-variable-without-value'
    | 'group-variable-without-value'
    | 'invalid-group-name'
    | 'invalid-host'
    | 'undefined-group'
  readonly span: Span
}

export interface UnreadableDeploymentFile {
  readonly tool: 'compose' | 'kubernetes' | 'ansible'
  /** The first error in the file. */
  readonly problem: YamlProblem | MergeConflict | IniInventoryProblem
  /** The file only becomes YAML when another program renders it, so the problem is not a mistake. */
  readonly isTemplate: boolean
}

/** An unreadable file, and the other files that cannot be interpreted without it. */
export interface UnreadableFileImpact extends UnreadableDeploymentFile {
  /** The files to hide from the reader, including the unreadable one. */
  readonly withheld: readonly SourceFile[]
  /** Files that may configure the missing nodes, and must not be taken for nodes of their own. */
  readonly configurationPaths: readonly string[]
}

/** Returns the text of a file without its comment lines. */
export const getTextWithoutComments = memoize(({ text }: SourceFile) => text.replace(/^[ \t]*#.*/gm, ''))

/** Splits a text into names and paths without parsing it. */
export const listWords = (text: string): readonly string[] => text.split(/[\s"',:=[\]{}]+/)

/** Variables, paths and statements that a Cassandra server has, as opposed to an application that connects to one. */
const serverPatterns = [
  /\bCASSANDRA_(?:SEEDS|CLUSTER_NAME|ENDPOINT_SNITCH|NUM_TOKENS|RACK)\b/,
  /\bcassandra(?:\.yaml|-rackdc)|\/(?:etc|var\/lib)\/cassandra\b|\bcreate[ \t]+keyspace\b/,
  /\bCREATE[ \t]+KEYSPACE\b/,
]

export function mentionsCassandraServer(text: string): boolean {
  const imageLines = text.match(/\b(?:image|build|context|dockerfile)\b.*/gi) ?? []
  const isServerImage = (line: string) => /cassandra(?![-_]?(?:exporter|reaper|medusa|web|client|stress))/i.test(line)
  return imageLines.some(isServerImage) || serverPatterns.some(pattern => pattern.test(text))
}

export const isInTemplateFolder = ({ path, text }: SourceFile): boolean =>
  /(?:^|\/)templates\//.test(path) && /\{[{%]|<%/.test(text)

/** Checks whether a YAML problem comes from the syntax of a template language, such as Jinja, Helm or ERB. */
export function isCausedByTemplate({ kind, span: { file, start } }: YamlProblem | MergeConflict): boolean {
  if (kind === 'merge-conflict' || kind === 'over-limit') return false
  if (isInTemplateFolder(file)) return true
  if (/^[ \t]*(?:\{%|<%|\{\{-? ?(?:if|range|with|end)\b)/m.test(file.text) && kind === 'duplicate-key') return true
  const lineStart = file.text.lastIndexOf('\n', start - 1) + 1
  const previousLine = file.text.slice(file.text.lastIndexOf('\n', lineStart - 2) + 1, lineStart)
  const [line = '', nextLine = ''] = file.text.slice(lineStart).split('\n', 2)
  const isDirective = (text: string) => /^[ \t]*(?:\{[{%#]|<%|%\{)/.test(text)
  return (kind !== 'tab-as-blank' && /\{[{%]|<%/.test(line)) || [previousLine, line, nextLine].some(isDirective)
}
