/**
 * Generator of random Kustomize projects: a base with two StatefulSets and a CassandraDatacenter, a middle layer, a
 * component, and the overlay `prod`. The same seed gives the same project.
 */
import { stringify } from 'yaml'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { createPicker, type Picker } from '../../../unit/deployments/compare-nodes.ts'

const toYaml = (...documents: readonly unknown[]): string =>
  documents.map(document => stringify(document, { aliasDuplicateObjects: false })).join('---\n')

const statefulSet = (name: string, spec?: object) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name },
  spec,
})
const podSpec = (container: object) => ({ template: { spec: { containers: [{ name: 'cassandra', ...container }] } } })
const datacenter = (spec?: object) => ({
  apiVersion: 'cassandra.datastax.com/v1beta1',
  kind: 'CassandraDatacenter',
  metadata: { name: 'north' },
  spec,
})
const configMap = (name: string, data: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data })

function createBaseSet(name: string, pick: Picker): readonly object[] {
  const labels = { app: 'cassandra', tier: name }
  const container = {
    name: 'cassandra',
    image: pick(['cassandra:4.1', 'cassandra:4.1', 'docker.io/library/cassandra:4.0.9']),
    envFrom: [{ configMapRef: { name: 'settings' } }],
    env: [
      { name: 'CASSANDRA_SEEDS', value: 'hot-0.hot' },
      { name: 'CASSANDRA_RACK', value: `${name}-1` },
      { name: 'CASSANDRA_CLUSTER_NAME', valueFrom: { configMapKeyRef: { name: 'site', key: 'cluster' } } },
    ],
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/cassandra' }],
  }
  const spec = {
    serviceName: name,
    replicas: 2,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [container], volumes: [{ name: 'data', emptyDir: {} }] } },
  }
  return [
    { ...statefulSet(name, spec), metadata: { name, labels, annotations: { role: name } } },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { clusterIP: 'None', selector: labels } },
  ]
}

const variables = {
  CASSANDRA_DC: ['east', 'west'],
  CASSANDRA_RACK: ['r1', 'r2'],
  CASSANDRA_NUM_TOKENS: ['4', '8'],
  MAX_HEAP_SIZE: ['2G', '4G'],
}

function pickVariable(pick: Picker): { readonly name: string; readonly value: string } {
  const [name, values] = pick(Object.entries(variables))
  return { name, value: pick(values) }
}

function pickSetPatch(pick: Picker): object {
  const name = pick(['hot', 'cold'])
  const claim = { name: 'data', emptyDir: null, persistentVolumeClaim: { claimName: 'data' } }
  return pick([
    statefulSet(name, { replicas: pick([1, 3]) }),
    statefulSet(name, podSpec({ env: [pickVariable(pick)] })),
    statefulSet(name, podSpec({ env: [pickVariable(pick)], image: 'cassandra:5.0.2' })),
    statefulSet(name, podSpec({ env: [{ name: 'CASSANDRA_RACK', $patch: 'delete' }] })),
    statefulSet(name, podSpec({ env: [{ $patch: 'replace' }, pickVariable(pick)] })),
    statefulSet(name, podSpec({ env: [{ name: 'CASSANDRA_CLUSTER_NAME', value: 'patched', valueFrom: null }] })),
    statefulSet(name, podSpec({ envFrom: [] })),
    statefulSet(name, { template: { spec: { volumes: [claim] } } }),
    statefulSet(name, { replicas: null }),
  ])
}

function pickMergePatch(pick: Picker): object {
  return pick([
    pickSetPatch(pick),
    pickSetPatch(pick),
    pickSetPatch(pick),
    configMap('site', { cluster: pick(['blue', 'green']) }),
    datacenter({ size: pick([2, 4]), config: { 'cassandra-yaml': { concurrent_reads: pick([64, null]) } } }),
    datacenter({ racks: [{ name: pick(['x', 'y']) }] }),
    { ...pick([statefulSet('cold'), datacenter()]), $patch: 'delete' },
  ])
}

function pickOperation(pick: Picker): object {
  const env = '/spec/template/spec/containers/0/env'
  const common = [
    { op: 'add', path: '/spec/replicas', value: pick([1, 3]) },
    { op: 'add', path: `${env}/${pick(['-', '0'])}`, value: pickVariable(pick) },
    { op: 'replace', path: `${env}/${pick([0, 1])}`, value: pickVariable(pick) },
    { op: 'replace', path: '/spec/template/spec/containers/0/image', value: 'cassandra:4.1.8' },
    { op: 'remove', path: `${env}/1` },
    { op: 'add', path: '/metadata/labels/tier', value: 'hot' },
  ]
  return pick([...common, ...common, { op: 'copy', from: `${env}/0`, path: `${env}/-` }])
}

const pickTarget = (pick: Picker): object => ({
  kind: 'StatefulSet',
  ...pick([
    {},
    { name: 'hot' },
    { name: 'hot|cold' },
    { name: '.*ol.*' },
    { name: 'ho' },
    { labelSelector: pick(['tier=hot', 'tier!=hot', 'tier in (cold, warm)', 'stage', '!stage']) },
    { annotationSelector: 'role=cold' },
    { namespace: pick(['shop', 'default']) },
    { group: 'apps', version: 'v1' },
  ]),
})

