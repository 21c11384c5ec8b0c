/** A company's repository: six clusters from two Ansible inventories, and twelve services with their migrations. */

export const range = (length: number): number[] => Array.from({ length }, (_, i) => i)
const clusters = ['core', 'events', 'sessions']
const sites = ['east', 'west']
export const monorepoFiles = new Map<string, string>()

const role = 'infra/roles/cassandra'
const comments = range(1200).map(i => `# Line ${i} of the comments that the package's file comes with.\n`)
monorepoFiles.set('infra/site.yml', '- hosts: all\n  roles: [cassandra]\n')
monorepoFiles.set(
  `${role}/tasks/main.yml`,
  ['cassandra.yaml', 'cassandra-rackdc.properties']
    .map(name => `- template: { src: ${name}.j2, dest: /etc/cassandra/${name} }\n`)
    .join(''),
)
monorepoFiles.set(`${role}/templates/cassandra-rackdc.properties.j2`, 'dc={{ site }}\nrack={{ rack }}\n')
monorepoFiles.set(
  `${role}/templates/cassandra.yaml.j2`,
  `cluster_name: {{ cluster }}-{{ stage }}
${comments.join('')}listen_address: {{ ansible_host }}
rpc_address: {{ ansible_host }}
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
authenticator: PasswordAuthenticator
concurrent_reads: {{ reads }}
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
    return `[${name}]\n${hosts.join('')}[${name}:vars]\ncluster=${name}\nreads=32\nseeds=${seeds}\n`
  })
  monorepoFiles.set(`infra/inventories/${stageName}/hosts`, `${groups.join('')}[all:vars]\nstage=${stageName}\n`)
}

for (const service of range(12)) {
  const [folder, cluster] = [`services/service${service}`, service % 3]
  // Every fourth service has a weak replication and a level that waits for the other site, so it gets remedies.
  const [rf, level] = service % 4 === 0 ? [2, 'QUORUM'] : [3, 'LOCAL_QUORUM']
  monorepoFiles.set(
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
    monorepoFiles.set(
      path,
      `${monorepoFiles.get(path) ?? ''}CREATE KEYSPACE ${keyspace} WITH replication = ${replication};\n`,
    )
    const queries = range(8).map(i => `    session.prepare("SELECT body FROM ${keyspace}.t${i} WHERE id = ?");\n`)
    monorepoFiles.set(
      `${folder}/src/${keyspace}/Store.java`,
      `import com.datastax.oss.driver.api.core.CqlSession;\nclass Store {\n  Store(CqlSession session) {\n${queries.join('')}  }\n}\n`,
    )
    for (const i of range(16))
      monorepoFiles.set(
        `${folder}/db/${keyspace}/V${i + 1}__step.cql`,
        i < 8
          ? `CREATE TABLE t${i} (id uuid, at timestamp, body text, PRIMARY KEY (id, at));\n`
          : `ALTER TABLE t${i - 8} ADD note text;\n`,
      )
  }
}
