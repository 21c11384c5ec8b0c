/** One small cluster, and the ways in which people keep its files. */
import { analyse } from '../../server/src/library/analyse.ts'

export type Files = Record<string, string>
export type Design = ReturnType<typeof designCluster>
export type Host = Design['hosts'][number]

export function designCluster({ sizes = [3, 3], racks = 3, rf = 3, hasStaleSeed = false } = {}) {
  const sites = ['turku', 'gent', 'brno'].slice(0, sizes.length)
  const hosts = sites.flatMap((site, s) =>
    Array.from({ length: sizes[s]! }, (_, i) => ({
      name: `${site}-db${i + 1}`,
      site,
      rack: `row${(i % racks) + 1}`,
      address: `10.7.${s}.${i + 1}`,
    })),
  )
  const seeds = [...sites.map((_, s) => `10.7.${s}.1`), ...(hasStaleSeed ? ['10.7.0.99'] : [])]
  const schema = `CREATE KEYSPACE mail WITH replication = {'class': 'NetworkTopologyStrategy', ${sites.map(site => `'${site}': ${rf}`)}};\n`
  return { sites, hosts, seeds, rf, schema }
}

export const writeSettings = (
  { seeds }: Design,
  line = 'listen_interface: eth0',
  snitch = 'GossipingPropertyFileSnitch',
) => `cluster_name: post
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: ${snitch}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
${line}
`
export const writeRack = ({ site, rack }: Host) => `dc=${site}\nrack=${rack}\n`
const listen = ({ address }: Host) => `listen_address: ${address}\n`
export const forHosts = ({ hosts }: Design, write: (host: Host) => Files): Files =>
  Object.assign({}, ...hosts.map(write))

const withOwnFiles = (yaml: string, rack: string) => (design: Design) =>
  forHosts(design, host => {
    const fill = (path: string) => path.replace('HOST', host.name).replace('RACK', `${host.site}/${host.rack}`)
    return { [fill(yaml)]: writeSettings(design, listen(host)), [fill(rack)]: writeRack(host) }
  })

export const layouts = {
  folders: withOwnFiles('HOST/cassandra.yaml', 'HOST/cassandra-rackdc.properties'),
  byKind: withOwnFiles('cassandra/HOST.yml', 'racks/HOST.properties'),
  prefixed: withOwnFiles('HOST_cassandra.yaml', 'HOST_rackdc.properties'),
  suffixed: withOwnFiles('etc/cassandra.yaml.HOST', 'etc/cassandra-rackdc.properties.HOST'),
  twoTrees: withOwnFiles('servers/HOST/cassandra.yaml', 'placement/HOST/cassandra-rackdc.properties'),
  rackAbove: withOwnFiles('RACK/HOST/conf/cassandra.yaml', 'RACK/cassandra-rackdc.properties'),
  fragments: (design: Design) => ({
    'defaults/cassandra.yaml': writeSettings(design, 'listen_address: localhost'),
    ...forHosts(design, host => ({
      [`${host.name}/cassandra.yaml`]: listen(host),
      [`${host.name}/cassandra-rackdc.properties`]: writeRack(host),
    })),
  }),
}

/** These show no address that a seed could be compared with, or list all members whatever the seeds are. */
export const sharedLayouts = {
  shared: (design: Design) => ({
    'everyone/cassandra.yaml': writeSettings(design),
    ...forHosts(design, host => ({ [`racks/${host.name}.properties`]: writeRack(host) })),
  }),
  perSite: (design: Design) =>
    forHosts(design, host => ({
      [`conf/cassandra-${host.site}.yaml`]: writeSettings(design),
      [`servers/${host.name}/cassandra-rackdc.properties`]: writeRack(host),
    })),
  topology: (design: Design) => ({
    'cassandra.yaml': writeSettings(design, '', 'PropertyFileSnitch'),
    'cassandra-topology.properties': design.hosts
      .map(({ address, site, rack }) => `${address}=${site}:${rack}\n`)
      .join(''),
  }),
}

export const open = (files: Files) => analyse(Object.entries(files).map(([path, text]) => ({ path, text })))
export const toFixture = (files: Files) =>
  Object.entries(files)
    .map(([path, text]) => `#- ${path}\n${text}\n`)
    .join('')

export function summarize(files: Files) {
  const { nodes, resilience } = open(files)
  return {
    members: nodes().clusters.map(cluster =>
      cluster.nodes.map(({ datacenter, rack }) => `${datacenter}/${rack}`).sort(),
    ),
    verdicts: Object.fromEntries(
      (resilience().clusters[0]?.scorecard ?? []).map(({ failure, result }) => [failure, result]),
    ),
  }
}
