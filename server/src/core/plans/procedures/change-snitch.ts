/**
 * Procedure: changes the snitch while keeping all datacenter and rack names. The files that the new snitch reads are
 * written first, so that no node changes its location.
 */
import { err, ok } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName } from '../../source/source-file.ts'
import { createFileDrafts, validateNodesEditable, writeSetting } from '../file-drafts.ts'
import type { ClusterState, Procedure, Step } from '../procedure.ts'
import { createRollingStep } from '../rolling-restart.ts'

const targetSnitch = 'GossipingPropertyFileSnitch'

export const changeSnitch: Procedure = {
  name: 'change-snitch',
  summary: 'read the names of datacenters and racks from a file of each node',
  usage: `--to ${targetSnitch}`,
  plan({ to = targetSnitch }, state) {
    const { nodes } = state.cluster
    if (to !== targetSnitch)
      return err(`a plan leads to ${targetSnitch} alone: the names that ${to} would give, no file of yours decides`)
    const problem = validateNodesEditable(state, nodes) ?? validateNodes(nodes)
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Change the snitch to ${targetSnitch}`,
      rationale:
        'A node with data refuses to start in a datacenter or rack of another name. Other names need a new datacenter.',
      steps: [writeRackdcStep, switchSnitchStep],
    })
  },
}

function validateNodes(nodes: readonly Node[]): string | undefined {
  if (nodes.every(node => knownValue(node.snitch) === targetSnitch)) return `every node has ${targetSnitch} already`
  const withoutLocation = nodes.find(
    ({ location }) => location.datacenter.kind !== 'known' || location.rack.kind !== 'known',
  )
  if (withoutLocation)
    return `the datacenter and rack of ${withoutLocation.name} are not known: nodetool status shows them`
  const shared = nodes.find(({ yamlIsShared }) => yamlIsShared)
  return shared && `${shared.yaml!.file.path} is shared: each node needs a folder with a cassandra-rackdc.properties`
}

/** Returns the path of the node's cassandra-rackdc.properties. A new file goes next to its cassandra.yaml. */
const getRackdcPath = ({ rackdc, yaml }: Node) => {
  const folder = dirName(yaml!.file.path)
  return rackdc?.file.path ?? `${folder === '' ? '' : `${folder}/`}cassandra-rackdc.properties`
}

const writeRackdcStep: Step = {
  title: 'Write the names that nodes have now',
  guarantee: 'as before',
  edit(state) {
    const drafts = createFileDrafts(state)
    for (const node of state.cluster.nodes.filter(({ snitch }) => knownValue(snitch) !== targetSnitch)) {
      const { datacenter, rack } = node.location
      drafts.write(getRackdcPath(node), `dc=${knownValue(datacenter)}\nrack=${knownValue(rack)}\n`)
    }
    return drafts.contents
  },
  outOfOrder: 'Without them the new snitch takes other names, and nodes refuse to start.',
}

const switchSnitchStep = createRollingStep({
  title: `Use ${targetSnitch}`,
  preconditions: [
    {
      description: 'nodetool status shows the datacenters and racks that the files name',
      verifyWith: 'nodetool status',
    },
  ],
  outOfOrder:
    'A node that is left behind goes on telling the others its old names: the same ones, as long as nobody edits them.',
  write: (drafts, state: ClusterState) => writeSetting(drafts, state.cluster.nodes, ['endpoint_snitch'], targetSnitch),
})
