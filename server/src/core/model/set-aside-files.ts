/** Lists the files that some stage leaves out of the clusters on purpose, with its reason. */

import type { Deployment } from '../deployments/deployment.ts'
import { hasHosts, listDeploymentPaths } from '../deployments/deployment-paths.ts'
import { getBasis } from '../source/basis.ts'
import { hasTemplateSuffix, stripTemplateSuffix } from '../source/placeholder.ts'
import { getOriginPath, listOriginFiles } from '../source/rendered-file.ts'
import { baseName } from '../source/source-file.ts'
import { detectFileEncryption } from '../syntax/encrypted-file.ts'
import { detectFileKindByName } from '../syntax/file-kind.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { findLookalikeYamlProduct } from '../syntax/yaml/cassandra-yaml-detection.ts'
import type { Model } from './build-model.ts'
import { describeClient } from './client/client.ts'
import { listClientsWithoutCluster } from './client/client-gaps.ts'
import { listForeignFile } from './joins/describe-basis.ts'
import { listOmittedSchemas } from './keyspace/omitted-schemas.ts'
import { type Backup, hasBackupMark } from './node/backups.ts'
import type { Node } from './node/node.ts'
import { getHostFolder } from './node/node-draft.ts'
import { describeNonNodeRole } from './node/node-role.ts'
import { listCopiedNodeFiles } from './node/non-node-files.ts'

/** A workspace path, with a short reason (`why`) for omitting the file. */
export interface OmittedFile {
  readonly file: string
  readonly why: string
}
interface OmittedNode extends OmittedFile {
  /** The name that the node would have. */
  readonly name: string
}

/** Each list is in path order. */
export interface SetAsideFiles {
  /** Each template represents an unknown number of nodes, hosts or keyspaces. */
  readonly templates: readonly OmittedFile[]
  /** Configuration that is checked but is not a node or host of its own. */
  readonly notNodes: readonly OmittedNode[]
  /** Files that are not checked: they are excluded, or belong to another program that uses the same file name. */
  readonly skipped: readonly OmittedFile[]
}

export function listSetAsideFiles(model: Model, files: readonly ParsedFile[]): SetAsideFiles {
  const { templates: uncounted, deployments, unusedFiles, backups } = model
  const notNodes = uncounted.flatMap(({ name, role, yaml }) =>
    role === 'node' || role === 'template' || !yaml
      ? []
      : { name, file: yaml.file.path, why: describeNonNodeRole(role) },
  )
  const helpers = deployments.flatMap(listHelpers)

  // A file that nodes are rendered from is already listed among the files of those nodes.
  const usedPaths = deployments.flatMap(deployment => (hasHosts(deployment) ? listDeploymentPaths(deployment) : []))
  const listedPaths = new Set([...notNodes.map(({ file }) => file), ...usedPaths])
  const templates = files.flatMap(file =>
    'template' in file && file.template && !file.encryption && !file.file.readError && !listedPaths.has(file.file.path)
      ? { file: file.file.path, why: explainTemplate(file.file.path) }
      : [],
  )

  // A cassandra.yaml that a Dockerfile copies is listed with the templates, because it is not one node's file.
  const imagePaths = new Set(deployments.flatMap(({ kind, usedPaths }) => (kind === 'image' ? [...usedPaths] : [])))
  for (const path of listCopiedNodeFiles(files)) imagePaths.delete(path)
  const imageFiles = files.flatMap(yaml =>
    yaml.kind === 'cassandra-yaml' &&
    !yaml.template &&
    imagePaths.has(yaml.file.path) &&
    !listedPaths.has(yaml.file.path)
      ? { file: yaml.file.path, why: 'it goes into a container image, which can start any number of nodes' }
      : [],
  )

  const skipped = [
    ...listForeignFiles(model),
    ...backups.flatMap(backup =>
      isOfWholeHost(backup) ? [] : { file: backup.parsed.file.path, why: `it is a backup of ${backup.original}` },
    ),
    ...listOmittedSchemas(model, files),
    ...listClientsWithoutCluster(model).map(client => ({
      file: getOriginPath(client.span),
      why: `the contact points of ${describeClient(client)} lead to no cluster here`,
    })),
    ...files.flatMap(({ kind, file }) => {
      const reason =
        kind === 'unrecognised' &&
        file.readError === undefined &&
        !listedPaths.has(file.path) &&
        !model.scriptReaders.has(file)
          ? explainUnrecognized(file.path, file.text)
          : undefined
      return reason === undefined ? [] : { file: file.path, why: reason }
    }),
  ]

  return {
    templates: sortByPath([...templates, ...imageFiles, ...uncounted.flatMap(describeProvisioned)]),
    notNodes: sortByPath([
      ...notNodes,
      ...unusedFiles.map(({ formerNode: _, ...file }) => file),
      ...backups.filter(isOfWholeHost).map(describeBackup),
      ...helpers,
      ...listSnippets(files),
    ]),
    skipped: sortByPath(skipped),
  }
}

