/**
 * Finds environment variables that an image ignores, because it uses another name for the same purpose or has no
 * equivalent.
 */
import type { DeploymentFault } from '../deployment.ts'
import type { Container } from './container.ts'
import type { CassandraImage } from './image-name.ts'

type Alternatives = { readonly [variable: string]: string | undefined }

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
    CASSANDRA_AUTHENTICATOR: undefined,
    CASSANDRA_AUTHORIZER: undefined,
    CASSANDRA_PASSWORD_SEEDER: undefined,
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
  if (entryPoint !== 'official' && entryPoint !== 'bitnami') return []
  const { variables, command = [], entryPoint: entryPointArgv = [] } = container
  const commandLine = [...[...entryPointArgv, ...command].map(({ text }) => text), shellCode].join(' ')
  return Object.entries(alternativesByImage[entryPoint]).flatMap(([variable, alternative]) => {
    const definition = variables.get(variable)
    if (!definition || definition.value.text === '' || commandLine.includes(variable)) return []
    if (alternative !== undefined && variables.has(alternative)) return []
    return [{ kind: 'variable-without-effect', span: definition.name, variable, alternative }]
  })
}
