/** Each procedure with what it is asked for, on the sample of two datacenters or a cluster made from it. */
import type { ReleaseLine } from '../../server/src/core/catalog/releases/release-lines.ts'
import type { PlanRequest, Situation } from '../../server/src/core/plans/procedure.ts'
import { planFor, situationOf, twoDatacenters } from './plan-of.ts'

export interface ProcedureCase {
  readonly name: string
  readonly request: Partial<PlanRequest>
  readonly release?: ReleaseLine
  /** Else the sample as it is. */
  readonly start?: () => Situation
  /** It ends where it began. */
  readonly isRound?: boolean
  /** What `foretell check` may warn of when all is done, and why that is right. */
  readonly left?: readonly string[]
}

const madrid = [1, 2, 3].map(at => ({
  name: `db${at + 6}`,
  address: `10.20.3.1${at}`,
  rack: `r${at}`,
  endpoint: `198.51.100.7${at}`,
}))

const db7 = { name: 'db7', address: '10.20.1.14', rack: 'r1', endpoint: '198.51.100.14' }
const fourInAmsterdam = () =>
  planFor('add-node', { datacenter: 'amsterdam', hosts: [db7] }, twoDatacenters()).steps.at(-1)!.after

const openToAll = () =>
  twoDatacenters('5.0', [
    ['PasswordAuthenticator', 'AllowAllAuthenticator'],
    ['CassandraAuthorizer', 'AllowAllAuthorizer'],
  ])
const withTopologyFile = () => {
  const { snapshot } = twoDatacenters('5.0', [['GossipingPropertyFileSnitch', 'PropertyFileSnitch']])
  const places = snapshot.nodes.map(({ name, addresses }, at) => {
    const address = addresses.listen.kind === 'known' ? addresses.listen.value : name
    return `${address}=${at < 3 ? 'amsterdam' : 'frankfurt'}:r${(at % 3) + 1}\n`
  })
  const files = [...snapshot.parsed.values()]
    .map(({ file }) => file)
    .filter(({ path }) => !path.endsWith('rackdc.properties'))
  return situationOf([
    ...files,
    ...snapshot.nodes.map(({ yaml }) => ({
      path: yaml!.file.path.replace('cassandra.yaml', 'cassandra-topology.properties'),
      text: places.join(''),
    })),
  ])
}

export const procedureCases: readonly ProcedureCase[] = [
  { name: 'add-datacenter', request: { datacenter: 'madrid', hosts: madrid } },
  { name: 'remove-datacenter', request: { datacenter: 'frankfurt' } },
  {
    name: 'remove-datacenter',
    request: { datacenter: 'frankfurt' },
    release: '3.11',
    left: ['migration/version-contradicted'],
  },
  {
    name: 'add-node',
    request: { datacenter: 'amsterdam', hosts: [db7] },
    left: ['topology/uneven-racks'],
  },
  { name: 'decommission', request: { node: 'db1' }, start: fourInAmsterdam },
  { name: 'replace-node', request: { node: 'db1' } },
  {
    name: 'change-factor',
    request: { keyspace: 'shop', datacenter: 'amsterdam', to: '4' },
    start: fourInAmsterdam,
    left: ['failure/lost-with-one-rack'],
  },
  { name: 'change-seeds', request: { to: '10.20.1.13,10.20.2.13' } },
  { name: 'internode-encryption', request: { to: 'all' } },
  { name: 'internode-encryption', request: { to: 'dc' } },
  { name: 'internode-encryption', request: { to: 'all' }, release: '4.0' },
  { name: 'upgrade', request: { to: '6.0' } },
  { name: 'upgrade', request: { to: '5.0' }, release: '4.1' },
  { name: 'switch-clients', request: { datacenter: 'amsterdam', to: 'frankfurt' }, isRound: true },
  { name: 'client-encryption', request: { to: 'on' } },
  { name: 'login', request: {}, start: openToAll },
  { name: 'change-address', request: { node: 'db1', to: '10.20.1.31' } },
  { name: 'change-client-port', request: { to: '9142' } },
  { name: 'change-snitch', request: {}, start: withTopologyFile },
  { name: 'rotate-key', request: { node: 'db3' }, isRound: true },
  { name: 'change-mtu', request: { to: '1380' } },
  { name: 'add-site', request: { datacenter: 'milan', hosts: [{ name: 'gw1', address: '10.20.9.1' }] } },
]