const isOfWholeHost = ({ parsed }: Backup): boolean => parsed.kind === 'cassandra-yaml' || parsed.kind === 'wireguard'

function describeBackup({ parsed: { file }, original }: Backup): OmittedNode {
  const folder = baseName(getHostFolder(file.path))
  const name = hasBackupMark(folder) || !hasBackupMark(baseName(file.path)) ? folder : baseName(file.path)
  return { name, file: file.path, why: `is a backup of ${original}, with the same address` }
}

const listSnippets = (files: readonly ParsedFile[]): readonly OmittedNode[] =>
  files.flatMap(file =>
    file.kind === 'wireguard' && file.isPeersOnly
      ? {
          name: baseName(file.file.path).split(/\.conf/i, 1)[0]!,
          file: file.file.path,
          why: 'has no [Interface] section, so it is treated as part of another host’s file',
        }
      : [],
  )

function listForeignFiles({ scriptReaders, foreignClients }: Model): readonly OmittedFile[] {
  const bases = new Map([
    ...[...scriptReaders].map(([file, basis]) => [listOriginFiles(file)[0]!.path, basis] as const),
    ...foreignClients.map(client => [getOriginPath(client.span), getBasis(client)] as const),
  ])
  return [...bases].flatMap(([file, basis]) => listForeignFile(file, basis))
}

/** Lists the helpers that a deployment declares alongside its nodes. */
function listHelpers({ nonNodes }: Deployment): readonly OmittedNode[] {
  return nonNodes.map(({ name, span, reason }) => ({ name, file: getOriginPath(span), why: reason }))
}

function describeProvisioned({ role, yaml }: Node): readonly OmittedFile[] {
  if (role !== 'template' || !yaml?.provisioning || yaml.template) return []
  const { script, action } = yaml.provisioning
  const effect = action === 'fills' ? 'fills it in for each node' : 'copies it to several nodes'
  return [{ file: yaml.file.path, why: `the script ${baseName(script)} ${effect}` }]
}

function explainTemplate(path: string): string {
  return hasTemplateSuffix(path)
    ? `its name ends in ${path.slice(stripTemplateSuffix(path).length)}`
    : 'the settings that identify a node are placeholders'
}

const lookalikeReasons = {
  ansible: 'contains Ansible variables, which no node reads directly',
  'jmx-exporter': 'configures the Prometheus JMX exporter',
  unknown: 'is named like a cassandra.yaml, but contains no Cassandra settings',
}

/** Matches playbooks and task lists, workflows, manifests, Compose files and Helm values. */
const otherProgramPattern = /^(?:- |(?:jobs|stages|apiVersion|services|image|replicaCount):)/m
const ansiblePathPattern = /(?:^|\/)(?:group_vars|host_vars|vars|defaults|tasks)\//

/**
 * Explains why a file was not recognized. Returns undefined for names that any program may use, such as `.conf` and
 * compose files.
 */
function explainUnrecognized(path: string, text: string): string | undefined {
  if (detectFileEncryption(text)) return undefined
  switch (detectFileKindByName(path)) {
    case 'cassandra-yaml': {
      const product = findLookalikeYamlProduct({ path, text })
      // The files of many programs are named after what they manage, as in `cassandra-service.yaml`.
      const isExpected =
        baseName(path) === 'cassandra.yaml' && !otherProgramPattern.test(text) && !ansiblePathPattern.test(path)
      return product || isExpected ? lookalikeReasons[product ?? 'unknown'] : undefined
    }
    case 'jvm-options':
      return 'contains the JVM options of another program'
    case 'cql':
      return 'contains no Cassandra CQL'
    default:
      return undefined
  }
}

export function sortByPath<T extends OmittedFile>(files: readonly T[]): readonly T[] {
  return [...files].sort((a, b) => (a.file < b.file ? -1 : Number(a.file > b.file)))
}
