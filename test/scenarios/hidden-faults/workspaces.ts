/** A healthy cluster of three nodes in several layouts, for tests that add one fault to it. */
import { designCluster, type Files, layouts, open, writeSettings } from '../../support/cluster-layouts.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

export const design = designCluster({ sizes: [3] })
export const schema = { 'mail.cql': design.schema }
export const hostFolders: Files = { ...schema, ...layouts.folders(design) }

export const oneHost: Files = {
  ...schema,
  'etc/cassandra/cassandra.yaml': writeSettings(design, 'listen_address: 10.7.0.1'),
  'etc/cassandra/cassandra-rackdc.properties': 'dc=turku\nrack=row1\n',
}

const workload = 'workloads: [{ keyspace: mail, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [turku] }]\n'
export const stateNodes = (nodes: string): Files => ({
  'foretell.yaml': `authentication: false\n${workload}datacenters:\n  turku: ${nodes}\n`,
})
export const statedAddresses = stateNodes('{ racks: { row1: [10.7.0.1], row2: [10.7.0.2], row3: [10.7.0.3] } }')

const install = (name: string, folder: string): string =>
  `    - template: { src: ${name}.j2, dest: ${folder}/${name} }\n`

export function deployWithAnsible(seeds: readonly string[], tunnel?: string, line = ''): Files {
  return {
    ...schema,
    'inventory.ini': `[ring]\n${design.hosts.map(({ name, address, rack }) => `${name} ansible_host=${address} row=${rack}\n`).join('')}`,
    'deploy.yml': [
      '- hosts: ring\n  tasks:\n',
      install('cassandra.yaml', '/etc/cassandra'),
      install('cassandra-rackdc.properties', '/etc/cassandra'),
      tunnel ? install('wg0.conf', '/etc/wireguard') : '',
    ].join(''),
    'templates/cassandra.yaml.j2': writeSettings(
      { ...design, seeds: [...seeds] },
      `listen_address: {{ ansible_host }}\n${line}`,
    ),
    'templates/cassandra-rackdc.properties.j2': 'dc=turku\nrack={{ row }}\n',
    ...(tunnel && { 'templates/wg0.conf.j2': tunnel }),
  }
}

/** Returns the output with its lines joined, so that a sentence matches wherever it was wrapped. */
export const run = async (command: string, files: Files): Promise<string> =>
  (await runCommand(command.split(' '), Object.entries(files))).output.replace(/\s+/g, ' ')

export const listFindings = (files: Files): readonly string[] =>
  open(files).check.findings.map(({ severity, rule }) => `${severity} ${rule}`)

export const passesGate = (files: Files, node: string): boolean | undefined =>
  open(files).simulate({ lose: [node], failOnOutage: true, allUp: true }).gate?.passed

export const getNodeResult = (files: Files, cluster?: string): string | undefined =>
  open(files)
    .resilience()
    .clusters.find(other => cluster === undefined || other.cluster === cluster)
    ?.scorecard.find(({ failure }) => failure === 'node')?.result
