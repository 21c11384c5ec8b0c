/**
 * Input that a Compose or Kubernetes reader does not interpret. Each reader has tables of the keys that it knows, and
 * treats every other key as one that may change a node.
 */
import { type Aspect, allAspects, mergeNotAnalyzed, type NotAnalyzed, notAnalyzedAt } from '../source/not-analyzed.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import type { YamlNode } from '../syntax/yaml/yaml-tree.ts'
import type { Deployment } from './deployment.ts'

/** Unlike `NotAnalyzed`, it holds a span, so it stays valid in a cached result when an edit moves its line. */
export interface SkippedInput {
  readonly span: Span
  readonly reason: string
  /** What the input can change. Undefined if that is the same as for all input of its reader. */
  readonly affects?: readonly Aspect[] | undefined
  readonly kind?: NotAnalyzed['kind']
  readonly otherDatabase?: string
  readonly keyspaces?: NotAnalyzed['keyspaces']
  /** The client may send transactions, so only a workload with a serial level stands for it. */
  readonly hasTransactions?: true
  /** The number of nodes is unknown. A partial cluster would get findings for the nodes that it lacks. */
  readonly hidesNodes?: boolean
  /** Set if Ansible is certain to read this variable, and no file defines it for the host. */
  readonly undefinedVariable?: { readonly name: string; readonly host: string } | undefined
}

/** Lists input that leaves the number of nodes unknown. `problem` is a sentence without its period. */
export function skipNodes(span: Span, problem: string): SkippedInput {
  return { span, reason: `${problem}, so the nodes of this cluster are not checked.`, hidesNodes: true }
}

export function skipOtherDatabase(span: Span, product: string): SkippedInput {
  return { span, reason: `It declares ${product}, which Foretell does not support.`, otherDatabase: product }
}

/** Lists the settings that no file sets, so that the rules which skip them do not add up to an all-clear. */
export function skipUnknownDefaults(span: Span, owner: string): SkippedInput {
  const reason = `The default settings of ${owner} are unknown, so only the settings in these files were checked.`
  return { span, reason, affects: ['settings'] }
}

export const hasHiddenNodes = (skipped: readonly SkippedInput[]): boolean =>
  skipped.some(({ hidesNodes }) => hidesNodes)

/** Creates one entry for each reason in each file, because replicas and similar services share their reasons. */
export function listNotAnalyzed(
  skipped: readonly SkippedInput[],
  readerAspects: readonly Aspect[],
): NonNullable<Deployment['notAnalyzed']> {
  return mergeNotAnalyzed(
    skipped.map(({ span, reason, affects = readerAspects, kind, otherDatabase, keyspaces }) => ({
      ...notAnalyzedAt(span, reason, affects),
      ...(kind && { kind }),
      ...(keyspaces && { keyspaces }),
      ...(otherDatabase && { otherDatabase }),
    })),
    ({ file, reason }) => `${file} ${reason}`,
  )
}

/** Creates a deployment that only lists what was skipped. Returns none if nothing was. */
export function createSkippedDeployments(
  kind: Deployment['kind'],
  skipped: readonly SkippedInput[],
): readonly Deployment[] {
  const notAnalyzed = listNotAnalyzed(skipped, allAspects)
  const [first] = notAnalyzed
  if (!first) return []
  return [{ kind, scope: first.file, nodes: [], nonNodes: [], schemas: [], usedPaths: new Set(), notAnalyzed }]
}

/** Returns a file unless the host could not read it. */
export const keepReadable = (file: SourceFile | undefined): SourceFile | undefined =>
  file?.readError === undefined ? file : undefined

export interface KeyTable {
  readonly modeled: ReadonlySet<string>
  /** Keys that cannot affect a node's configuration, identity, count or addresses. */
  readonly inert: ReadonlySet<string>
  readonly inertPattern?: RegExp
}

/** Defines a table from lists of keys that are separated by whitespace. */
export function defineKeyTable(keys: { modeled: string; inert: string; inertPattern?: RegExp }): KeyTable {
  return { ...keys, modeled: new Set(keys.modeled.split(/\s+/)), inert: new Set(keys.inert.split(/\s+/)) }
}

export const isInertKey = ({ inert, inertPattern }: KeyTable, key: string): boolean =>
  inert.has(key) || (inertPattern?.test(key) ?? false)

/** Lists the keys of a mapping that are not in a table. `owner` names the mapping, such as "service `db`". */
export function skipUnknownKeys(node: YamlNode | undefined, table: KeyTable, owner: string): readonly SkippedInput[] {
  return (node?.kind === 'mapping' ? node.entries : [])
    .filter(({ key }) => !table.modeled.has(key.text) && !isInertKey(table, key.text))
    .map(({ key }) => ({
      span: key.span,
      reason: `Foretell does not interpret the key \`${key.text}\` of ${owner}. It may change the nodes' configuration.`,
    }))
}
