/** The options of every procedure for the Compose, K8ssandra and Ansible samples. */

export interface DeployedSample {
  readonly sample: string
  readonly options: Readonly<Record<string, string>>
  /** The procedures that do not apply, each with a part of the reason that the operator is given. */
  readonly declined: Readonly<Record<string, string>>
}

const noMesh = { 'add-site': 'WireGuard mesh', 'rotate-key': 'No WireGuard', 'change-mtu': 'No WireGuard' }
const meshOptions = { 'add-site': '--dc milan --new gw1=10.80.0.91,,203.0.113.9', 'change-mtu': '--to 1380' }

export const deployedSamples: readonly DeployedSample[] = [
  {
    sample: 'compose-two-datacenters',
    options: {
      ...meshOptions,
      'add-datacenter': '--dc madrid --new mad1=,r1 --new mad2=,r2 --new mad3=,r3',
      'remove-datacenter': '--dc frankfurt',
      'switch-clients': '--dc amsterdam --to frankfurt',
      'add-node': '--dc amsterdam --new ams4=,r1',
      'replace-node': '--node ams1',
      decommission: '--node ams1',
      'remove-node': '--node ams1',
      'change-factor': '--keyspace orders --dc amsterdam --to 2',
      upgrade: '--to 6.0',
      'change-seeds': '--to ams1,fra1',
      'change-address': '--node ams1 --to 10.0.0.9',
      'change-client-port': '--to 9142',
      'rotate-key': '--node ams1',
    },
    declined: {
      ...noMesh,
      'change-strategy': 'No keyspace',
      'change-address': 'no fixed addresses',
      'change-snitch': 'already uses',
    },
  },
  {
    sample: 'k8ssandra-two-datacenters',
    options: {
      ...meshOptions,
      'add-datacenter': '--dc north --new a --new b --new c',
      'remove-datacenter': '--dc west',
      'switch-clients': '--dc east --to west',
      'add-node': '--dc east --new a --new b --new c',
      'replace-node': '--node ledger-east-r1-sts-0',
      decommission: '--node ledger-east-r3-sts-1',
      'remove-node': '--node ledger-east-r1-sts-0',
      'change-factor': '--keyspace accounts --dc west --to 2',
      upgrade: '--to 5.0.4',
      'change-seeds': '--to ledger-east-r1-sts-0',
      'change-address': '--node ledger-east-r1-sts-0 --to 10.0.0.9',
      'change-client-port': '--to 9142',
      'rotate-key': '--node ledger-east-r1-sts-0',
    },
    declined: {
      ...noMesh,
      'change-strategy': 'No keyspace',
      login: 'already enabled',
      'remove-node': 'recreates every pod',
      'change-seeds': 'chooses the seeds itself',
      'change-address': 'no fixed addresses',
      'change-client-port': 'port 9042',
      'change-snitch': 'already uses',
    },
  },
  {
    sample: 'ansible-mesh',
    options: {
      ...meshOptions,
      'add-datacenter':
        '--dc west --new w1=10.80.0.31,r1,192.0.2.31 --new w2=10.80.0.32,r2,192.0.2.32 --new w3=10.80.0.33,r3,192.0.2.33',
      'remove-datacenter': '--dc south',
      'switch-clients': '--dc north --to south',
      'add-node': '--dc north --new n4=10.80.0.14,r1,198.51.100.14',
      'replace-node': '--node n1 --to 10.80.0.19',
      decommission: '--node n1',
      'remove-node': '--node n1',
      'change-factor': '--keyspace accounts --dc north --to 2',
      upgrade: '--to 5.0',
      'change-seeds': '--to 10.80.0.13,10.80.0.23',
      'change-address': '--node n1 --to 10.80.0.19',
      'change-client-port': '--to 9142',
      'rotate-key': '--node n1',
    },
    declined: { login: 'already enabled', 'change-snitch': 'already uses' },
  },
]
