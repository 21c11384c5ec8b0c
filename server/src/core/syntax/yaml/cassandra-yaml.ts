/** Parser for cassandra.yaml, which may also be a template. */

import { hasTemplateSuffix, stripTemplateSuffix } from '../../source/placeholder.ts'
import { isWholeFile } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { hasUnresolvedBranches } from '../../source/unresolved-branches.ts'
import { blankLeftoverMarkers } from '../leftover-markers.ts'
import { blankConflicts, findMergeConflict } from '../merge-conflict.ts'
import type { ParsedCassandraYaml } from '../parsed-file.ts'
import { maskTemplateTags } from '../template-tags.ts'
import { parseYamlWithBlockCache, type YamlBlockCache } from './block-cache.ts'
import { markUppercasePlaceholders } from './uppercase-placeholders.ts'
import { parseYamlDocument } from './yaml-document.ts'
import type { YamlProblem } from './yaml-problem.ts'
import { maskYamlTemplate } from './yaml-template.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from './yaml-tree.ts'

/** A placeholder in one of these settings makes the file a template for any number of nodes. */
const identifyingSettings = ['cluster_name', 'listen_address', 'listen_interface', 'broadcast_address']

/** Every complete file has at least one of these settings. */
const nodeDefiningSettings = ['cluster_name', 'seed_provider', 'data_file_directories', 'commitlog_sync', 'partitioner']

/** The settings that have no default in any version. */
const settingsWithoutDefault = ['commitlog_sync', 'partitioner']

export const hasStandardName = ({ path }: SourceFile): boolean =>
  /^cassandra\.ya?ml$/i.test(baseName(stripTemplateSuffix(path)))

/**
 * Parses a cassandra.yaml like SnakeYAML, treating template placeholders as unknown values. Never fails. Blocks that
 * `blockCache` holds from other files are not parsed again.
 */
export function parseCassandraYaml(file: SourceFile, blockCache?: YamlBlockCache): ParsedCassandraYaml {
  const isCacheable =
    !hasTemplateSuffix(file.path) && file.invalidUtf8Offset === undefined && !hasUnresolvedBranches(file)
  const cachedRoot = blockCache && isCacheable ? parseYamlWithBlockCache(file, blockCache) : undefined
  return cachedRoot && !hasTemplatedIdentity(cachedRoot) ? createPlainResult(file, cachedRoot) : parseUncached(file)
}

const hasTemplatedIdentity = (root: YamlMapping | undefined): boolean =>
  identifyingSettings.some(key => isTemplateValue(findYamlEntry(root, key)?.value))

/** Creates the result for a file that has only settings and comments. */
function createPlainResult(file: SourceFile, root: YamlMapping): ParsedCassandraYaml {
  const isFragment = isFragmentFile(file, root)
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

function isFragmentFile(file: SourceFile, root: YamlMapping | undefined): boolean {
  return root !== undefined && !hasStandardName(file) && !nodeDefiningSettings.some(key => findYamlEntry(root, key))
}

function parseUncached(file: SourceFile): ParsedCassandraYaml {
  const conflict = findMergeConflict(file)
  const masked = maskYamlTemplate(file)
  const { root, problems } = parseYamlDocument(file, {
    ...masked,
    text: conflict ? blankConflicts(masked.text) : blankLeftoverMarkers(file, 'yaml', masked.text),
  })

  const marked = root?.kind === 'mapping' ? markUppercasePlaceholders(root, file) : undefined
  const mapping = marked && removeSopsMetadata(marked)
  const template = masked.isTemplate || hasTemplatedIdentity(mapping)

  // A syntax error on a line with a placeholder may be gone once the template is rendered, so it is not reported. The
  // line may then hold any key.
  const hasTemplateSyntax = masked.text !== file.text || masked.isTemplate
  const reportedProblems = hasTemplateSyntax
    ? problems.filter(problem => !isOnTemplateLine(problem, masked.overlapsPlaceholder))
    : problems

  const rootProblems = checkRootIsMapping(file, root, problems)
  const isFragment = isFragmentFile(file, mapping)
  // Even when rendered, the template would lack required settings, so the rest of the configuration must be elsewhere.
  const isPartial = template && !isWholeFile(file) && settingsWithoutDefault.some(key => !findYamlEntry(mapping, key))

  return {
    kind: 'cassandra-yaml',
    file,
    root: mapping,
    template,
    keysMayBeElsewhere:
      isFragment ||
      isPartial ||
      mapping !== marked ||
      masked.keysMayBeElsewhere ||
      reportedProblems.length < problems.length ||
      (template && !mapping) ||
      hasPlaceholderKey(mapping),
    isFragment,
    problems: conflict ? [conflict] : [...checkEncoding(file), ...reportedProblems, ...rootProblems],
  }
}

function checkEncoding(file: SourceFile): readonly YamlProblem[] {
  const offset = file.invalidUtf8Offset
  return offset === undefined ? [] : [{ kind: 'byte-not-utf8', span: createSpan(file, offset, offset + 1) }]
}

/** Returns whether a node is a placeholder that stands for many values. An encrypted scalar stands for only one. */
function isTemplateValue(node: YamlNode | undefined): boolean {
  return node?.kind === 'scalar' && node.placeholder && !node.text.startsWith('ENC[')
}

/**
 * Removes the metadata that SOPS adds to an encrypted file and removes on decryption. Such a file is often merged with
 * an unencrypted one, so a missing key may be set there.
 */
function removeSopsMetadata(root: YamlMapping): YamlMapping {
  const value = findYamlEntry(root, 'sops')?.value
  if (value?.kind !== 'mapping' || !findYamlEntry(value, 'mac')) return root
  return { ...root, entries: root.entries.filter(entry => entry.key.text !== 'sops') }
}
function hasPlaceholderKey(mapping: YamlMapping | undefined): boolean {
  return mapping?.entries.some(entry => entry.key.placeholder) ?? false
}

/** Returns whether the line of a problem, or the previous line, contains a placeholder or control structure. */
function isOnTemplateLine(problem: YamlProblem, overlapsPlaceholder: (start: number, end: number) => boolean): boolean {
  const { text } = problem.span.file
  const lineStart = text.lastIndexOf('\n', problem.span.start - 1) + 1
  const previousStart = text.lastIndexOf('\n', lineStart - 2) + 1
  const end = text.indexOf('\n', problem.span.end)
  const lineEnd = end < 0 ? text.length : end
  return (
    overlapsPlaceholder(previousStart, lineEnd) ||
    maskTemplateTags(problem.span.file)
      .listTags(previousStart, lineEnd)
      .some(({ kind }) => kind !== 'comment')
  )
}

export function checkRootIsMapping(
  file: SourceFile,
  root: YamlNode | undefined,
  problems: readonly YamlProblem[],
): YamlProblem[] {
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
