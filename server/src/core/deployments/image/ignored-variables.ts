/**
 * Finds environment variables that an image ignores, because they are misspelled, or because the image uses another
 * name for the same purpose or has no equivalent.
 */
import { memoizeByText } from '../../cache/lru-cache.ts'
import { findNamedProtection } from '../../catalog/protection-names.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import type { DeploymentFault } from '../deployment.ts'
import type { Container } from './container.ts'
import type { CassandraImage } from './image-name.ts'
import { listImageVariables } from './image-variables.ts'

type Alternatives = { readonly [variable: string]: string }

const alternativesByImage: { readonly [image in 'official' | 'bitnami']: Alternatives } = {
  official: {
    CASSANDRA_DATACENTER: 'CASSANDRA_DC',
    CASSANDRA_DATA_CENTER: 'CASSANDRA_DC',
    CASSANDRA_DC_NAME: 'CASSANDRA_DC',
    CASSANDRA_RACK_NAME: 'CASSANDRA_RACK',
    CASSANDRA_SNITCH: 'CASSANDRA_ENDPOINT_SNITCH',
    CASSANDRA_SEED: 'CASSANDRA_SEEDS',
    CASSANDRA_SEED_NODES: 'CASSANDRA_SEEDS',
    CASSANDRA_CLUSTER: 'CASSANDRA_CLUSTER_NAME',
    CASSANDRA_CLUSTERNAME: 'CASSANDRA_CLUSTER_NAME',
    CASSANDRA_TOKENS: 'CASSANDRA_NUM_TOKENS',
  },
  bitnami: {
    CASSANDRA_DC: 'CASSANDRA_DATACENTER',
    CASSANDRA_DATA_CENTER: 'CASSANDRA_DATACENTER',
    CASSANDRA_SNITCH: 'CASSANDRA_ENDPOINT_SNITCH',
    CASSANDRA_SEED: 'CASSANDRA_SEEDS',
    CASSANDRA_CLUSTER: 'CASSANDRA_CLUSTER_NAME',
    CASSANDRA_CLUSTERNAME: 'CASSANDRA_CLUSTER_NAME',
    CASSANDRA_TOKENS: 'CASSANDRA_NUM_TOKENS',
    CASSANDRA_LISTEN_ADDRESS: 'CASSANDRA_HOST',
    CASSANDRA_USERNAME: 'CASSANDRA_USER',
  },
}

/**
 * Reports each ignored variable, unless the correct variable is also set or the container's command reads the variable
 * itself.
 */
export function findIgnoredImageVariables(
  container: Container,
  entryPoint: CassandraImage['entryPoint'],
  shellCode: string,
): readonly DeploymentFault[] {
  const { variables, command = [], entryPoint: entryPointArgv = [] } = container
  const commandLine = [...[...entryPointArgv, ...command].map(({ text }) => text), shellCode].join(' ')
  return [...variables].flatMap(([variable, { name: span, value }]): DeploymentFault[] => {
    const fault = { kind: 'variable-without-effect', span, variable, value: reduceValue(variable, value.text) } as const
    if (/^\w+ +$/.test(variable)) return [{ ...fault, alternative: variable.trimEnd() }]
    // The rest of such a name is the value, which may be a secret.
    const beforeColon = /^(CASSANDRA_\w+|MAX_HEAP_SIZE|HEAP_NEWSIZE):/.exec(variable)?.[1]
    if (beforeColon) return [{ ...fault, variable: `${beforeColon}:`, alternative: beforeColon }]
    if (entryPoint !== 'official' && entryPoint !== 'bitnami') return []
    if (value.text === '' || commandLine.includes(variable)) return []
    const alternatives = alternativesByImage[entryPoint]
    const isListed = Object.hasOwn(alternatives, variable)
    const alternative = isListed ? alternatives[variable] : findIntendedVariable(`${entryPoint} ${variable}`)
    if (alternative !== undefined) return variables.has(alternative) ? [] : [{ ...fault, alternative }]
    return isUnreadProtection(entryPoint, variable) ? [{ ...fault, alternative }] : []
  })
}

/** The official image has no variable for authentication or TLS. */
const isUnreadProtection = (entryPoint: CassandraImage['entryPoint'], variable: string): boolean =>
  entryPoint === 'official' && variable.startsWith('CASSANDRA_') && findNamedProtection(variable) !== undefined

const offValues: ReadonlySet<string> = new Set(['false', 'no', 'off', 'none', '0'])

/** The value of a variable for a protection may be a secret, so a fault keeps only `on` or `off`. */
function reduceValue(variable: string, value: string): string {
  if (findNamedProtection(variable) === undefined) return value
  return offValues.has(value.toLowerCase()) || value.includes('AllowAll') ? 'off' : 'on'
}

/** Finds the variable of an image that a name is a misspelling of. The key is the image and the name. */
const findIntendedVariable = memoizeByText(10_000, (key): string | undefined => {
  const [entryPoint, name = ''] = key.split(' ')
  const isBitnami = entryPoint === 'bitnami'
  const candidates = [
    ...listImageVariables(isBitnami ? 'bitnami' : 'official').map(variable => variable.name),
    ...(isBitnami ? ['CASSANDRA_PASSWORD_SEEDER'] : []),
  ]
  return candidates.includes(name) ? undefined : candidates.find(candidate => isMisspelling(name, candidate))
})

/** A short name must match exactly after its prefix, because CASSANDRA_DB is not a misspelling of CASSANDRA_DC. */
function isMisspelling(name: string, candidate: string): boolean {
  const [written, intended] = [name, candidate].map(text => text.toUpperCase().replace(/[-_.]/g, '')) as [
    string,
    string,
  ]
  const suffix = intended.replace(/^CASSANDRA/, '')
  // The variables of cassandra-env.sh have no prefix.
  if (written === `CASSANDRA${intended}`) return true
  if (suffix.length < 5 && !written.endsWith(suffix)) return false
  const maxDistance = suffix.length < 12 ? 1 : 2
  return computeEditDistance(written, intended, maxDistance + 1) <= maxDistance
}
