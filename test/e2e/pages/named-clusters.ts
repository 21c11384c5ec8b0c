/** Writes clusters whose hosts, racks and datacenters have the kinds of names that production has. */

import { type Files, type Host, writeNetwork } from '../../support/gateway-networks.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'

interface Place {
  readonly datacenter: string
  readonly rack: string
  /** Unique in the cluster, with gaps where hosts were retired. */
  readonly number: number
  /** The position in its rack. */
  readonly ordinal: number
}

interface NameStyle {
  readonly datacenters: readonly string[]
  nameRack(datacenter: string, index: number): string
  nameHost(place: Place): string
}

const cities = ['london', 'singapore', 'rome', 'frankfurt', 'ohio', 'amsterdam']
const regions = ['us-east-1', 'ap-southeast-1', 'eu-central-1', 'us-west-2', 'ap-northeast-2', 'eu-west-1']

export const nameStyles = {
  short: { datacenters: cities, nameRack: (_, index) => `r${index + 1}`, nameHost: ({ number }) => `db${number}` },
  domain: {
    datacenters: regions,
    nameRack: (datacenter, index) => `${datacenter}${'abc'[index]}`,
    nameHost: ({ datacenter, number }) => `cass-${String(number).padStart(2, '0')}.${datacenter}.compute.internal`,
  },
  pod: {
    datacenters: cities.map(city => `production-${city}`),
    nameRack: (_, index) => `rack${index + 1}`,
    nameHost: ({ datacenter, rack, ordinal }) => `payments-${datacenter}-${rack}-sts-${ordinal}`,
  },
  address: {
    datacenters: regions,
    nameRack: (_, index) => `1${'abc'[index]}`,
    nameHost: ({ rack, number }) => `10.20.${rack.charCodeAt(1)}.${number % 250}`,
  },
  role: {
    datacenters: cities,
    nameRack: (_, index) => `r${index + 1}`,
    nameHost: ({ datacenter, rack, ordinal }) =>
      `cassandra-${rack === 'r1' ? 'seed' : 'storage'}-${datacenter}-${rack === 'r3' ? 1 : 0}${ordinal}.db.example.net`,
  },
  zone: {
    datacenters: cities.map(city => `${city}-southeast1`),
    nameRack: (_, index) => 'abc'[index]!,
    nameHost: ({ datacenter, rack, ordinal }) => `cassandra-0${ordinal}.${datacenter}-${rack}.c.payments-prod.internal`,
  },
  replacement: {
    datacenters: cities,
    nameRack: (_, index) => `availability-${index + 1}`,
    nameHost: ({ datacenter, number, ordinal, rack }) =>
      `${datacenter.slice(0, 3)}-${number}${ordinal === 0 && rack !== 'availability-3' ? '-replacement-after-fire' : ''}`,
  },
} satisfies Record<string, NameStyle>

export interface ClusterShape {
  readonly style: keyof typeof nameStyles
  readonly nodes: number
  readonly datacenters: number
}

/** Up to this size, the nodes have a full mesh of tunnels. */
const maxMeshedNodes = 8

/** Bare addresses come from saved output, in which the last node is down. `random` returns a number below 1. */
export function writeNamedCluster(shape: ClusterShape, random: () => number): Files {
  const style: NameStyle = nameStyles[shape.style]
  const datacenters = style.datacenters.slice(0, shape.datacenters)
  let number = 0
  const nodes = Array.from({ length: shape.nodes }, (_, index) => {
    const [datacenter, position] = [datacenters[index % datacenters.length]!, Math.floor(index / datacenters.length)]
    const rack = style.nameRack(datacenter, position % 3)
    number += random() < 0.2 ? 2 : 1
    const name = style.nameHost({ datacenter, rack, number, ordinal: Math.floor(position / 3) })
    return { name, datacenter, rack, id: index + 1 }
  })

  const rf = Math.min(3, Math.floor(shape.nodes / shape.datacenters))
  const createKeyspace = (name: string, factor: number): string =>
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${datacenters.map(dc => `'${dc}': ${factor}`)}};\n`
  const schema =
    createKeyspace('audit', rf) + createKeyspace('customer_sessions', Math.min(2, rf)) + createKeyspace('payments', rf)

  if (shape.style === 'address') {
    const running = createRunningNodes(nodes.map(node => (node === nodes.at(-1) ? 'DN' : 'UN')))
    const status = formatStatus(nodes.map((node, index) => ({ ...running[index]!, ...node, address: node.name })))
    return new Map([
      ['status.txt', status],
      ['schema.cql', schema],
    ])
  }

  const hosts = nodes.map(({ name, datacenter, id }): Host => {
    const peers = new Map(nodes.flatMap(other => (other.id === id ? [] : [[other.name, [`10.99.0.${other.id}/32`]]])))
    return { name, site: datacenter, id, address: `10.99.0.${id}`, ...(nodes.length <= maxMeshedNodes && { peers }) }
  })
  const files = writeNetwork(hosts).set('schema.cql', schema)
  for (const { name, datacenter, rack } of nodes)
    files.set(`${datacenter}/${name}/cassandra-rackdc.properties`, `dc=${datacenter}\nrack=${rack}\n`)
  return files
}
