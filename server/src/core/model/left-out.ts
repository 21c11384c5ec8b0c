/** What a workspace holds and no cluster does, and why: templates, files that are no node, files that are not read. */
import type { Deployment } from '../deployments/deployment.ts'
import { pathsBehind } from '../deployments/paths-behind.ts'
import { hasTemplateSuffix, withoutTemplateSuffix } from '../source/placeholder.ts'
import { writtenAt } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import { encryptionOf } from '../syntax/encrypted-file.ts'
import { kindByName } from '../syntax/file-kind.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { findOwnerOfLookalike } from '../syntax/yaml/cassandra-yaml-recognition.ts'
import type { Model } from './build-model.ts'
import { listLeftOutSchemas } from './keyspace/left-out-schemas.ts'
import type { Node } from './node/node.ts'
import { reasonOf } from './node/standing.ts'

/** A file by its path in the workspace, and the reason in a few words. */
export interface LeftOutFile {
  readonly file: string
  readonly why: string
}
export interface LeftOutNode extends LeftOutFile {
  /** What the node would be called. */
  readonly name: string
}

/** As `foretell nodes --format json` has them, each in path order. */
export interface LeftOut {
  /** Each stands for an unknown number of nodes, hosts or keyspaces. */
  readonly templates: readonly LeftOutFile[]
  /** Configuration that is judged, and is no node or host of its own. */
  readonly notNodes: readonly LeftOutNode[]
  /** Not judged: excluded, or another program's by the same name. */
  readonly skipped: readonly LeftOutFile[]
}

/** Of a model; `excluded` is what foretell.yaml takes out. */
export function leftOutOf(model: Model, files: readonly ParsedFile[], excluded: readonly ParsedFile[]): LeftOut {
  const { templates: uncounted, deployments, unusedFiles } = model
  const notNodes = uncounted.flatMap(({ name, standing, yaml }) =>
    standing === 'node' || standing === 'template' || !yaml
      ? []
      : { name, file: yaml.file.path, why: reasonOf(standing) },
  )
  const declared = deployments.flatMap(noNodesOf)
  // Nodes that are made from a file have it among theirs.
  const used = deployments.flatMap(deployment => (deployment.nodes.length > 0 ? pathsBehind(deployment) : []))
  const named = new Set([...notNodes.map(({ file }) => file), ...used])
  const templates = files.flatMap(file =>
    'template' in file && file.template && !file.encryption && !named.has(file.file.path)
      ? { file: file.file.path, why: whyTemplate(file.file.path) }
      : [],
  )
  const inImages = new Set(deployments.flatMap(({ form, uses }) => (form === 'image' ? [...uses] : [])))
  const imageFiles = files.flatMap(yaml =>
    yaml.kind === 'cassandra-yaml' && !yaml.template && inImages.has(yaml.file.path) && !named.has(yaml.file.path)
      ? { file: yaml.file.path, why: 'it goes into a container image, which can start any number of nodes' }
      : [],
  )
  const snippets = files.flatMap(file =>
    file.kind === 'wireguard' && file.isPeersOnly
      ? {
          name: baseName(file.file.path).split(/\.conf/i, 1)[0]!,
          file: file.file.path,
          why: 'has no [Interface]: a part of another host’s file',
        }
      : [],
  )
  const skipped = [
    ...listLeftOutSchemas(model, files),
    ...excluded.map(({ file }) => ({ file: file.path, why: 'foretell.yaml excludes it' })),
    ...files.flatMap(({ kind, file }) => {
      const why = kind === 'unrecognised' && !named.has(file.path) ? whyUnrecognised(file.path, file.text) : undefined
      return why === undefined ? [] : { file: file.path, why }
    }),
  ]
  return {
    templates: inPathOrder([...templates, ...imageFiles, ...uncounted.flatMap(describeProvisioned)]),
    notNodes: inPathOrder([...notNodes, ...unusedFiles, ...declared, ...snippets]),
    skipped: inPathOrder(skipped),
  }
}

/** Helpers that are declared beside nodes. */
function noNodesOf({ noNodes }: Deployment): readonly LeftOutNode[] {
  return noNodes.map(({ name, span, why }) => ({ name, file: writtenAt(span).file.path, why }))
}

function describeProvisioned({ standing, yaml }: Node): readonly LeftOutFile[] {
  if (standing !== 'template' || !yaml?.provisioning || yaml.template) return []
  const { script, action } = yaml.provisioning
  const effect = action === 'fills' ? 'fills it in for each node' : 'gives it to several nodes'
  return [{ file: yaml.file.path, why: `the script ${baseName(script)} ${effect}` }]
}

function whyTemplate(path: string): string {
  return hasTemplateSuffix(path)
    ? `its name ends in ${path.slice(withoutTemplateSuffix(path).length)}`
    : 'placeholders stand where a node would say who it is'
}

const lookalikeReasons = {
  ansible: 'variables of Ansible, which no node reads directly',
  'jmx-exporter': 'configuration of the Prometheus JMX exporter',
  unknown: 'named like a cassandra.yaml, but holds none of its settings',
}

/** Silent on names that every program may use: `.conf`, compose files. */
function whyUnrecognised(path: string, text: string): string | undefined {
  if (encryptionOf(text)) return undefined
  switch (kindByName(path)) {
    case 'cassandra-yaml':
      return lookalikeReasons[findOwnerOfLookalike({ path, text }) ?? 'unknown']
    case 'jvm-options':
      return 'options of another program'
    case 'cql':
      return 'holds no CQL of Cassandra'
    default:
      return undefined
  }
}

function inPathOrder<T extends LeftOutFile>(files: readonly T[]): readonly T[] {
  return [...files].sort((a, b) => (a.file < b.file ? -1 : Number(a.file > b.file)))
}
