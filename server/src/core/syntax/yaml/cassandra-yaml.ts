/** cassandra.yaml and foretell.yaml, parsed. Both are YAML; cassandra.yaml may also be a template. */
import { memo } from '../../cache/memo.ts'
import { hasTemplateSuffix, withoutTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { spanOf } from '../../source/span.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import type { ParsedCassandraYaml, ParsedForetellYaml } from '../parsed-file.ts'
import { withCapitalWords } from './capital-words.ts'
import { type BlockCache, readByBlocks } from './known-blocks.ts'
import { depthAfter } from './template-depth.ts'
import { parseYamlDocument } from './yaml-document.ts'
import type { YamlProblem } from './yaml-problem.ts'
import { maskTemplate } from './yaml-template.ts'
import { entryOf, type YamlMapping, type YamlNode } from './yaml-tree.ts'

/** Settings whose placeholder makes the file stand for any number of nodes. */
const identifying = ['cluster_name', 'listen_address', 'listen_interface', 'broadcast_address']

/** Settings of which every whole file has one. */
const makesNode = ['cluster_name', 'seed_provider', 'data_file_directories', 'commitlog_sync', 'partitioner']

/** Without a default in any release. */
const neededByAll = ['commitlog_sync', 'partitioner']

const hasNodesName = ({ path }: SourceFile) => /^cassandra\.ya?ml$/i.test(baseName(withoutTemplateSuffix(path)))

/**
 * Reads a cassandra.yaml as SnakeYAML does, its template's placeholders as unknown values. Always answers. What is
 * `known` from other files is not read again.
 */
export function parseCassandraYaml(file: SourceFile, known?: BlockCache): ParsedCassandraYaml {
  const isPlain = !hasTemplateSuffix(file.path) && file.malformedAt === undefined
  const plain = known && isPlain ? readByBlocks(file, known) : undefined
  return plain ? plainYaml(file, plain) : parseWhole(file)
}

/** Of a file with nothing but settings and comments. */
function plainYaml(file: SourceFile, root: YamlMapping): ParsedCassandraYaml {
  const isFragment = isPart(file, root)
  return {
    kind: 'cassandra-yaml',
    file,
    root,
    template: false,
    keysMayBeElsewhere: isFragment,
    isFragment,
    problems: [],
  }
}

function isPart(file: SourceFile, root: YamlMapping | undefined): boolean {
  return root !== undefined && !hasNodesName(file) && !makesNode.some(key => entryOf(root, key))
}

function parseWhole(file: SourceFile): ParsedCassandraYaml {
  const conflict = findMergeConflict(file)
  const masked = maskTemplate(file)
  const { root, problems } = parseYamlDocument(file, masked)
  const whole = root?.kind === 'mapping' ? withCapitalWords(root, file) : undefined
  const mapping = whole && withoutSops(whole)
  const template = masked.steered || identifying.some(key => isTemplates(entryOf(mapping, key)?.value))
  const isSuspect = masked.text !== file.text || masked.steered
  const counted = isSuspect ? problems.filter(problem => !onTemplateLine(problem, masked.holdsPlaceholder)) : problems
  const shape = wrongTop(file, root, problems)
  const isFragment = isPart(file, mapping)
  // Filled in, it would still be refused for what every start needs: the rest stands somewhere else.
  const isExcerpt = template && neededByAll.some(key => !entryOf(mapping, key))
  return {
    kind: 'cassandra-yaml',
    file,
    root: mapping,
    template,
    keysMayBeElsewhere:
      isFragment ||
      isExcerpt ||
      mapping !== whole ||
      masked.keysMayBeElsewhere ||
      counted.length < problems.length ||
      (template && !mapping) ||
      hasUnknownKey(mapping),
    isFragment,
    problems: conflict ? [conflict] : [...malformedByte(file), ...counted, ...shape],
  }
}

function malformedByte(file: SourceFile): readonly YamlProblem[] {
  const at = file.malformedAt
  return at === undefined ? [] : [{ kind: 'byte-not-utf8', span: spanOf(file, at, at + 1) }]
}

/** foretell.yaml as a tree; what its keys mean is read by the model. */
export const parseForetellYaml = memo((file: SourceFile): ParsedForetellYaml => {
  const { root, problems } = parseYamlDocument(file)
  const conflict = findMergeConflict(file)
  return {
    kind: 'foretell-yaml',
    file,
    root: root?.kind === 'mapping' ? root : undefined,
    problems: conflict ? [conflict] : [...problems, ...wrongTop(file, root, problems)],
  }
})

/** A placeholder that stands for many values; what is encrypted is one. */
function isTemplates(node: YamlNode | undefined): boolean {
  return node?.kind === 'scalar' && node.placeholder && !node.text.startsWith('ENC[')
}

/**
 * SOPS writes a block of its own, and takes it out again when it decrypts the file. What holds one is often merged with
 * a file that anybody may read, so that an absent key may stand there.
 */
function withoutSops(root: YamlMapping): YamlMapping {
  const value = entryOf(root, 'sops')?.value
  if (value?.kind !== 'mapping' || !entryOf(value, 'mac')) return root
  return { ...root, entries: root.entries.filter(entry => entry.key.text !== 'sops') }
}
function hasUnknownKey(mapping: YamlMapping | undefined): boolean {
  return mapping?.entries.some(entry => entry.key.placeholder) ?? false
}

/** The line of the problem, or the one before it, holds a placeholder or a control structure. */
function onTemplateLine(problem: YamlProblem, holdsPlaceholder: (start: number, end: number) => boolean): boolean {
  const { text } = problem.span.file
  const lineStart = text.lastIndexOf('\n', problem.span.start - 1) + 1
  const before = text.lastIndexOf('\n', lineStart - 2) + 1
  const end = text.indexOf('\n', problem.span.end)
  const stop = end < 0 ? text.length : end
  return (
    holdsPlaceholder(before, stop) ||
    depthAfter(text.slice(before, stop), 0) > 0 ||
    /\{%|<%|\{\{|^[ \t]*%/m.test(text.slice(before, stop))
  )
}

function wrongTop(file: SourceFile, root: YamlNode | undefined, problems: readonly YamlProblem[]): YamlProblem[] {
  if (!root || root.kind === 'mapping' || problems.length > 0) return []
  if (
    root.kind === 'scalar' &&
    (root.placeholder || (root.style === 'plain' && /^(?:~|null|Null|NULL|)$/.test(root.text)))
  )
    return []
  const { start } = root.span
  const lineEnd = file.text.indexOf('\n', start)
  return [
    {
      kind: 'not-a-mapping',
      span: { file, start, end: lineEnd < 0 ? file.text.length : Math.max(start, lineEnd) },
    },
  ]
}
