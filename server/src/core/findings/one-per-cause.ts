/**
 * One cause, one finding: a typo that was rolled out to forty hosts is one fault with forty places, and so is one wrong
 * host of which all the others complain. Findings of one rule are of one cause when they say the same but for the names
 * of nodes and files; where they are about pairs of nodes, when one node is in all of the pairs.
 */

import { memoize } from '../cache/memo.ts'
import type { Entity } from '../model/thing.ts'
import type { RawFinding } from './finding.ts'
import type { EntityResolver } from './thing-names.ts'

/** Findings of one cause, the first place first. */
export interface FindingGroup {
  readonly occurrences: readonly [RawFinding, ...RawFinding[]]
  /** The node that is in all of the pairs. */
  readonly sharedEntity: Entity | undefined
}

/**
 * In the order of the first places. `neverTogether` gives findings that have to stay apart different answers: in files
 * that are judged alone, or under different foretell.yaml.
 */
export function groupByCause(
  findings: readonly RawFinding[],
  resolver: EntityResolver,
  getPartition: (path: string) => string,
): readonly FindingGroup[] {
  const getScopeKey = (finding: RawFinding) =>
    [
      finding.rule,
      finding.effect,
      finding.certainty,
      findClusterName(finding, resolver),
      getPartition(finding.span.file.path),
    ]
      .map(part => part ?? '')
      .join('\n')
  const candidates = findings.map(finding => {
    const scopeKey = getScopeKey(finding)
    return getCandidateCauses(finding).map(({ signature, sharedEntity }) => ({
      key: `${scopeKey}\n${signature}`,
      oddOneOut: sharedEntity,
    }))
  })
  const counts = new Map<string, number>()
  for (const causes of candidates) for (const { key } of causes) counts.set(key, (counts.get(key) ?? 0) + 1)
  const groups = new Map<string, PendingGroup>()
  for (const [i, finding] of findings.entries()) {
    const cause = candidates[i]!.reduce((best, candidate) =>
      counts.get(candidate.key)! > counts.get(best.key)! ? candidate : best,
    )
    const group = groups.get(cause.key)
    const spanKey = getSpanKey(finding)
    if (!group)
      groups.set(cause.key, { occurrences: [finding], spanKeys: new Set([spanKey]), sharedEntity: cause.oddOneOut })
    else if (!group.spanKeys.has(spanKey)) {
      group.spanKeys.add(spanKey)
      group.occurrences.push(finding)
    }
  }
  return [...groups.values()].map(({ occurrences, sharedEntity }) =>
    occurrences.length > 1 ? { occurrences, sharedEntity } : { occurrences, sharedEntity: undefined },
  )
}

/** Nodes that are made from one line have one place. */
interface PendingGroup {
  readonly occurrences: [RawFinding, ...RawFinding[]]
  readonly spanKeys: Set<string>
  readonly sharedEntity: Entity | undefined
}

function getSpanKey({ span: { file, start, end } }: RawFinding): string {
  return `${start} ${end} ${file.path}`
}

function findClusterName({ entities, relatedEntities }: RawFinding, resolver: EntityResolver): string | undefined {
  for (const entity of [...entities, ...relatedEntities]) {
    const cluster = resolver.findCluster(entity)
    if (cluster) return cluster.name
  }
  return undefined
}

interface CandidateCause {
  /** What the finding says without the names that do not matter. */
  readonly signature: string
  readonly sharedEntity: Entity | undefined
}

/** More names than these are a list, of which no single one is the cause. */
const maxNames = 4

/** The same for a finding that moved with its file: it is about the same things in the same words. */
function getCandidateCauses(finding: RawFinding): readonly CandidateCause[] {
  const { entities, message, relatedEntities, cause } = finding
  const cached = getCauseCache(entities).get(message)
  if (cached && cached.relatedEntities === relatedEntities && cached.cause === cause) return cached.causes
  const causes = computeCandidateCauses(finding)
  getCauseCache(entities).set(message, { relatedEntities, cause, causes })
  return causes
}

interface CachedCauses {
  readonly relatedEntities: readonly Entity[]
  readonly cause: string | undefined
  readonly causes: readonly CandidateCause[]
}

const getCauseCache = memoize((_entities: readonly Entity[]) => new Map<string, CachedCauses>())

/** With one name in the words what is left is the cause; of several names each may be the one that it is about. */
function computeCandidateCauses(finding: RawFinding): readonly CandidateCause[] {
  if (finding.cause !== undefined) return [{ signature: finding.cause, sharedEntity: undefined }]
  const named = [...collectNamedEntities(finding)].filter(
    ([name]) => maskName(finding.message, name) !== finding.message,
  )
  const entityNames = new Set(finding.entities.flatMap(entity => findMessageName(entity) ?? []))
  if (named.length <= 1 || named.length > maxNames)
    return [
      {
        signature: maskNames(finding.message, [...entityNames, ...named.slice(0, 1).map(([name]) => name)]),
        sharedEntity: undefined,
      },
    ]
  return named.map(([keptName, sharedEntity]) => {
    const otherNames = named.flatMap(([name]) => (name === keptName ? [] : [name]))
    return { signature: `${keptName}\n${maskNames(finding.message, otherNames)}`, sharedEntity }
  })
}

/** Nodes, hosts and files that a finding is about or touches, by the name that its words give them. */
function collectNamedEntities({ entities, relatedEntities }: RawFinding): ReadonlyMap<string, Entity> {
  const byName = new Map<string, Entity>()
  for (const entity of [...entities, ...relatedEntities])
    for (const member of entity.kind === 'tunnel' ? entity.hosts : [entity]) {
      const name = findMessageName(member)
      if (name !== undefined && !byName.has(name)) byName.set(name, member)
    }
  return byName
}

function findMessageName(entity: Entity): string | undefined {
  if (entity.kind === 'node' || entity.kind === 'host') return entity.name
  return entity.kind === 'file' ? entity.file.path : undefined
}

/** Paths of files go with the names: each host has its own. */
function maskNames(message: string, names: readonly string[]): string {
  return names.reduce(maskName, message).replace(/[\w./-]+/g, word => {
    const slash = word.lastIndexOf('/')
    const file = slash < 1 ? null : /^[\w-]+\.[a-z]+(?!\w)/.exec(word.slice(slash + 1))
    return file ? `·${word.slice(slash + 1 + file[0].length)}` : word
  })
}

/** Without a name where it stands as a whole word. */
function maskName(message: string, name: string): string {
  if (name === '') return message
  let masked = ''
  let start = 0
  for (let index = message.indexOf(name); index >= 0; index = message.indexOf(name, index + name.length)) {
    const end = index + name.length
    if (/[\w./-]/.test(message[index - 1] ?? '') || /[\w/-]/.test(message[end] ?? '')) continue
    masked += `${message.slice(start, index)}·`
    start = end
  }
  return masked + message.slice(start)
}
