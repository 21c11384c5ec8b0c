/** Finds the nodes that a fix changes, and builds each as it would be afterward. */

import { LruCache } from '../../cache/lru-cache.ts'
import { memoize, memoizeByKey, memoizeWithKey } from '../../cache/memoize.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Task } from '../../control-flow/task.ts'
import { replaceNodeFile } from '../../model/node/create-node.ts'
import { indexNodesByFile, type Node } from '../../model/node/node.ts'
import { storedValueReaders } from '../../model/node/stored-values.ts'
import { findLineAt, getLineText } from '../../source/line-index.ts'
import { mapEditToSource } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import { type ParsedSnitchProperties, parseSnitchProperties } from '../../syntax/properties/properties.ts'
import { getDerivedFileBlocks } from '../../syntax/yaml/block-cache.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import type { Snapshot } from '../snapshot.ts'

export type NodeSources = Pick<Snapshot, 'nodes' | 'templates' | 'withTextsInSteps'>

export function* listEditedNodes(edits: readonly TextEdit[], sources: NodeSources): Task<readonly BeforeAfter<Node>[]> {
  const edited = new Map<Node, Node>()
  const [parse, replace] =
    sources.nodes.length > maxCachedNodes ? [parseWithEdits, replaceNodeFile] : [parseOnce, replaceOnce]
  for (const [path, fileEdits] of groupBy(edits, ({ span }) => span.file.path)) {
    const owners = [sources.nodes, sources.templates].flatMap(nodes => indexNodesByFile(nodes)(path))
    if (owners.some(node => node.deployed && !findNodeFile(node, path) && !isHostFile(node, path)))
      return yield* renderAgain(edits, sources)
    const { file } = fileEdits[0]!.span
    const parseEdited = memoize((parsed: NodeFile) => parse(parsed, file, fileEdits))
    for (const node of owners) {
      const parsed = findNodeFile(node, path)
      if (parsed && (parsed.kind !== 'cassandra-yaml' || fileEdits.some(mayChangeIdentity)))
        edited.set(node, replace(edited.get(node) ?? node, parsed, parseEdited(parsed)))
    }
  }
  return [...edited].map(([before, after]) => ({ before, after }))
}

type NodeFile = ParsedCassandraYaml | ParsedSnitchProperties

const findNodeFile = ({ yaml, rackdc, topology }: Node, path: string): NodeFile | undefined =>
  [yaml, rackdc, topology].find(parsed => parsed?.file.path === path)

/** The JVM options and the tunnels hold nothing that a node stores. */
const isHostFile = ({ jvmOptions, environmentScript, wireguard }: Node, path: string): boolean =>
  [...jvmOptions, environmentScript, ...wireguard].some(parsed => parsed?.file.path === path)

const parseWithEdits = (before: NodeFile, file: SourceFile, edits: readonly TextEdit[]): ParsedFile =>
  parseAs(before, { ...file, text: applyEdits(file, edits) })

/** With more nodes, a second parsed file for each would take too much memory. */
const maxCachedNodes = 200
const maxCachedFixes = 4
const getEditedFiles = memoizeWithKey(
  (_before: NodeFile, _file: SourceFile) => new LruCache<string, ParsedFile>(maxCachedFixes),
  (before, file) => [before, file],
)

/** Every full pass assesses the same fixes again, often one for each node of a cluster. */
function parseOnce(before: NodeFile, file: SourceFile, edits: readonly TextEdit[]): ParsedFile {
  const cache = getEditedFiles(before, file)
  const key = JSON.stringify(edits.map(({ span, newText }) => [span.start, span.end, newText]))
  const after = cache.get(key) ?? parseWithEdits(before, file, edits)
  cache.set(key, after)
  return after
}

const replaceOnce = memoizeWithKey(replaceNodeFile, (node, before, after) => [node, before, after])

const parseAs = (parsed: NodeFile, file: SourceFile): ParsedFile =>
  parsed.kind === 'cassandra-yaml'
    ? { ...parsed, ...parseCassandraYaml(file, getDerivedFileBlocks()) }
    : parseSnitchProperties(file, parsed.kind)

const identityWords: readonly string[] = [
  ...Object.keys(storedValueReaders),
  'seed',
  'location_provider',
  'auto_bootstrap',
]

/** Parsing cassandra.yaml for every fix would be slow, and most edit a setting that cannot matter. */
export function mayChangeIdentity({ span, newText }: TextEdit): boolean {
  const { line, start, end } = findLineAt(span.file, span.start)
  if (hasIdentityWord(newText)) return true
  // A key that is appended on a new line starts a setting of its own.
  if (span.start === end && /^\n\w/.test(start === end ? `\n${newText}` : newText)) return false
  // So does a key that replaces a comment, such as `# phi_convict_threshold: 8`.
  const replacesLineStart = span.start === start && span.end > start && span.end < end
  if (replacesLineStart && isCommentLine(span.file, line) && /^\w+:/.test(newText)) return false
  return mayHoldIdentity(span.file, line) || (span.end > end && hasIdentityWord(getSpanText(span)))
}

/** Without the memo, each pass would join the text of every node's file again (`source/file-interner.ts`). */
const isCommentLine = memoizeByKey((file: SourceFile, line: number): boolean => getLineText(file, line).startsWith('#'))

const hasIdentityWord = (text: string): boolean => identityWords.some(word => text.includes(word))

/** One long line can have thousands of fixes. */
const mayHoldIdentity = memoizeByKey(
  (file: SourceFile, line: number): boolean => hasIdentityWord(getLineText(file, line)) || isBelowIdentity(file, line),
)

/** One long setting can have thousands of fixes too, and each would go through the same lines. */
const getKnownLines = memoize((_file: SourceFile) => new Map<number, boolean>())

/** An indented line belongs to the setting above it. Without such a setting, it may belong to any. */
function isBelowIdentity(file: SourceFile, line: number): boolean {
  const known = getKnownLines(file)
  let above = line
  for (; above >= 0; above--) {
    const text = getLineText(file, above)
    if (hasIdentityWord(text) && !text.trimStart().startsWith('#')) known.set(above, true)
    else if (text !== '' && !/^[\s-]/.test(text) && !text.startsWith('#')) known.set(above, false)
    if (known.has(above)) break
  }
  const result = known.get(above) ?? true
  known.set(line, result)
  return result
}

/** An edit of a declaration, such as a variable in a Compose file, shows its effect only in the rendered files. */
function* renderAgain(
  edits: readonly TextEdit[],
  { nodes, withTextsInSteps }: NodeSources,
): Task<readonly BeforeAfter<Node>[]> {
  const sourceEdits = edits.flatMap(edit => mapEditToSource(edit) ?? [])
  const texts = new Map(sourceEdits.map(({ span: { file } }) => [file.path, applyEdits(file, sourceEdits)]))
  const getKey = ({ name, yaml, span }: Node): string => `${name} ${(yaml ?? span).file.path}`
  const edited = new Map((yield* withTextsInSteps(texts)).nodes.map(node => [getKey(node), node]))
  return nodes.flatMap(before => {
    const after = edited.get(getKey(before))
    return after && after !== before ? { before, after } : []
  })
}
