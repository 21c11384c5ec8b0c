/**
 * The hover and code lenses of a keyspace: the replicas that each consistency level needs in this cluster, the failures
 * it tolerates, and which reads see which writes.
 */

import type { Verdict } from '../analysis/failure/outcome.ts'
import { type ConsistencyLevel, readSeesWrite } from '../analysis/requests/consistency-level.ts'
import { commonLevels, levelOrder } from '../analysis/requests/level-order.ts'
import { totalFactor } from '../analysis/ring/cluster-shape.ts'
import { markdownWords } from '../format/names-as-data.ts'
import { sayTold } from '../format/told-number.ts'
import { count, list } from '../format/words.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { levelsInUse } from '../model/keyspace/workload.ts'
import { type KeyspaceSurvival, keyspaceSurvival, type LevelSurvival } from '../simulation/keyspace-survival.ts'
import { worstHourOfHints } from '../simulation/time/hint-forecast.ts'
import { keyspaceFloors, sayFloor, worstFloor } from '../simulation/time/keyspace-floors.ts'
import { markdownTable } from './document.ts'
import { listAlternatives } from './table-selection.ts'

/** Markdown. */
export function keyspaceMarkdown(keyspace: Keyspace): string {
  const result = keyspaceSurvival(keyspace)
  const where = keyspace.cluster ? ` in cluster **${markdownWords(keyspace.cluster.name)}**` : ''
  const title = `Keyspace **${markdownWords(keyspace.name)}**${where}`
  if (!result.ok) return `${title}\n\nIts failure tolerance is unknown, because ${markdownWords(result.error)}.`
  const survival = result.value
  return [
    title,
    replicationLine(survival),
    levelTable(survival, keyspace),
    floorTable(keyspace),
    overlapLines(survival),
    survival.unknown.length ? `*Some results are unknown, because ${markdownWords(list(survival.unknown))}.*` : '',
    keyspace.durableWrites.kind === 'known' && !keyspace.durableWrites.value
      ? '**durable_writes is false**, so a node that crashes loses the writes it has not flushed.'
      : '',
  ]
    .filter(Boolean)
    .join('\n\n')
}

function replicationLine({ replication, datacenters, joining }: KeyspaceSurvival): string {
  if (replication.kind === 'simple')
    return `SimpleStrategy, RF ${totalFactor(replication)}. Replica placement ignores racks and datacenters.`
  const parts = datacenters.map(({ name, factor, nodes, racks }) => {
    const replicas = factor === 0 ? 'no replicas' : `RF ${factor}`
    const place =
      nodes === undefined
        ? ''
        : ` on ${count(nodes, 'node')}${racks === undefined ? '' : ` in ${count(racks, 'rack')}`}`
    const state = joining.has(name) && factor > 0 ? ' (joining, empty until `nodetool rebuild` has finished)' : ''
    return `**${markdownWords(name)}** ${replicas}${place}${state}`
  })
  return parts.join(' · ')
}

/** Clients of a joining datacenter are still to come. */
function usedLevels({ levels, joining }: KeyspaceSurvival): readonly LevelSurvival[] {
  return levels.filter(({ clientDatacenter }) => clientDatacenter === null || !joining.has(clientDatacenter))
}

/** The common consistency levels, and those that the keyspace's declared workloads use. */
function levelTable(survival: KeyspaceSurvival, keyspace: Keyspace): string {
  const inUse = new Set(levelsInUse(keyspace))
  const common = commonLevels(survival.datacenters.length)
  const levels = usedLevels(survival)
    .filter(({ level }) => inUse.has(level) || common.includes(level))
    .sort((a, b) => levelOrder.indexOf(a.level) - levelOrder.indexOf(b.level))
  const withDatacenters = levels.some(row => row.datacenter !== undefined)
  // Only where the loss of one does harm.
  const withTunnels = levels.some(row => row.tunnel === 'fails' && row.node !== 'fails')
  const withGateways = levels.some(row => row.gateway === 'fails')
  const clients = new Set(levels.map(row => row.clientDatacenter).filter(name => name !== null))
  const everyClient = (names: readonly string[]) => names.length === clients.size
  const head = [
    'Consistency level',
    'Replicas needed',
    'Spare replicas',
    'Node down',
    'Rack down',
    ...(withDatacenters ? ['Remote DC down'] : []),
    ...(withTunnels ? ['Tunnel down'] : []),
    ...(withGateways ? ['Gateway down'] : []),
  ]
  const rows = merged(levels).map(row => [
    (inUse.has(row.level) ? `**${row.level}**` : row.level) +
      (row.clients.length && !everyClient(row.clients) ? ` from ${row.clients.map(markdownWords).join(', ')}` : ''),
    row.required
      .map(
        ({ needed, of, datacenter }) =>
          `${needed} of ${of}${datacenter === null ? '' : ` in ${markdownWords(datacenter)}`}`,
      )
      .join(', ') + (row.clients.length > 1 ? ' in local DC' : ''),
    row.tolerated < 0 ? '**too few replicas**' : String(row.tolerated),
    sign(row.node),
    sign(row.rack),
    ...(withDatacenters ? [sign(row.datacenter)] : []),
    ...(withTunnels ? [sign(row.tunnel)] : []),
    ...(withGateways ? [sign(row.gateway)] : []),
  ])
  const legend = inUse.size > 0 ? '\n\nLevels in bold are used by your clients (foretell.yaml).' : ''
  return markdownTable(head, rows) + legend
}

