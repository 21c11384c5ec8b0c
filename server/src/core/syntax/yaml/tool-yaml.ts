/**
 * Parses the YAML of Compose, Kubernetes, Ansible and foretell.yaml with the `yaml` package.
 *
 * The package implements YAML 1.2, whereas those tools use descendants of libyaml. This adapter accepts and rejects
 * what each tool does. As with cassandra.yaml, scalars stay text, and the reader of each tool resolves their types.
 */
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { composeBlocks } from './tool-yaml-blocks.ts'
import { composeDocuments } from './tool-yaml-composer.ts'
import { type YamlDialect, yamlDialects } from './tool-yaml-dialects.ts'
import type { ToolYamlScan } from './tool-yaml-lexer.ts'
import { selectFirstProblem, toLexerProblem } from './tool-yaml-problems.ts'
import { buildToolYamlTrees, buildTreeFromBlocks } from './tool-yaml-tree.ts'
import { findControlCharacter } from './yaml-characters.ts'
import type { YamlProblem } from './yaml-problem.ts'
import type { YamlDocumentRange } from './yaml-stream.ts'
import type { YamlNode } from './yaml-tree.ts'

export { splitYamlDocuments, type YamlDocumentRange } from './yaml-stream.ts'

export interface ToolYamlDocument {
  /** Undefined if the document is empty. If there is a problem, parts of the tree are missing or misplaced. */
  readonly root: YamlNode | undefined
  /** The first syntax error. Later errors usually follow from it. */
  readonly problem: YamlProblem | undefined
}

/** Parses a Compose file. The tree is that of its first document. */
export const parseComposeYaml = memoize((file: SourceFile) => parseToolYaml(file, yamlDialects.compose))

/** Parses an inventory, a playbook, or a file of variables or tasks. */
export const parseAnsibleYaml = memoize((file: SourceFile) => parseToolYaml(file, yamlDialects.ansible))

/** Parses one document of a manifest, kustomization or patch. `range` defaults to the whole file. */
export function parseKubernetesYaml(file: SourceFile, range?: YamlDocumentRange): ToolYamlDocument {
  return getRangeParser(file, range?.start ?? 0)(file, range?.end ?? file.text.length)
}

const getRangeParser = memoizeByKey((_file: SourceFile, start: number) =>
  memoizeByKey((file: SourceFile, end: number) =>
    parseToolYaml(file, yamlDialects.kubernetes, file.text.slice(start, end), start),
  ),
)

/** Parses `source`, which stands at `offset` in the file. Never throws. */
export function parseToolYaml(
  file: SourceFile,
  dialect: YamlDialect,
  source = file.text,
  offset = 0,
): ToolYamlDocument {
  // The package would count a byte order mark as indentation.
  if (source.startsWith('\ufeff'))
    return parseToolYaml(file, dialect, source.replace(/^\ufeff+/, ''), offset + source.search(/[^\ufeff]|$/))
  // The package does not treat a lone carriage return as a line break.
  const text = source.replace(/\r(?!\n)/g, '\n')
  const scan: ToolYamlScan = { text, dialect, problems: [], multilineValues: [] }
  const toSpan = (start: number, end: number) => createSpan(file, offset + start, offset + end)
  const controlCharacter = findControlCharacter(text)
  const blocks = controlCharacter ? undefined : composeBlocks(text)
  const root = blocks && buildTreeFromBlocks(blocks, scan, toSpan)
  if (root) return { root, problem: undefined }
  const documents = composeDocuments(scan)
  const roots = buildToolYamlTrees(documents, scan, toSpan)
  const errors = documents.flatMap(({ errors }) => errors.flatMap(error => toLexerProblem(error, scan) ?? []))
  const secondStart = dialect.allowsSeveralDocuments ? undefined : documents[1]?.range[0]
  if (secondStart !== undefined)
    scan.problems.push({ detail: { kind: 'several-documents' }, start: secondStart, end: secondStart + 3 })
  const first = controlCharacter ?? selectFirstProblem([...scan.problems, ...errors], scan)
  return { root: roots[0], problem: first && { ...first.detail, span: toSpan(first.start, first.end) } }
}
