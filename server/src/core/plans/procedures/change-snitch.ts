/** Another snitch with the same names: what it reads is written first, and no node changes its place. */
import { err, ok } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { folderOf } from '../../source/source-file.ts'
import { draftsOf, whyNotWritten, writeSetting } from '../file-drafts.ts'
import type { ProcedureKind, Situation, Step } from '../procedure.ts'
import { rollingStep } from '../rolling-restart.ts'

const target = 'GossipingPropertyFileSnitch'

export const changeSnitch: ProcedureKind = {
  name: 'change-snitch',
  summary: 'read the names of datacenters and racks from a file of each node',
  usage: `--to ${target}`,
  plan({ to = target }, now) {
    const { nodes } = now.cluster
    if (to !== target)
      return err(`a plan leads to ${target} alone: the names that ${to} would give, no file of yours decides`)
    const problem = whyNotWritten(now, nodes) ?? whyNot(nodes)
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Change the snitch to ${target}`,
      why: 'A node with data refuses to start in a datacenter or rack of another name. Other names need a new datacenter.',
      steps: [writeNames, useThem],
    })
  },
}

function whyNot(nodes: readonly Node[]): string | undefined {
  if (nodes.every(node => knownValue(node.snitch) === target)) return `every node has ${target} already`
  const unplaced = nodes.find(({ location }) => location.datacenter.kind !== 'known' || location.rack.kind !== 'known')
  if (unplaced) return `the datacenter and rack of ${unplaced.name} are not known: nodetool status shows them`
  const shared = nodes.find(({ yamlIsShared }) => yamlIsShared)
  return shared && `${shared.yaml!.file.path} is shared: each node needs a folder with a cassandra-rackdc.properties`
}

/** Where the node's own names stand: beside its cassandra.yaml. */
const pathOf = ({ rackdc, yaml }: Node) => {
  const folder = folderOf(yaml!.file.path)
  return rackdc?.file.path ?? `${folder === '' ? '' : `${folder}/`}cassandra-rackdc.properties`
}

const writeNames: Step = {
  do: 'Write the names that nodes have now',
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    for (const node of now.cluster.nodes.filter(({ snitch }) => knownValue(snitch) !== target)) {
      const { datacenter, rack } = node.location
      drafts.write(pathOf(node), `dc=${knownValue(datacenter)}\nrack=${knownValue(rack)}\n`)
    }
    return drafts.texts
  },
  outOfOrder: 'Without them the new snitch takes other names, and nodes refuse to start.',
}

const useThem = rollingStep({
  do: `Use ${target}`,
  holds: [{ says: 'nodetool status shows the datacenters and racks that the files name', ask: 'nodetool status' }],
  outOfOrder:
    'A node that is left behind goes on telling the others its old names: the same ones, as long as nobody edits them.',
  write: (drafts, now: Situation) => writeSetting(drafts, now.cluster.nodes, ['endpoint_snitch'], target),
})
