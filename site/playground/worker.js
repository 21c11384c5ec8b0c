/** Analyzes the playground's files in a worker, so that typing stays responsive. */
import { analyse } from './foretell.js'

self.onmessage = ({ data: { files, target, sample } }) => {
  const { check, nodes, simulate } = analyse(files)
  const { clusters } = nodes()
  const allNodes = clusters.flatMap(cluster => cluster.nodes)
  const targets = new Set(allNodes.map(({ name }) => `node:${name}`))
  for (const { datacenters } of clusters) for (const name of datacenters) targets.add(`dc:${name}`)
  const lose = targets.has(target) ? [target] : []
  // Saved output has a result without any further failure: what fails now.
  const simulations = lose.length > 0 || allNodes.some(node => node.observed) ? simulate({ lose }).clusters : []
  postMessage({ sample, check, targets: [...targets], simulations })
}
