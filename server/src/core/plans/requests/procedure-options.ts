/** Option definitions that several procedures share. Their choices come from the user's cluster. */

import { pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { describeNodeLocation } from '../../reports/scenarios/failure-target-list.ts'
import type { OptionChoice, ValueOption } from '../procedure.ts'

/** Creates an option that selects a node. Nodes that saved output shows as down are listed first if `isDead` is set. */
export function createNodeOption(prompt: string, { isDead = false } = {}): ValueOption {
  const listChoices = (cluster: Cluster) =>
    getRunningCluster(cluster)
      .nodes.map(node => ({ node, isDown: node.observed?.state === 'down' }))
      .sort((a, b) => Number(b.isDown === isDead) - Number(a.isDown === isDead))
      .map(({ node, isDown }) => ({
        value: node.name,
        description: `${isDown ? 'down · ' : ''}${describeNodeLocation(node)}`,
      }))
  return { key: 'node', prompt, listChoices }
}

const listDatacenterChoices = ({ datacenters }: Cluster): readonly OptionChoice[] =>
  datacenters.map(({ name, nodes }) => ({ value: name, description: pluralize(nodes.length, 'node') }))

export const createDatacenterOption = (prompt: string): ValueOption => ({
  key: 'dc',
  prompt,
  listChoices: listDatacenterChoices,
  withoutChoices: 'Foretell cannot find the datacenter of the nodes in your files.',
})

/** Selects the datacenter that takes over the clients of the `dc` option's datacenter. */
export const successorOption: ValueOption = {
  key: 'to',
  prompt: 'Select the datacenter that the clients move to',
  listChoices: (cluster, { dc }) => listDatacenterChoices(cluster).filter(({ value }) => value !== dc),
  withoutChoices: 'The cluster has no other datacenter for the clients.',
}

/** Creates a `to` option with a fixed list of values, each with its description. */
export const createEnumOption = (prompt: string, descriptions: Readonly<Record<string, string>>): ValueOption => ({
  key: 'to',
  prompt,
  listChoices: () => Object.entries(descriptions).map(([value, description]) => ({ value, description })),
})
