/**
 * An upgrade of all nodes while the cluster serves: batch by batch the files that the new release wants and its
 * binaries, then what may only begin when no old node is left.
 */

import { once } from '../../cache/memo.ts'
import { isBefore, isSince, parseRelease, type Release } from '../../catalog/release.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { compatibilityMode, stopOnTheWay } from '../../catalog/upgrade-path.ts'
import { err, ok } from '../../control-flow/result.ts'
import { migrationTo } from '../../editor/cassandra-yaml/release-migration.ts'
import { sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Node } from '../../model/node/node.ts'
import { pathsOfNode } from '../../model/node/node.ts'
import { textSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { applyEdits } from '../../source/text-edit.ts'
import { declare, draftsOf, whyNotWritten, writeSetting } from '../file-drafts.ts'
import { initializeMetadata, nodetool } from '../operator-commands.ts'
import type { Condition, ProcedureKind, Situation, Step } from '../procedure.ts'
import { batchesOf, restartOf } from '../rolling-restart.ts'

/** More batches than these are one step. */
const mostBatches = 8

export const rollingUpgrade: ProcedureKind = {
  name: 'upgrade',
  summary: 'upgrade all nodes to another release while the cluster serves',
  usage: '--to 5.0',
  plan({ to }, now) {
    const target = to === undefined ? now.cluster.declared.upgradeTo : parseRelease(to)
    if (!target) return err(to === undefined ? 'upgrade needs --to RELEASE' : `there is no release "${to}"`)
    const problem = whyNot(target, now)
    if (problem !== undefined) return err(problem)
    const from = oldestOf(now.cluster.nodes)
    const after = stepsAfter(now, from, target.line)
    if (from === target.line)
      return ok({
        title: `Finish the upgrade to Cassandra ${from}`,
        why: 'Every node runs the new release, and some still write what the old one could read.',
        steps: after,
      })
    return ok({
      title: `Upgrade from Cassandra ${from} to ${target.line}`,
      why: 'Old and new nodes serve together in between: until the last one is upgraded, nothing may be written that an old node cannot read.',
      steps: [prepare(from), ...upgradeSteps(now, from, target), ...after],
    })
  },
}

const oldestOf = (nodes: readonly Node[]): ReleaseLine =>
  nodes.map(({ release }) => release.line).reduce((a, b) => (isBefore(b, a) ? b : a))

function whyNot({ line }: Release, now: Situation): string | undefined {
  const { nodes } = now.cluster
  const silent = nodes.filter(({ release }) => !release.stated)
  if (silent.length > 0)
    return `foretell.yaml does not say which release runs: write cassandra: "${silent[0]!.release.line}", or what it is`
  const from = oldestOf(nodes)
  const isSaid = releaseSaid(now, line).size === 0
  if (isBefore(line, from) || (from === line && isSaid && (isBefore(line, '5.0') || nodes.every(isLast))))
    return `every node runs ${from} already`
  const stop = stopOnTheWay(from, line)
  if (stop !== undefined) return `nodes of ${from} and ${line} do not talk to each other: upgrade to ${stop} first`
  return whyNotWritten(now, nodes)
}

const compatibilityOf = (node: Node) => knownValue(textSetting(node, 'storage_compatibility_mode'))
/** It writes what its release can, whatever an older one could read. */
const isLast = (node: Node) => compatibilityOf(node) === 'NONE'

const prepare = (from: ReleaseLine): Step => ({
  do: 'Bring the cluster to rest',
  promise: 'as before',
  holds: () => [
    { says: 'every node is up: UN in the first column', ask: nodetool.status },
    { says: 'all nodes agree on one schema version', ask: nodetool.describeCluster },
    { says: 'no repair runs, and no node joins, leaves or moves', ask: nodetool.netstats },
  ],
  actions: ({ cluster }) => [
    { kind: 'run', on: `each node of ${cluster.name}`, command: nodetool.upgradeSstables },
    { kind: 'do', says: 'Change no schema, run no repair and add or remove no node until the last step is done.' },
  ],
  outOfOrder: sentences(
    `Files from before ${from} may be too old for the new release,`,
    'and nodes that disagree on the schema stay so while releases are mixed.',
  ),
})

function upgradeSteps(start: Situation, from: ReleaseLine, target: Release): readonly Step[] {
  const old = start.cluster.nodes.filter(({ release }) => isBefore(release.line, target.line))
  const batches = batchesOf(start, old)
  const migration = once(() => migrationTo(start.snapshot, target, undefined))
  const groups = batches.length <= mostBatches ? batches.map(batch => [batch]) : [batches.slice(0, 1), batches.slice(1)]
  const mode = compatibilityMode(from, target.line)
  return groups.map((group, at): Step => {
    const names = new Set(group.flat())
    const nodesOf = ({ cluster }: Situation) =>
      cluster.nodes.filter(({ name, release }) => names.has(name) && isBefore(release.line, target.line))
    return {
      do: `Upgrade ${list([...names], 8)}`,
      promise: 'as before',
      isPart: true,
      restarts: true,
      holds: () => [...(at === 0 ? refusedSettings(migration().left, target) : [])],
      edit(now) {
        const drafts = draftsOf(now)
        const nodes = nodesOf(now)
        const paths = new Set(nodes.flatMap(node => [...pathsOfNode(node)]))
        for (const file of new Set(migration().edits.map(edit => edit.at.file)))
          if (paths.has(file.path)) drafts.write(file.path, applyEdits(file, migration().edits))
        if (mode !== undefined) writeSetting(drafts, nodes, ['storage_compatibility_mode'], mode)
        for (const { name } of nodes) declare(drafts, now, ['nodes', name, 'cassandra'], `"${target.line}"`)
        return drafts.texts
      },
      actions: () => [
        {
          kind: 'restart',
          batches: group,
          says: `put the new files and Cassandra ${target.line} in place between stop and start`,
        },
      ],
      outOfOrder:
        at === 0
          ? 'Begin with one node of the batch and read its log: from the second one on, mistakes are made twice.'
          : 'Two batches at once may hold every copy of some data.',
    }
  })
}

/** What the new release refuses and no fix settles. */
function refusedSettings(left: ReturnType<typeof migrationTo>['left'], { line }: Release): readonly Condition[] {
  const refused = left.filter(({ severity }) => severity === 'error')
  return refused
    .slice(0, 5)
    .map(({ message, span }) => ({ says: `${line}: ${span.file.path}: ${message}`, holds: false }))
}

/** What begins when no old node is left. */
function stepsAfter({ cluster }: Situation, from: ReleaseLine, target: ReleaseLine): readonly Step[] {
  const metadata = initializeMetadata(target)
  const hasModes = compatibilityMode(from, target) !== undefined || (from === target && isSince(target, '5.0'))
  const modes = hasModes && !cluster.nodes.every(node => node.release.line === target && isLast(node))
  return [
    {
      do: `Say that the cluster runs ${target}`,
      promise: 'as before',
      isPart: true,
      holds: () => [{ says: `every node runs ${target}`, ask: nodetool.describeCluster }],
      edit: now => releaseSaid(now, target),
      actions: ({ cluster: { name, nodes } }) => [
        ...(metadata === undefined
          ? []
          : [{ kind: 'run' as const, on: `one node, ${nodes[0]?.name}`, command: metadata }]),
        ...(!modes
          ? [{ kind: 'run' as const, on: `each node of ${name}, one after another`, command: nodetool.upgradeSstables }]
          : []),
      ],
      outOfOrder:
        metadata === undefined
          ? 'A repair, a schema change or a new node may fail while an old node is left.'
          : 'Until the metadata service is initialized, neither the schema nor the nodes of the cluster can be changed; with an old node left it cannot be.',
    },
    ...(modes ? compatibilitySteps : []),
  ]
}

/** The release of the whole cluster, in the place that said the old one. */
function releaseSaid(now: Situation, target: ReleaseLine) {
  const drafts = draftsOf(now)
  const { declared, name, nodes, datacenters } = now.cluster
  for (const node of nodes) declare(drafts, now, ['nodes', node.name, 'cassandra'], undefined)
  for (const datacenter of datacenters)
    if (datacenter.declared?.release) declare(drafts, now, ['datacenters', datacenter.name, 'cassandra'], undefined)
  const own = declared.clusters.get(name)?.release
  if ((own ?? declared.release)?.line !== target)
    declare(drafts, now, own ? ['clusters', name, 'cassandra'] : ['cassandra'], `"${target}"`)
  return drafts.texts
}

/** A mode written on the nodes that are not as far yet. */
const setMode = (mode: string, isConcerned: (node: Node) => boolean, outOfOrder: string): Step => ({
  do: `Write storage_compatibility_mode: ${mode}`,
  promise: 'as before',
  restarts: true,
  holds: () => [{ says: 'nobody wants to go back: from now on nodes write what the older release cannot read' }],
  edit(now) {
    const drafts = draftsOf(now)
    writeSetting(drafts, now.cluster.nodes.filter(isConcerned), ['storage_compatibility_mode'], mode)
    return drafts.texts
  },
  actions: now => [
    ...restartOf(now, now.cluster.nodes),
    ...(mode === 'NONE'
      ? [{ kind: 'run' as const, on: 'each node, one after another', command: nodetool.upgradeSstables }]
      : []),
  ],
  outOfOrder,
})

const compatibilitySteps: readonly Step[] = [
  setMode(
    'UPGRADING',
    node => compatibilityOf(node) !== 'UPGRADING' && !isLast(node),
    'A node in a mode that another one does not know yet may write what that one cannot read.',
  ),
  setMode(
    'NONE',
    node => !isLast(node),
    'Done before every node is in UPGRADING, it switches on what the others do not know.',
  ),
]