/** How long requests wait at least; nothing where foretell.yaml declares no round trip. */
function floorTable(keyspace: Keyspace): string {
  const rows = keyspaceFloors(keyspace)
  const clients = rows[0]?.floors.map(({ client }) => client) ?? []
  if (clients.length === 0) return ''
  const head = ['Cross-datacenter latency', ...clients.map(name => `from ${markdownWords(name)}`)]
  const cells = rows.map(({ what, floors }) => [what, ...floors.map(({ floor }) => markdownWords(sayFloor(floor)))])
  return `${markdownTable(head, cells)}\n\n*Counts only the round-trip times in foretell.yaml.*`
}

/** Local levels with the same numbers in several datacenters stand in one row. */
function merged(
  levels: readonly LevelSurvival[],
): readonly (LevelSurvival & { readonly clients: readonly string[] })[] {
  const rows: (LevelSurvival & { clients: string[] })[] = []
  const same = (a: LevelSurvival, b: LevelSurvival) =>
    a.level === b.level &&
    a.node === b.node &&
    a.rack === b.rack &&
    a.datacenter === b.datacenter &&
    a.tunnel === b.tunnel &&
    a.gateway === b.gateway &&
    a.tolerated === b.tolerated &&
    a.required[0]?.needed === b.required[0]?.needed &&
    a.required[0]?.of === b.required[0]?.of
  for (const level of levels) {
    const row =
      level.clientDatacenter === null
        ? undefined
        : rows.find(candidate => candidate.clients.length > 0 && same(candidate, level))
    if (row) row.clients.push(level.clientDatacenter!)
    else rows.push({ ...level, clients: level.clientDatacenter === null ? [] : [level.clientDatacenter] })
  }
  return rows.map(row =>
    row.clients.length > 1 ? { ...row, required: row.required.map(clause => ({ ...clause, datacenter: null })) } : row,
  )
}

/** What one level waits for, and how many replicas may be down; from each datacenter where that differs. */
export function levelLines(keyspace: Keyspace, level: ConsistencyLevel): readonly string[] {
  const result = keyspaceSurvival(keyspace)
  if (!result.ok) return []
  const survival = result.value
  return merged(usedLevels(survival).filter(row => row.level === level)).map(({ required, tolerated, clients }) => {
    const waits = required.map(
      ({ needed, of, datacenter }) =>
        `${needed} of ${of}${datacenter === null ? '' : ` in ${markdownWords(datacenter)}`}`,
    )
    const from = clients.length > 0 ? ` for clients in ${clients.map(markdownWords).join(', ')}` : ''
    return `needs ${waits.join(' and ')}${from} (${tolerated < 0 ? '**too few replicas**' : `${tolerated} spare`})`
  })
}

const signs: { readonly [V in Verdict]: string } = {
  survives: '✓ ok',
  fails: '✗ **fails**',
  partial: '◐ **partly fails**',
  unknown: '? unknown',
}

function sign(verdict: Verdict | undefined): string {
  return verdict === undefined ? '–' : signs[verdict]
}

