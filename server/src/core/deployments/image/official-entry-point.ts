/**
 * docker-entrypoint.sh of the official image: it writes variables into cassandra.yaml and cassandra-rackdc.properties
 * with sed, without quotes, wherever a line begins with the setting's name.
 */
import { noText, type PlacedText, shipped } from '../../source/placed-text.ts'
import { type ChangedLine, changeLines, type FileInWork } from './changed-lines.ts'
import type { Container } from './container.ts'
import { addressOf, filledVariable, itselfAsSeed, variableOf } from './variables.ts'

const seedsLine = /(?<kept>- seeds:)[^\n]*/g
const settingLine = /(?<![^\n])(# )?(?<kept>(?<key>\w+):)[^\n]*/g
const propertyLine = /(?<![^\n])(?<kept>(?<key>\w+)=)[^\n]*/g

const settings = [
  'broadcast_address',
  'broadcast_rpc_address',
  'cluster_name',
  'endpoint_snitch',
  'listen_address',
  'num_tokens',
  'rpc_address',
  'start_rpc',
]

export function runOfficialEntryPoint(container: Container, yaml: FileInWork, rackdc: FileInWork): void {
  writeValues(container, valuesOf(container), yaml, rackdc)
}

/** Writes what is set, and none of the official defaults. */
export function writeWhatIsSet(container: Container, yaml: FileInWork, rackdc: FileInWork): void {
  const set = [...container.variables].map(
    ([name, { value }]) => [name, value.text === 'auto' ? noText : value] as const,
  )
  writeValues(container, new Map(set), yaml, rackdc)
}

function writeValues(
  container: Container,
  values: ReadonlyMap<string, PlacedText>,
  yaml: FileInWork,
  rackdc: FileInWork,
): void {
  const line = (variable: string, rest: Omit<ChangedLine, 'variable' | 'value' | 'script'>): ChangedLine => ({
    variable,
    value: values.get(variable) ?? noText,
    ...rest,
    script: { slashEnds: true, isQuoted: rest.quote !== '' },
  })
  const seeds = line('CASSANDRA_SEEDS', { pattern: seedsLine, groups: 1, quote: '"', format: 'yaml' })
  // Those that come to nothing are written, too.
  changeLines(yaml, values.has('CASSANDRA_SEEDS') ? { ...seeds, emptyAt: container.declaration } : seeds)
  for (const key of settings)
    changeLines(
      yaml,
      line(`CASSANDRA_${key.toUpperCase()}`, { pattern: settingLine, key, groups: 2, quote: '', format: 'yaml' }),
    )
  for (const key of ['dc', 'rack'])
    changeLines(
      rackdc,
      line(`CASSANDRA_${key.toUpperCase()}`, {
        pattern: propertyLine,
        key,
        groups: 1,
        quote: '',
        format: 'properties',
      }),
    )
}

/** Variables as the script has them after its defaults; an empty one is written nowhere. */
function valuesOf(container: Container): ReadonlyMap<string, PlacedText> {
  const read = (name: string) => variableOf(container, name)
  const filled = (name: string) => filledVariable(container, name)
  const own = addressOf(container)
  const addressed = (value: PlacedText) => (value.text === 'auto' ? own : value)
  const listen = addressed(read('CASSANDRA_LISTEN_ADDRESS') ?? own)
  const broadcast = addressed(read('CASSANDRA_BROADCAST_ADDRESS') ?? listen)
  const isNamed = (container.variables.get('CASSANDRA_NAME')?.value.text ?? '') !== ''
  const seeds = () => {
    if (isNamed) return shipped('cassandra', container.image.span)
    return broadcast === own ? itselfAsSeed(container) : broadcast
  }
  const values = new Map<string, PlacedText>([
    ['CASSANDRA_RPC_ADDRESS', read('CASSANDRA_RPC_ADDRESS') ?? shipped('0.0.0.0', container.image.span)],
    ['CASSANDRA_LISTEN_ADDRESS', listen],
    ['CASSANDRA_BROADCAST_ADDRESS', broadcast],
    ['CASSANDRA_BROADCAST_RPC_ADDRESS', filled('CASSANDRA_BROADCAST_RPC_ADDRESS') ?? broadcast],
    ['CASSANDRA_SEEDS', filled('CASSANDRA_SEEDS') ?? seeds()],
  ])
  for (const name of ['CLUSTER_NAME', 'ENDPOINT_SNITCH', 'NUM_TOKENS', 'START_RPC', 'DC', 'RACK'])
    values.set(`CASSANDRA_${name}`, read(`CASSANDRA_${name}`) ?? noText)
  return values
}
