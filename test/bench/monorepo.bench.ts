/**
 * `check` on a company's repository: six clusters from two Ansible inventories, and twelve services with their
 * migrations. With `EARLIER=FILE`, also against that cli.cjs of an earlier version.
 */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { loadBenchTools, printRatio, writeBenchFolder } from './measure.ts'

const { processorOf, processorOfCommand, rounds } = await loadBenchTools()
const range = (length: number): number[] => Array.from({ length }, (_, i) => i)
const clusters = ['core', 'events', 'sessions']
const sites = ['east', 'west']
const files = new Map<string, string>()

const role = 'infra/roles/cassandra'
const comments = range(1200).map(i => `# Line ${i} of the comments that the package's file comes with.\n`)
files.set('infra/site.yml', '- hosts: all\n  roles: [cassandra]\n')
files.set(
  `${role}/tasks/main.yml`,
  ['cassandra.yaml', 'cassandra-rackdc.properties']
    .map(name => `- template: { src: ${name}.j2, dest: /etc/cassandra/${name} }\n`)
    .join(''),
)
files.set(`${role}/templates/cassandra-rackdc.properties.j2`, 'dc={{ site }}\nrack={{ rack }}\n')
files.set(
  `${role}/templates/cassandra.yaml.j2`,
  `cluster_name: {{ cluster }}-{{ stage }}
${comments.join('')}listen_address: {{ ansible_host }}
rpc_address: {{ ansible_host }}
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
authenticator: PasswordAuthenticator
commitlog_sync: periodic
commitlog_sync_period: 10000ms
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "{{ seeds }}"
`,
)

const getAddress = (stage: number, cluster: number, site: number, node: number): string =>
  `10.${10 * stage + cluster}.${site}.${node + 1}`

for (const [stage, stageName] of ['prod', 'staging'].entries()) {
  const groups = clusters.map((name, cluster) => {
    const hosts = sites.flatMap((siteName, site) =>
      range(stage === 0 ? 15 : 3).map(
        node =>
          `${name}-${siteName}${node} ansible_host=${getAddress(stage, cluster, site, node)} site=${siteName} rack=r${node % 3}\n`,
      ),
    )
    const seeds = sites.flatMap((_, site) => range(2).map(node => getAddress(stage, cluster, site, node)))
    return `[${name}]\n${hosts.join('')}[${name}:vars]\ncluster=${name}\nseeds=${seeds}\n`
  })
  files.set(`infra/inventories/${stageName}/hosts`, `${groups.join('')}[all:vars]\nstage=${stageName}\n`)
}

for (const service of range(12)) {
  const [folder, cluster] = [`services/service${service}`, service % 3]
  // Every fourth service has a weak replication and a level that waits for the other site, so it gets remedies.
  const [rf, level] = service % 4 === 0 ? [2, 'QUORUM'] : [3, 'LOCAL_QUORUM']
  files.set(
    `${folder}/application.conf`,
    `datastax-java-driver.basic {
  contact-points = ["${getAddress(0, cluster, 0, 0)}:9042"]
  load-balancing-policy.local-datacenter = east
  session-keyspace = store${service}_0
  request.consistency = ${level}
}
`,
  )
  for (const keyspace of range(3).map(i => `store${service}_${i}`)) {
    const path = `infra/keyspaces/${clusters[cluster]}.cql`
    const replication = `{'class': 'NetworkTopologyStrategy', 'east': ${rf}, 'west': 3}`
    files.set(path, `${files.get(path) ?? ''}CREATE KEYSPACE ${keyspace} WITH replication = ${replication};\n`)
    for (const i of range(16))
      files.set(
        `${folder}/db/${keyspace}/V${i + 1}__step.cql`,
        i < 8
          ? `CREATE TABLE t${i} (id uuid, at timestamp, body text, PRIMARY KEY (id, at));\n`
          : `ALTER TABLE t${i - 8} ADD note text;\n`,
      )
  }
}

const monorepo = writeBenchFolder('monorepo', files)
const withBundle = writeBenchFolder('bundle', [...files, ['tools/foretell.cjs', readFileSync('dist/cli.cjs', 'utf8')]])
const check = (folder: string, ...options: string[]): number => processorOfCommand(folder, ['check', ...options])
const compare = (label: string, baseline: string, getRatio: () => number): void =>
  printRatio(`\`check\` on ${label} (CPU time)`, baseline, range(rounds).map(getRatio))

compare('a monorepo, with remedies', 'without them', () => check(monorepo) / check(monorepo, '--format', 'concise'))
compare("a monorepo that holds Foretell's own bundle", 'without it', () => check(withBundle) / check(monorepo))
const { EARLIER: earlier } = process.env
if (earlier)
  compare('a monorepo', 'version 0.3.0', () => check(monorepo) / processorOf([resolve(earlier), 'check'], 1, monorepo))