function pickReplacement(pick: Picker): object {
  const source = (key: string) => ({ kind: 'ConfigMap', name: 'site', fieldPath: `data.${key}` })
  const container = 'spec.template.spec.containers.[name=cassandra]'
  const sets = { select: { kind: 'StatefulSet' }, ...pick([{}, { reject: [{ name: 'cold' }] }]) }
  const rack = `${container}.env.[name=CASSANDRA_RACK].value`
  return pick([
    { source: source('zone'), targets: [{ ...sets, fieldPaths: [rack] }] },
    {
      source: source('zone'),
      targets: [{ ...sets, fieldPaths: [rack], options: { delimiter: '-', index: pick([-1, 0, 5]) } }],
    },
    {
      source: source('tag'),
      targets: [{ ...sets, fieldPaths: [`${container}.image`], options: { delimiter: ':', index: 1 } }],
    },
    { source: source('size'), targets: [{ ...sets, fieldPaths: ['spec.replicas'] }] },
    { source: { kind: 'StatefulSet', name: 'hot' }, targets: [{ ...sets, fieldPaths: [rack] }] },
    { source: source('size'), targets: [{ select: { kind: 'CassandraDatacenter' }, fieldPaths: ['spec.size'] }] },
  ])
}

function generateLayer(folder: string, fields: object, pick: Picker): readonly SourceFile[] {
  const files: SourceFile[] = []
  const save = (text: string, extension = 'yaml') => {
    const name = `input${files.length}.${extension}`
    files.push({ path: `${folder}/${name}`, text })
    return name
  }
  const inlineOrFile = (...documents: readonly unknown[]) =>
    pick([true, false]) ? { patch: toYaml(...documents) } : { path: save(toYaml(...documents)) }
  const assign = (quote = pick(['', '"', "'"])) => {
    const { name, value } = pickVariable(pick)
    return `${name}=${quote}${value}${quote}`
  }
  const generatorInputs = [
    () => ({ literals: [assign()] }),
    () => ({ envs: [save(`# ${assign()}\n\n  ${assign(pick(['', '', '"']))}\r\n`, 'env')] }),
    () => ({ files: [`CASSANDRA_DC=${save('south', 'txt')}`] }),
  ]
  const patches = [
    () => inlineOrFile(pickMergePatch(pick)),
    () => inlineOrFile(pickSetPatch(pick), configMap('site', { zone: 'z2' })),
    () => ({ ...inlineOrFile(pickSetPatch(pick)), target: pickTarget(pick) }),
    () => ({ ...inlineOrFile([pickOperation(pick)]), target: pickTarget(pick) }),
  ]
  const features: Readonly<Record<string, () => unknown>> = {
    namePrefix: () => `${folder}-`,
    nameSuffix: () => '-v2',
    namespace: () => pick(['shop', 'data']),
    commonLabels: () => ({ stage: folder }),
    labels: () => [{ pairs: { tier: 'warm' }, includeSelectors: pick([true, false]) }],
    replicas: () => [{ name: pick(['hot', 'cold']), count: pick([1, 3, 4]) }],
    images: () => [
      {
        name: pick(['cassandra', 'docker.io/library/cassandra']),
        ...pick([
          { newTag: '5.0.4' },
          { newName: 'docker.io/library/cassandra' },
          { newName: 'cassandra', newTag: '4.1.9' },
        ]),
      },
    ],
    configMapGenerator: () => [
      { name: 'settings', behavior: pick(['merge', 'merge', 'replace']), ...pick(generatorInputs)() },
    ],
    patches: () => [pick(patches)(), pick(patches)()],
    patchesStrategicMerge: () => [pick([save, (text: string) => text])(toYaml(pickMergePatch(pick)))],
    patchesJson6902: () => [
      {
        ...inlineOrFile([pickOperation(pick)]),
        target: { group: 'apps', version: 'v1', kind: 'StatefulSet', name: 'hot' },
      },
    ],
    replacements: () => [pick([true, false]) ? pickReplacement(pick) : { path: save(toYaml(pickReplacement(pick))) }],
  }
  const chosen = Object.entries(features).filter(([name]) => pick([0, 1, 2, 3, 4]) < (name === 'patches' ? 3 : 1))
  const kustomization = { ...fields, ...Object.fromEntries(chosen.map(([name, generate]) => [name, generate()])) }
  return [...files, { path: `${folder}/kustomization.yaml`, text: toYaml(kustomization) }]
}

export function generateKustomizeProject(seed: number): readonly SourceFile[] {
  const pick = createPicker(seed)
  const literals = ['CASSANDRA_DC=dc1', 'CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch']
  const base = {
    resources: ['sets.yaml', 'north.yaml', 'site.yaml'],
    configMapGenerator: [{ name: 'settings', literals }],
  }
  const north = datacenter({
    clusterName: 'archive',
    serverType: 'cassandra',
    serverVersion: '4.1.8',
    size: 2,
    racks: [{ name: 'a' }, { name: 'b' }],
    config: { 'cassandra-yaml': { num_tokens: 8, concurrent_reads: 16 } },
  })
  const [hasMiddle, hasComponent] = [pick([true, false]), pick([true, false])]
  const overlay = {
    resources: [hasMiddle ? '../middle' : '../base'],
    ...(hasComponent ? { components: ['../part'] } : {}),
  }
  const component = { apiVersion: 'kustomize.config.k8s.io/v1alpha1', kind: 'Component' }
  return [
    { path: 'base/kustomization.yaml', text: toYaml(base) },
    { path: 'base/sets.yaml', text: toYaml(...createBaseSet('hot', pick), ...createBaseSet('cold', pick)) },
    { path: 'base/north.yaml', text: toYaml(north) },
    {
      path: 'base/site.yaml',
      text: toYaml(configMap('site', { cluster: 'orders', zone: 'z1', size: '3', tag: '4.0.17' })),
    },
    ...(hasMiddle ? generateLayer('middle', { resources: ['../base'] }, pick) : []),
    ...(hasComponent ? generateLayer('part', component, pick) : []),
    ...generateLayer('prod', overlay, pick),
  ]
}
