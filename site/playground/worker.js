/** Analyzes the playground's files in a worker, so that typing stays responsive. */
import { analyse } from './foretell.js'

self.onmessage = ({ data: { files, target, sample } }) => {
  const { check, nodes, simulate } = analyse(files)
  const { clusters } = nodes()
  const targets = new Set(clusters.flatMap(cluster => cluster.nodes.map(({ name }) => `node:${name}`)))
  for (const { datacenters } of clusters) for (const name of datacenters) targets.add(`dc:${name}`)
  const simulations = targets.has(target) ? simulate({ lose: [target] }).clusters : []
  postMessage({ sample, check, targets: [...targets], simulations })
}
