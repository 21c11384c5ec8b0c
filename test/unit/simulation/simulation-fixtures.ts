/** Small clusters for the tests of `simulate` and `resilience`, and functions that run these commands on them. */
import { expect } from 'vitest'
import type { ClusterFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import type { ClusterResilience } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import { runCommand } from '../cli/run-command.ts'

export type Files = Record<string, string>

/**
 * Creates the files of a cluster. `topology` gives the rack of each node by datacenter: `{ east: 'abc' }` makes east1,
 * east2 and east3 in racks a, b and c. The first node is the only seed. A rack of `?` means that the node has no rackdc
 * file.
 */
export function createCluster(topology: Record<string, string>, settings = '', version = '5.0'): Files {
  const files: Files = { 'foretell.yaml': `cassandra: "${version}"\n` }
  for (const [index, [datacenter, racks]] of Object.entries(topology).entries())
    for (const [position, rack] of [...racks].entries()) {
      const folder = `${datacenter}${position + 1}`
      files[`${folder}/cassandra.yaml`] = `cluster_name: prod
num_tokens: 16
listen_address: 10.0.${index}.${position + 1}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
${settings.includes('commitlog_sync') ? '' : 'commitlog_sync: periodic\ncommitlog_sync_period_in_ms: 10000\n'}${settings}
`
      if (rack !== '?') files[`${folder}/cassandra-rackdc.properties`] = `dc=${datacenter}\nrack=${rack}\n`
    }
  return files
}

/** Returns the CQL statement for a keyspace. A number as `replication` means SimpleStrategy. */
export function createKeyspace(name: string, replication: Record<string, number> | number): string {
  const options =
    typeof replication === 'number'
      ? `'SimpleStrategy', 'replication_factor': ${replication}`
      : `'NetworkTopologyStrategy', ${Object.entries(replication).map(([datacenter, rf]) => `'${datacenter}': ${rf}`)}`
  return `${name === 'system_auth' ? 'ALTER' : 'CREATE'} KEYSPACE ${name} WITH replication = {'class': ${options}};\n`
}

/** Runs a command and returns its output with wrapped lines rejoined. */
export async function runText(files: Files, command: string): Promise<string> {
  const { output, errorOutput } = await runCommand(command.split(' '), Object.entries(files), { columns: 100 })
  expect(errorOutput).toBe('')
  return output.replace(/\n {4,}/g, ' ')
}

async function runJson<T>(files: Files, command: string): Promise<T> {
  return JSON.parse(await runText(files, `${command.trim()} --format json`))
}

export const simulate = async (files: Files, options: string) =>
  (await runJson<{ clusters: ClusterFailureReport[] }>(files, `simulate ${options}`)).clusters[0]!

export const runResilience = async (files: Files, options = '') =>
  (await runJson<{ clusters: ClusterResilience[] }>(files, `resilience ${options}`)).clusters[0]!

export const runCheck = async (files: Files) =>
  (await runJson<{ findings: { rule: string; severity: string; message: string }[] }>(files, 'check')).findings

/** Returns the distinct verdicts of a simulation. */
export async function listVerdicts(files: Files, options: string): Promise<string[]> {
  return [...new Set((await simulate(files, options)).outcomes.map(({ verdict }) => verdict))]
}
