/** A cluster of three nodes whose promises hold, and the ways to ask for them. */
import { analyse } from '../../../server/src/library/analyse.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { printOnFixture } from '../../support/run-fixture.ts'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'

export const withKeyspaces = (map = "'dc1': 3") => `
#- schema.cql
CREATE KEYSPACE orders WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};
CREATE KEYSPACE stock WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`
export const configure = (lines = '') => `
#- foretell.yaml
authentication: false
assertions:
  - orders LOCAL_QUORUM survives any 1 node
${lines}
`
export const healthy = `#- cluster: 1x3${withKeyspaces()}${configure()}`
export const meshed = `#- cluster: 1x3\n#- mesh: 3${withKeyspaces()}${configure()}`

/** Writes the files of a fixture that start with `from` once more, under `to`. */
export const copyFiles = (fixture: string, from: string, to: string, edit = (text: string) => text) =>
  parseFixture(fixture)
    .files.filter(({ path }) => path.startsWith(from))
    .map(({ path, text }) => `\n#- ${path.replace(from, to)}\n${edit(text)}\n`)
    .join('')

export const patch = (node: string, lines: string) => `\n#- dc1/${node}/cassandra.yaml (patch)\n${lines}\n`
export const tlsOnOne = patch(
  'db1',
  'server_encryption_options: { internode_encryption: all, keystore: a.p12, keystore_password: x, truststore: b.p12, truststore_password: x }',
)

export const withDriver = (keyspace: string, ports = [7000, 7000]) => `
#- app/application.conf
datastax-java-driver {
  basic.contact-points = [${ports.map((port, i) => `"10.20.1.1${i + 1}:${port}"`).join(', ')}]
  basic.load-balancing-policy.local-datacenter = dc1
  basic.session-keyspace = ${keyspace}
  basic.request.consistency = LOCAL_QUORUM
}
`

const ring = createRunningNodes(['UN', 'UN', 'UN']).map((node, i) => ({
  ...node,
  address: `10.20.1.1${i + 1}`,
  tokens: Array(16).fill(0n),
}))
export const savedOutput = `
#- cluster.txt
${formatStatus(ring)}
${formatDescribeCluster(ring, { orders: 'dc1=3', stock: 'dc1=3' }, 'prod')}
`

export const snapshotOf = (fixture: string) => buildSnapshot(parseFixture(fixture))
/** The saved output is the present. */
export function open(fixture: string) {
  const files = parseFixture(fixture).files.map(({ path, text }) => ({ path, text }))
  return analyse(files, { captures: files.flatMap(({ path }) => (path.endsWith('cluster.txt') ? path : [])) })
}
export const run = async (command: string, fixture: string) =>
  (await printOnFixture(command, fixture)).replace(/\s+/g, ' ')

export const askGate = (fixture: string, node: string, keyspace?: string) =>
  open(fixture).simulate({ lose: [node], keyspace, failOnOutage: true, allUp: !fixture.includes('cluster.txt') }).gate!

/** Names the nodes that may restart. */
export const listOpenGates = (fixture: string, nodes = ['db1', 'db2', 'db3']) =>
  nodes.filter(node => askGate(fixture, node).passed)

export const holds = (fixture: string) =>
  !open(fixture).check.findings.some(({ rule }) => rule.startsWith('assertions/'))
