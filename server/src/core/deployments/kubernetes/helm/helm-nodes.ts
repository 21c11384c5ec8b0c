/** Adds what only a Helm release knows to the deployments that were read from its objects. */

import { memoize } from '../../../cache/memoize.ts'
import { allAspects } from '../../../source/not-analyzed.ts'
import type { RenderedFile } from '../../../source/rendered-file.ts'
import type { Span } from '../../../source/span.ts'
import type { DeployedNode, Deployment } from '../../deployment.ts'
import type { HelmFacts } from '../../runtime-facts.ts'
import { listNotAnalyzed, type SkippedInput } from '../../skipped-input.ts'
import { extractCqlFromObject } from '../manifest-schemas.ts'
import type { KubernetesObject } from '../objects.ts'
import { findManifestField, readKubernetesListField } from '../resource-fields.ts'
import { buildChartObject } from './object-builder.ts'
import type { HelmRelease } from './release.ts'

interface ReleaseDetails {
  readonly facts: HelmFacts
  readonly schemas: readonly RenderedFile[]
}

export interface HelmOutput {
  readonly objects: readonly KubernetesObject[]
  /** By the span that the nodes of each release are declared at. */
  readonly releases: ReadonlyMap<Span, ReleaseDetails>
  readonly skipped: readonly SkippedInput[]
  readonly usedPaths: ReadonlySet<string>
}

/** The first of the release's objects declares its nodes. */
export function describeRelease(release: HelmRelease, objects: readonly KubernetesObject[]): [Span, ReleaseDetails][] {
  const [workload] = objects
  if (!workload) return []
  const { root, kind, group, name, namespace } = workload
  const containers = readKubernetesListField(root, 'spec', 'template', 'spec', 'containers').map(container => ({
    readinessProbe: findManifestField(container, 'readinessProbe'),
  }))
  const spec = { updateStrategy: findManifestField(root, 'spec', 'updateStrategy'), template: { spec: { containers } } }
  const facts: HelmFacts = {
    workload: buildChartObject({ ...release, namespace }, { kind, group, name: name.value }, { spec }),
    assumedName: release.overlays ? undefined : release.name,
  }
  const schemas = objects.filter(object => object.kind === 'ConfigMap').flatMap(extractCqlFromObject)
  return [[name.span, { facts, schemas }]]
}

/** The K8ssandra chart has values for only a few settings. */
const k8ssandraSettings = { kind: 'field', name: 'cassandra.cassandraYamlConfigMap' } as const

const addFacts = memoize((helm: HelmFacts) =>
  memoize(
    (node: DeployedNode): DeployedNode => ({
      ...node,
      helm,
      ...(node.operator ? { settingsLocation: k8ssandraSettings } : {}),
    }),
  ),
)

/** Also adds a deployment without nodes, for the files that were used and the input that was skipped. */
export function addHelmOutput(
  deployments: readonly Deployment[],
  { releases, skipped, usedPaths }: HelmOutput,
): readonly Deployment[] {
  if (usedPaths.size + skipped.length + releases.size === 0) return deployments
  const completed = deployments.map(deployment => {
    const own = new Set(deployment.nodes.flatMap(({ span }) => releases.get(span) ?? []))
    if (own.size === 0) return deployment
    const nodes = deployment.nodes.map(node => {
      const facts = releases.get(node.span)?.facts
      return facts ? addFacts(facts)(node) : node
    })
    const schemas = [...deployment.schemas, ...[...own].flatMap(release => release.schemas)]
    const nodeGroups = (deployment.nodeGroups ?? []).map(group => ({ ...group, isFromChart: true }))
    return { ...deployment, nodes, schemas, nodeGroups }
  })
  const notAnalyzed = listNotAnalyzed(skipped, allAspects)
  return [
    ...completed,
    { kind: 'kubernetes', scope: 'helm', nodes: [], nonNodes: [], schemas: [], usedPaths, notAnalyzed },
  ]
}
