/** Builds the Compose files, manifests and operator resources for the tests of the container rules. */
import { describe, expect, it } from 'vitest'
import { getFindings } from '../../support/check.ts'

export type Fields = Readonly<Record<string, unknown>>

const toJson = (value: unknown) => JSON.stringify(value, undefined, 2)

export function compose(services: Readonly<Record<string, Fields>>, topLevel: Fields = {}): string {
  const withImage = Object.entries(services).map(([name, service]) => [name, { image: 'cassandra:4.1', ...service }])
  return `#- compose.yaml\n${toYaml({ services: Object.fromEntries(withImage), ...topLevel })}`
}

const toYaml = (fields: Fields) =>
  Object.entries(fields)
    .map(([key, value]) => `${key}: ${typeof value === 'string' ? value : toJson(value).replaceAll('\n', '\n  ')}\n`)
    .join('')

interface Workload {
  readonly seeds?: string
  readonly kind?: string
  readonly spec?: Fields
  readonly pod?: Fields
  readonly container?: Fields
  readonly service?: Fields
}

export function manifest({ seeds = 'db-0.db', kind = 'StatefulSet', spec, pod, container, service }: Workload): string {
  const metadata = { name: 'db', namespace: 'shop' }
  const env = [{ name: 'CASSANDRA_SEEDS', value: seeds }]
  const template = {
    metadata: { labels: { app: 'db' } },
    spec: { containers: [{ name: 'cassandra', image: 'cassandra:4.1', env, ...container }], ...pod },
  }
  const serviceName = kind === 'StatefulSet' ? { serviceName: 'db' } : {}
  const serviceSpec = { clusterIP: 'None', selector: { app: 'db' }, ...service }
  return [
    '#- db.yaml\n',
    toYaml({ apiVersion: 'v1', kind: 'Service', metadata, spec: serviceSpec }),
    '---\n',
    toYaml({ apiVersion: 'apps/v1', kind, metadata, spec: { ...serviceName, replicas: 3, template, ...spec } }),
  ].join('')
}

const operator = (kind: string, spec: Fields) => {
  const apiVersion = kind === 'K8ssandraCluster' ? 'k8ssandra.io/v1alpha1' : 'cassandra.datastax.com/v1beta1'
  return `#- cluster.yaml\n${toYaml({ apiVersion, kind, metadata: { name: 'shop' }, spec })}`
}
export const k8ssandra = (fields: Fields, datacenter: Fields = {}) =>
  operator('K8ssandraCluster', {
    cassandra: {
      serverVersion: '5.0.4',
      datacenters: [{ metadata: { name: 'dc1' }, size: 3, ...datacenter }],
      ...fields,
    },
  })
export const cassOperator = (fields: Fields) =>
  operator('CassandraDatacenter', {
    clusterName: 'shop',
    serverType: 'cassandra',
    serverVersion: '5.0.4',
    size: 3,
    ...fields,
  })

/** Each case is a name, a fixture, and text of the only finding. Without the text, the rule must report nothing. */
export function describeRule(rule: string, cases: readonly (readonly [string, string, string?])[]): void {
  describe(rule, () => {
    for (const [name, fixture, expected] of cases)
      it(name, () => {
        const messages = getFindings(rule, fixture).map(({ severity, message }) => `${severity}: ${message}`)
        expect(messages).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)])
      })
  })
}
