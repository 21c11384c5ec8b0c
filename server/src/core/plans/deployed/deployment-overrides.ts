/**
 * Lets a plan edit the nodes of a deployment in memory.
 *
 * Many steps cannot be written to a Compose file, an inventory or a manifest, such as a setting for only one host.
 * The rendered files of the nodes are then overridden, so that the step is still checked and simulated.
 */
import type { DeployedNode, Deployment } from '../../deployments/deployment.ts'
import { computeLineEdits } from '../../source/line-diff.ts'
import { createRenderedFileBuilder, isRendered, type RenderedFile } from '../../source/rendered-file.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface DeploymentOverrides {
  /** Replaces declared nodes, by `getDeployedNodeKey`. An empty list removes a node, and a longer one adds nodes. */
  readonly nodes: ReadonlyMap<string, readonly DeployedNode[]>
  /** Replaces embedded CQL, by path. */
  readonly schemas: ReadonlyMap<string, RenderedFile>
}

export const noOverrides: DeploymentOverrides = { nodes: new Map(), schemas: new Map() }

export const getDeployedNodeKey = (
  { kind, scope }: Pick<Deployment, 'kind' | 'scope'>,
  { name }: DeployedNode,
): string => JSON.stringify([kind, scope, name])

export function applyOverrides(snapshot: Snapshot, { nodes, schemas }: DeploymentOverrides): Snapshot {
  return snapshot.withDeployments(deployment => ({
    ...deployment,
    nodes: deployment.nodes.flatMap(node => nodes.get(getDeployedNodeKey(deployment, node)) ?? giveOwnFiles(node)),
    schemas: deployment.schemas.map(schema => schemas.get(schema.path) ?? schema),
  }))
}

/** Replaces each workspace file that a node uses unchanged by a rendered copy, because other nodes may share it. */
function giveOwnFiles(node: DeployedNode): DeployedNode {
  return mapDeployedFiles(node, file => {
    if (isRendered(file)) return file
    const builder = createRenderedFileBuilder()
    builder.appendVerbatim(createSpan(file, 0, file.text.length))
    return builder.build(`${node.span.file.path}/${node.name}/${baseName(file.path)}`, node.span)
  })
}

export function mapDeployedFiles(node: DeployedNode, map: (file: SourceFile) => SourceFile): DeployedNode {
  const { cassandraYaml, rackdc, topology, environmentScript, jvmOptions, wireguard } = node
  return {
    ...node,
    ...(cassandraYaml && { cassandraYaml: map(cassandraYaml) }),
    ...(rackdc && { rackdc: map(rackdc) }),
    ...(topology && { topology: map(topology) }),
    ...(environmentScript && { environmentScript: map(environmentScript) }),
    ...(jvmOptions && { jvmOptions: jvmOptions.map(map) }),
    ...(wireguard && { wireguard: wireguard.map(map) }),
  }
}

/** Returns a rendered file with a new text. Unchanged lines keep their origins, and new lines get `declaration`. */
export function reviseRenderedFile(file: SourceFile, { path, text }: SourceFile, declaration: Span): RenderedFile {
  const builder = createRenderedFileBuilder()
  let offset = 0
  // Copies segment by segment, because only a whole segment can be a default of the image or operator.
  const copyUpTo = (limit: number) => {
    const boundaries = (isRendered(file) ? file.segments : []).map(({ end }) => end)
    for (const end of [...boundaries.filter(boundary => boundary > offset && boundary < limit), limit]) {
      builder.appendVerbatim(createSpan(file, offset, end))
      offset = end
    }
  }
  for (const { span, newText } of computeLineEdits(file, text)) {
    copyUpTo(span.start)
    builder.appendComputed(newText, declaration)
    offset = span.end
  }
  copyUpTo(file.text.length)
  return builder.build(path, declaration)
}

/**
 * Creates a check for the paths of rendered files. The files of a new host count too, if they are laid out like the
 * rendered files of an existing one.
 */
export function createRenderedPathCheck({ renderedFiles }: Snapshot, newHosts: readonly string[]) {
  const paths = new Set(renderedFiles.map(({ file }) => file.path))
  const getLayout = (path: string) => `${path.split('/').length} ${baseName(path)}`
  const nodeFolders = new Set([...paths].filter(path => baseName(path) === 'cassandra.yaml').map(dirName))
  const layouts = new Set([...paths].map(getLayout))
  return (path: string): boolean =>
    paths.has(path) ||
    nodeFolders.has(dirName(path)) ||
    (newHosts.includes(baseName(dirName(path))) && layouts.has(getLayout(path)))
}
