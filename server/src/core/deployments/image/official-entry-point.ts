/**
 * Simulates docker-entrypoint.sh of the official image. It uses sed to write variables, unquoted, into cassandra.yaml
 * and cassandra-rackdc.properties, on every line that starts with the setting's name.
 */
import { createBuiltInDefaultText, emptyMappedText, type MappedText } from '../../source/mapped-text.ts'
import type { Container } from './container.ts'
import { findContainerVariable, findNonEmptyVariable, getContainerAddress, getSelfSeed } from './container-variables.ts'
import { type EntrypointEditedFile, type LineSubstitution, substituteLines } from './line-substitution.ts'

const seedsLinePattern = /(?<kept>- seeds:)[^\n]*/g
const settingLinePattern = /(?<![^\n])(# )?(?<kept>(?<key>\w+):)[^\n]*/g
const propertyLinePattern = /(?<![^\n])(?<kept>(?<key>\w+)=)[^\n]*/g

const writtenSettings = [
  'broadcast_address',
  'broadcast_rpc_address',
  'cluster_name',
  'endpoint_snitch',
  'listen_address',
  'num_tokens',
  'rpc_address',
  'start_rpc',
]

export function runOfficialEntryPoint(
  container: Container,
  yaml: EntrypointEditedFile,
  rackdc: EntrypointEditedFile,
): void {
  writeValues(container, resolveVariables(container), yaml, rackdc)
}

/** Writes only the variables that are set, without the official image's defaults. */
export function writeExplicitImageVariables(
  container: Container,
  yaml: EntrypointEditedFile,
  rackdc: EntrypointEditedFile,
): void {
  const explicit = [...container.variables].map(
    ([name, { value }]) => [name, value.text === 'auto' ? emptyMappedText : value] as const,
  )
  writeValues(container, new Map(explicit), yaml, rackdc)
}

function writeValues(
  container: Container,
  values: ReadonlyMap<string, MappedText>,
  yaml: EntrypointEditedFile,
  rackdc: EntrypointEditedFile,
): void {
  const createSubstitution = (
    variable: string,
    rest: Omit<LineSubstitution, 'variable' | 'value' | 'script'>,
  ): LineSubstitution => ({
    variable,
    value: values.get(variable) ?? emptyMappedText,
    ...rest,
    script: { isSlashDelimited: true, isQuoted: rest.quote !== '' },
  })

  const seeds = createSubstitution('CASSANDRA_SEEDS', {
    pattern: seedsLinePattern,
    groupCount: 1,
    quote: '"',
    format: 'yaml',
  })
  // Seeds are written even if the value is empty.
  substituteLines(yaml, values.has('CASSANDRA_SEEDS') ? { ...seeds, emptyValueSpan: container.declaration } : seeds)

  for (const key of writtenSettings)
    substituteLines(
      yaml,
      createSubstitution(`CASSANDRA_${key.toUpperCase()}`, {
        pattern: settingLinePattern,
        key,
        groupCount: 2,
        quote: '',
        format: 'yaml',
      }),
    )

  for (const key of ['dc', 'rack'])
    substituteLines(
      rackdc,
      createSubstitution(`CASSANDRA_${key.toUpperCase()}`, {
        pattern: propertyLinePattern,
        key,
        groupCount: 1,
        quote: '',
        format: 'properties',
      }),
    )
}

/** Returns the variables after the script has applied its defaults. An empty variable is not written. */
function resolveVariables(container: Container): ReadonlyMap<string, MappedText> {
  const read = (name: string) => findContainerVariable(container, name)
  const readNonEmpty = (name: string) => findNonEmptyVariable(container, name)
  const containerAddress = getContainerAddress(container)
  const resolveAuto = (value: MappedText) => (value.text === 'auto' ? containerAddress : value)
  const listen = resolveAuto(read('CASSANDRA_LISTEN_ADDRESS') ?? containerAddress)
  const broadcast = resolveAuto(read('CASSANDRA_BROADCAST_ADDRESS') ?? listen)
  const hasLinkName = (container.variables.get('CASSANDRA_NAME')?.value.text ?? '') !== ''
  const getDefaultSeeds = () => {
    if (hasLinkName) return createBuiltInDefaultText('cassandra', container.image.span)
    return broadcast === containerAddress ? getSelfSeed(container) : broadcast
  }
  const values = new Map<string, MappedText>([
    [
      'CASSANDRA_RPC_ADDRESS',
      read('CASSANDRA_RPC_ADDRESS') ?? createBuiltInDefaultText('0.0.0.0', container.image.span),
    ],
    ['CASSANDRA_LISTEN_ADDRESS', listen],
    ['CASSANDRA_BROADCAST_ADDRESS', broadcast],
    ['CASSANDRA_BROADCAST_RPC_ADDRESS', readNonEmpty('CASSANDRA_BROADCAST_RPC_ADDRESS') ?? broadcast],
    ['CASSANDRA_SEEDS', readNonEmpty('CASSANDRA_SEEDS') ?? getDefaultSeeds()],
  ])
  for (const name of ['CLUSTER_NAME', 'ENDPOINT_SNITCH', 'NUM_TOKENS', 'START_RPC', 'DC', 'RACK'])
    values.set(`CASSANDRA_${name}`, read(`CASSANDRA_${name}`) ?? emptyMappedText)
  return values
}
