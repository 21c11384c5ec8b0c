/**
 * Random environments for the official image's entry point, combined with configuration files that it handles more or
 * less well.
 *
 * The seed is fixed, so only the results of the real script need to be recorded.
 */

export interface EntryPointInput {
  readonly yaml: string
  readonly rackdc: string
  readonly environment: Readonly<Record<string, string>>
}

const defaultYaml = `cluster_name: 'Test Cluster'
num_tokens: 16
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      # seeds are separated by commas.
      - seeds: "127.0.0.1:7000"
listen_address: localhost
# broadcast_address: 1.2.3.4
rpc_address: localhost
# broadcast_rpc_address: 1.2.3.4
endpoint_snitch: SimpleSnitch
`

const yamlVariants = [
  defaultYaml,
  defaultYaml,
  // Lines that only resemble those that the script rewrites.
  `#cluster_name: none
  # num_tokens: 4
cluster_name : 'kept'
seed_provider: [{class_name: SimpleSeedProvider, parameters: [{seeds: "a"}]}]
#  listen_address: a
endpoint_snitch: "SimpleSnitch" # here
start_rpc: false`,
  // Duplicate lines and Windows line endings.
  defaultYaml.replaceAll('\n', '\r\n'),
  `${defaultYaml}  - seeds: "x" - seeds: y\ncluster_name: again\n# cluster_name: and again\n`,
]

const rackdcVariants = [
  'dc=dc1\nrack=rack1\n',
  'dc=dc1\nrack=rack1\n',
  '# dc=none\ndc = dc1\n rack=rack1\nrack=rack2\nprefer_local=true',
]

const splitChoices = (text: string): readonly string[] => text.split('|')

const names = [
  ...splitChoices(
    'orders|Ring 9|2024|0x10|R&D|a/b|Prod #1|a: b|a:b|a#b|#a|x/#y|[a]|{a}|*a|&a|- a|-a|!a|%a|@a|~|null|yes|>|"Two Words"',
  ),
  ...splitChoices(
    "'single'|it's|say \"so\"| blank|blank |two  blanks|back\\slash|\\\\|ends\\|x\\1y|x\\2y|x\\3|a\\nb|a\\&b|a\\/b|größe|$HOME|\\$5",
  ),
  '',
  'a|b',
  'a\nb',
  'tab\there',
]
const addresses = splitChoices('auto|10.0.0.1|0.0.0.0|fd00::1|node1|localhost|')
const valuesByVariable: Readonly<Record<string, readonly string[]>> = {
  CASSANDRA_CLUSTER_NAME: names,
  CASSANDRA_DC: names,
  CASSANDRA_RACK: splitChoices('r1|r2|rack 3|'),
  CASSANDRA_ENDPOINT_SNITCH: splitChoices('GossipingPropertyFileSnitch|SimpleSnitch|'),
  CASSANDRA_NUM_TOKENS: splitChoices('8|256|'),
  CASSANDRA_SEEDS: [...splitChoices('n1,n2|10.0.0.1, 10.0.0.2|"n1,n2"|n1&n2|n1/n2|n1\\|'), 'a", "b'],
  CASSANDRA_LISTEN_ADDRESS: addresses,
  CASSANDRA_BROADCAST_ADDRESS: addresses,
  CASSANDRA_BROADCAST_RPC_ADDRESS: addresses,
  CASSANDRA_RPC_ADDRESS: addresses,
  CASSANDRA_START_RPC: splitChoices('true|false'),
  CASSANDRA_NAME: splitChoices('db|'),
  CASSANDRA_DATACENTER: splitChoices('nowhere'),
}

export const entryPointInputs: readonly EntryPointInput[] = generateInputs(2000)

function generateInputs(count: number): readonly EntryPointInput[] {
  let state = 20261218
  const randomInt = (limit: number): number => {
    state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff
    return (state >> 8) % limit
  }
  const pick = <T>(choices: readonly T[]): T => choices[randomInt(choices.length)]!
  return Array.from({ length: count }, () => {
    const rarity = 2 + randomInt(6)
    const chosen = Object.entries(valuesByVariable).filter(() => randomInt(rarity) === 0)
    return {
      yaml: pick(yamlVariants),
      rackdc: pick(rackdcVariants),
      environment: Object.fromEntries(chosen.map(([name, choices]) => [name, pick(choices)])),
    }
  })
}
