/** Twenty datacenters against two, with EACH_QUORUM writes from each and an assertion about links that fails. */
import { healthyCluster } from '../support/fixture.ts'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'

const { processorOfCommand, rounds } = await loadBenchTools()

function writeCluster(datacenterCount: number): string {
  const names = Array.from({ length: datacenterCount }, (_, index) => `dc${index + 1}`)
  const factors = names.map(name => `'${name}': 3`).join(', ')
  const files = healthyCluster(datacenterCount, 3)
  files.set('schema.cql', `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`)
  files.set(
    'foretell.yaml',
    `workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [${names.join(', ')}] }]
assertions: [shop survives any 1 link]
`,
  )
  return writeBenchFolder(`datacenters-${datacenterCount}`, files)
}

const [few, many] = [writeCluster(2), writeCluster(20)]
for (const command of ['check', 'resilience']) {
  const run = (folder: string): number => processorOfCommand(folder, [command])
  const ratios = Array.from({ length: rounds }, () => run(many) / run(few))
  const label = `\`${command}\` on 20 datacenters with EACH_QUORUM and \`survives any 1 link\` (CPU time)`
  printRatio(label, '2 datacenters', ratios)
}
