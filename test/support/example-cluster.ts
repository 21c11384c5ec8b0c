/** Builds fixtures for tests that vary the settings of a healthy cluster. Rule examples are plain text instead. */
import { healthyCluster } from './fixture.ts'

const healthyYaml = healthyCluster(1, 1).get('dc1/db1/cassandra.yaml')!

/** Values by key. `undefined` removes the key, and `seeds` stands for the whole `seed_provider` block. */
type Settings = Readonly<Record<string, string | undefined>>

/** A `#- cluster: shape` fixture with one patch per node (keyed like `dc1/db3`), followed by `files`. */
export function exampleCluster(shape: string, nodes: Readonly<Record<string, Settings>>, files = ''): string {
  const patches = Object.entries(nodes).flatMap(([node, settings]) =>
    Object.entries(settings).map(([key, value]) => formatPatch(`${node}/cassandra.yaml`, key, value)),
  )
  return `#- cluster: ${shape}\n${patches.join('')}${files}`
}

function formatPatch(path: string, key: string, value: string | undefined): string {
  if (value === undefined) return healthyYaml.includes(`${key}:`) ? `#- ${path} (patch, without ${key})\n` : ''
  if (key !== 'seeds') return `#- ${path} (patch)\n${key}:${value.startsWith('\n') ? '' : ' '}${value}\n`
  return `#- ${path} (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: ${value}
`
}
