/** Lists the edits of a file that are more than comments, formatting and order, using the outline of its format. */

import { memoize } from '../../cache/memoize.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { detectNetworkTool } from '../../syntax/network-config/detection.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseKubernetesYaml, splitYamlDocuments } from '../../syntax/yaml/tool-yaml.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { outlineCql } from './cql-outline.ts'
import { diffOutlines, type Outline, type OutlineEdit } from './outline.ts'
import {
  outlineAssignments,
  outlineInventory,
  outlineLines,
  outlineUnitFile,
  outlineWireGuard,
} from './text-outline.ts'
import { outlineYamlDocuments } from './yaml-outline.ts'

export type OutlineFormat = 'yaml' | 'cql' | 'assignments' | 'inventory' | 'wireguard' | 'unit' | 'lines'

export interface FileEdit extends OutlineEdit {
  readonly format: OutlineFormat
  readonly isFileRemoved?: boolean
}

/** Compares two revisions of a file. One of them is undefined if the file was added or removed. */
export function listFileEdits(before: ParsedFile | undefined, after: ParsedFile | undefined): readonly FileEdit[] {
  if (before === after || before?.file.text === after?.file.text || [before, after].every(isRecordOrMissing)) return []
  const formats = new Set([before, after].flatMap(parsed => (parsed ? detectFormat(parsed) : [])))
  const format = formats.size === 1 ? [...formats][0]! : 'lines'
  const [oldOutline, newOutline] = [before, after].map(parsed => parsed && outlineFile(parsed, format))
  const empty = { parts: [], isOrdered: false }
  return diffOutlines(oldOutline ?? empty, newOutline ?? empty).map(edit => ({
    ...edit,
    format,
    isFileRemoved: !after,
  }))
}

/** Nothing deploys saved output, so an edit to it has no effect. A script may quote output in its comments. */
const isRecordOrMissing = (parsed: ParsedFile | undefined) =>
  !parsed || (parsed.kind === 'saved-output' && !parsed.file.path.endsWith('.sh'))

function detectFormat(parsed: ParsedFile): OutlineFormat {
  const { kind, file } = parsed
  // `lines` is the cautious fallback, in which every edited or moved line counts. It is used whenever the structure is
  // in doubt, as in a file that is encrypted, has syntax errors or has template logic such as `{% if %}`.
  if (parsed.encryption || parsed.problems.length > 0) return 'lines'
  if (kind === 'cql') return 'cql'
  if (hasTemplateSuffix(file.path) || ('template' in parsed && parsed.template && /[{<]%/.test(file.text)))
    return 'lines'

  if (kind === 'cassandra-yaml') return 'yaml'
  if (kind === 'wireguard') return 'wireguard'
  if (kind === 'network-config') return detectNetworkTool(file) === 'netplan' ? 'yaml' : 'unit'
  if (kind === 'rackdc' || kind === 'topology' || /^\.env\b|\.env$/.test(baseName(file.path))) return 'assignments'
  if (kind !== 'unrecognised') return 'lines'

  // Any other file is recognized by its name or content. Ansible's variable files are YAML even without an extension,
  // and a header such as `[cassandra]` marks an inventory.
  if (/\.(?:ya?ml|json)$|(?:group|host)_vars\//i.test(file.path)) return parseRoots(file) ? 'yaml' : 'lines'
  return /^\[[\w:-]{1,200}\]/m.test(file.text) ? 'inventory' : 'lines'
}

/** Parses with the most tolerant dialect. Returns undefined if there is a syntax error. */
function parseRoots(file: SourceFile): readonly YamlNode[] | undefined {
  const documents = splitYamlDocuments(file.text).map(range => parseKubernetesYaml(file, range))
  return documents.some(({ problem }) => problem) ? undefined : documents.flatMap(({ root }) => root ?? [])
}

/** Outlines a YAML file. The outline is empty if the file has a syntax error. */
export const outlineYamlFile: (file: SourceFile) => Outline = memoize(file =>
  outlineYamlDocuments(parseRoots(file) ?? []),
)

function outlineFile(parsed: ParsedFile, format: OutlineFormat): Outline {
  const { file } = parsed
  const source = createSpan(file, 0, file.text.length)
  switch (format) {
    case 'cql':
      return outlineCql(parsed.kind === 'cql' ? [parsed] : [])
    case 'yaml':
      return parsed.kind === 'cassandra-yaml'
        ? outlineYamlDocuments([parsed.root].flatMap(root => root ?? []))
        : outlineYamlFile(file)
    case 'assignments':
      return outlineAssignments(source)
    case 'inventory':
      return outlineInventory(source)
    case 'wireguard':
      return outlineWireGuard(source)
    case 'unit':
      return outlineUnitFile(file)
    case 'lines':
      return { ...outlineLines(source, /\.(?:ya?ml|sls)\b/i.test(file.path)), isOrdered: parsed.kind !== 'jvm-options' }
  }
}
