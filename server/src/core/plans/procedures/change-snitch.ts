/**
 * Procedure: changes the snitch while keeping all datacenter and rack names. The files that the new snitch reads are
 * written first, so that no node changes its location.
 */
import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { locationSourceBySnitch } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName } from '../../source/source-file.ts'
import { createPlanFileDrafts, draftSettingEdit, validateNodesEditable } from '../edits/file-drafts.ts'
import type { PlanClusterState, PlanPrecondition, PlanStep, Procedure } from '../procedure.ts'
import { createRollingStep } from '../steps/rolling-restart.ts'

const targetSnitch = 'GossipingPropertyFileSnitch'

export const changeSnitchProcedure: Procedure = {
  name: 'change-snitch',
  summary: 'Switch the snitch and keep the datacenter and rack names',
  usage: `--to ${targetSnitch}`,
  keywords: 'GossipingPropertyFileSnitch, SimpleSnitch, endpoint_snitch, topology',
  options: [],
  changedKeys: ['endpoint_snitch'],
  plan({ to = targetSnitch }, state) {
    const { nodes } = state.cluster
    if (to !== targetSnitch)
      return err(
        joinSentences(
          `This plan can only switch to ${targetSnitch}.`,
          `Foretell cannot tell from your files which datacenter and rack names ${to} would use.`,
        ),
      )
    const problem = validateNodesEditable(state, nodes) ?? validateNodes(nodes)
    if (problem !== undefined) return err(problem)
    return ok({
      title: `Change the snitch to ${targetSnitch}`,
      rationale: joinSentences(
        'A node with data will not start if its datacenter or rack name changes.',
        'To use different names, add a new datacenter.',
      ),
      steps: [writeRackdcStep, switchSnitchStep],
    })
  },
}

function validateNodes(nodes: readonly Node[]): string | undefined {
  if (nodes.every(node => knownValue(node.snitch) === targetSnitch)) return `Every node already uses ${targetSnitch}.`
  const withoutLocation = nodes.find(
    ({ location }) => location.datacenter.kind !== 'known' || location.rack.kind !== 'known',
  )
  if (withoutLocation)
    return `The datacenter or rack of node ${withoutLocation.name} is unknown. ${code('nodetool status')} shows both.`
  const shared = nodes.find(({ yamlIsShared, deployed }) => yamlIsShared && !deployed)
  return (
    shared &&
    joinSentences(
      `Several nodes share ${shared.yaml!.file.path}.`,
      'Each node needs its own folder for its cassandra-rackdc.properties.',
    )
  )
}

/** Returns the path of the node's cassandra-rackdc.properties. A new file goes next to its cassandra.yaml. */
const getRackdcPath = ({ rackdc, yaml }: Node) => {
  const folder = dirName(yaml!.file.path)
  return rackdc?.file.path ?? `${folder === '' ? '' : `${folder}/`}cassandra-rackdc.properties`
}

const cloudSnitchPrecondition: PlanPrecondition = {
  description: joinSentences(
    'The current snitch also reads cassandra-rackdc.properties.',
    'Keep lines such as `dc_suffix` and `ec2_naming_scheme` until the node has the new snitch.',
    'If the current snitch is Ec2MultiRegionSnitch, set `broadcast_address` to the public IP address of each node.',
    'Do the same for `broadcast_rpc_address` if it is not set. The new snitch does not set these addresses.',
  ),
}

const writeRackdcStep: PlanStep = {
  title: 'Write the current datacenter and rack names to cassandra-rackdc.properties',
  guarantee: 'as before',
  preconditions: ({ cluster }) =>
    cluster.nodes.some(({ snitch }) => locationSourceBySnitch[knownValue(snitch) ?? ''] === 'cloud')
      ? [cloudSnitchPrecondition]
      : [],
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    for (const node of state.cluster.nodes.filter(({ snitch }) => knownValue(snitch) !== targetSnitch)) {
      const { datacenter, rack } = node.location
      drafts.write(getRackdcPath(node), `dc=${knownValue(datacenter)}\nrack=${knownValue(rack)}\n`)
    }
    return drafts.contents
  },
  actions: () => [
    {
      kind: 'do',
      instruction: "Put cassandra-rackdc.properties into each node's configuration folder. This needs no restart.",
      verify:
        "The names in each file must match the Data Center and Rack of that node's `nodetool info`, including case.",
    },
  ],
  outOfOrder: 'Without these files, the new snitch uses different names, and the nodes will not start.',
}

const switchSnitchStep = createRollingStep({
  title: `Set endpoint_snitch to ${targetSnitch}`,
  preconditions: [
    {
      description: 'The running cluster has the same datacenter and rack names as the files.',
      verifyWith: 'nodetool status',
    },
  ],
  verify: joinSentences(
    `\`nodetool describecluster\` on each restarted node must show ${targetSnitch},`,
    `and \`nodetool status\` must show the same datacenters and racks as before.`,
  ),
  finalActions: [
    {
      kind: 'do',
      instruction: joinSentences(
        joinSentences(
          'After every node has the new snitch,',
          'move cassandra-topology.properties out of the configuration folders, if it exists.',
        ),
        'The new snitch falls back on that file, so an outdated copy can put a node in the wrong datacenter.',
      ),
      undo: 'Put the file back before you return to the old snitch.',
    },
  ],
  outOfOrder: joinSentences(
    'A node that keeps the old snitch continues to report its old datacenter and rack names.',
    'If someone edits the names later, the old and new snitch may report different names.',
  ),
  write: (drafts, state: PlanClusterState) =>
    draftSettingEdit(drafts, state.cluster.nodes, ['endpoint_snitch'], targetSnitch),
})