/** Which reads must see which acknowledged writes: the pairs that people use. */
function overlapLines({ replication, datacenters }: KeyspaceSurvival): string {
  const clients = datacenters
    .filter(place => replication.kind === 'simple' || place.factor > 0)
    .map(place => place.name)
  const [first] = clients
  if (first === undefined) return ''
  const second = clients[1]
  const sees = (read: ConsistencyLevel, write: ConsistencyLevel, from = first, to = first) =>
    readSeesWrite(replication, { level: read, datacenter: from }, { level: write, datacenter: to })
  const line = (text: string, holds: boolean) => `- ${holds ? '✓' : '✗'} ${text}`
  const word = (holds: boolean) => (holds ? 'sees it' : 'may miss it')
  const local = sees('LOCAL_QUORUM', 'LOCAL_QUORUM')
  const one = sees('LOCAL_ONE', 'LOCAL_QUORUM')
  const lines = [
    line(`After a LOCAL_QUORUM write, a LOCAL_QUORUM read in the same datacenter ${word(local)}`, local),
    line(`After a LOCAL_QUORUM write, a LOCAL_ONE read in the same datacenter ${word(one)}`, one),
  ]
  if (second !== undefined) {
    const across = sees('LOCAL_QUORUM', 'LOCAL_QUORUM', second, first)
    const each = sees('LOCAL_QUORUM', 'EACH_QUORUM', second, first)
    const quorum = sees('QUORUM', 'QUORUM', second, first)
    lines.push(line(`After a LOCAL_QUORUM write, a LOCAL_QUORUM read in another datacenter ${word(across)}`, across))
    lines.push(line(`After an EACH_QUORUM write, a LOCAL_QUORUM read in any datacenter ${word(each)}`, each))
    lines.push(line(`After a QUORUM write, a QUORUM read in any datacenter ${word(quorum)}`, quorum))
  }
  return `**Read-after-write consistency** (R + W > RF)\n\n${lines.join('\n')}`
}

/**
 * One line for a code lens, about the weakest consistency level in use. Without a declared workload that is
 * LOCAL_QUORUM, or QUORUM if no datacenter is known.
 */
export function survivalInOneLine(keyspace: Keyspace): string | undefined {
  const result = keyspaceSurvival(keyspace)
  if (!result.ok) return undefined
  const survival = result.value
  const levels = usedLevels(survival).filter(({ required }) => required.some(({ of }) => of > 0))
  const inUse = levels.filter(({ level }) => levelsInUse(keyspace).includes(level))
  const level =
    inUse.toSorted((a, b) => a.tolerated - b.tolerated)[0]?.level ??
    (levels.some(row => row.level === 'LOCAL_QUORUM') ? 'LOCAL_QUORUM' : 'QUORUM')
  const rows = levels.filter(row => row.level === level)
  if (rows.length === 0) return undefined
  const never = rows.find(row => row.tolerated < 0)
  if (never)
    return `${level} fails${never.clientDatacenter ? ` in ${never.clientDatacenter}` : ''} even with all nodes up`
  if (rows.some(row => row.node === 'fails')) return `${level} fails with one node down`
  if (rows.some(row => row.node === 'partial')) return `${level} can fail with one node down`
  const names = { node: 'node', rack: 'rack', datacenter: 'remote datacenter', gateway: 'gateway', tunnel: 'tunnel' }
  const tolerated = (['node', 'rack', 'datacenter'] as const).filter(unit =>
    rows.every(row => row[unit] === 'survives'),
  )
  if (tolerated.length === 0) return undefined
  // With a single rack per datacenter, its failure is that of the datacenter.
  const hasRacks = survival.datacenters.every(({ factor, racks = 0 }) => factor === 0 || racks > 1)
  const fatal = (['gateway', 'tunnel', 'rack'] as const).find(
    unit => (unit !== 'rack' || hasRacks) && rows.some(row => row[unit] === 'fails'),
  )
  const tolerates = `tolerates one ${listAlternatives(tolerated.map(unit => names[unit]))} down`
  return `${level} ${fatal ? `fails with one ${names[fatal]} down, but ` : ''}${tolerates}`
}

/** One line for a lens: the longest way, and what an hour without a datacenter costs; undefined where nothing says. */
export function timesInOneLine(keyspace: Keyspace): string | undefined {
  const floor = worstFloor(keyspace)
  const hints = keyspace.cluster && worstHourOfHints(keyspace.cluster)
  const writes = keyspace.cluster?.declared.workloads.some(
    ({ keyspace: name, writesPerSecond }) => name === keyspace.name && writesPerSecond !== undefined,
  )
  const atLeast = (value: number, unit: 'ms' | 's') => sayTold({ value, unit, relation: 'atLeast' })
  const parts = [
    floor && `Latency of ${floor.what}: ${atLeast(floor.millis, 'ms')}`,
    hints &&
      writes &&
      `Hint delivery after ${hints.lost} is down for 1 h: ${atLeast(hints.backlog.deliverySeconds, 's')}`,
  ].filter(part => typeof part === 'string')
  return parts.length > 0 ? parts.join(' · ') : undefined
}
