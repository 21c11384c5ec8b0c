/**
 * Creates a stand-in node for the configuration files that no known node reads, whatever the reason is: only an image
 * has them, nothing mounts them, or it is unknown what a container does with them. A stand-in is in no cluster, and
 * only shows what Cassandra or Java would reject in its files.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { type CassandraVersion, parseImageVersion } from '../../catalog/cassandra-version.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { certain, getBasis, isUsable, type Joined, likely, onBasis } from '../../source/basis.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import { dirName } from '../../source/source-file.ts'
import { parseFile } from '../../syntax/file-kind.ts'
import { officialImageSettings } from '../../syntax/image-script.ts'
import { markSettingsUnknown } from '../../syntax/image-settings.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { Model } from '../build-model.ts'
import { createNode } from './create-node.ts'
import { resolveDraftVersion, type VersionOverride } from './draft-version.ts'
import { looksPartial, toWholeFile } from './excerpts.ts'
import { findNearestVersion } from './nearest-nodes.ts'
import type { Node } from './node.ts'
import { indexNodesByFile } from './node.ts'
import { addCompanionFile, createDraft, isCompanionFile } from './node-draft.ts'

/** Its basis is certain only if an image installs its files. */
export interface StandIn extends Joined {
  readonly node: Node
}

/** What the deployments say about a file. It has only plain values, so that it can be a cache key. */
interface FileUse {
  readonly isInstalled: boolean
  /** An entry point may write the addresses, the seeds and the like. */
  readonly hasEntryPoint: boolean
  readonly imageVersion: string | undefined
}

const nodeFileKinds: ReadonlySet<ParsedFile['kind']> = new Set([
  'cassandra-yaml',
  'rackdc',
  'topology',
  'jvm-options',
  'cassandra-env',
])

export function listStandIns(
  model: Model,
  files: readonly ParsedFile[],
  getOverride: VersionOverride,
  cache: GenerationalCache,
): readonly StandIn[] {
  const unread = listUnreadFiles(model, files)
  const uses = new Map(unread.map(parsed => [parsed, findUse(parsed.file.path, model.deployments)]))
  const groups = groupBy(unread, parsed => `${dirName(parsed.file.path)} ${JSON.stringify(uses.get(parsed))}`)
  return [...groups.values()].flatMap(splitIntoNodes).map(group => {
    const { path } = group[0]!.file
    const [use, config, override] = [uses.get(group[0]!)!, model.configs.getConfig(path), getOverride(path)]
    const own = { java: config.java, version: findNearestVersion(path, model.clusters, config) }
    const inputs = [...group, JSON.stringify([use, own, override])]
    return cache.getOrCompute(`\0stand-in ${path}`, inputs, () => createStandIn(group, use, own, override))
  })
}

const getReadPaths = memoize(({ nodes, templates }: Model) => new Set([...nodes, ...templates].flatMap(listReadPaths)))

const listUnreadFiles = (model: Model, files: readonly ParsedFile[]): readonly ParsedFile[] =>
  files.filter(({ kind, file }) => nodeFileKinds.has(kind) && !getReadPaths(model).has(file.path))

/** Lists the files that reach no member, although no deployment has them and nothing marks them as unused. */
export function listStrayFiles(model: Model, files: readonly ParsedFile[]): readonly ParsedFile[] {
  const { nodes, templates, deployments, unusedFiles, backups, getPurpose } = model
  if (nodes.length === 0) return []
  const jvmFiles = templates.flatMap(({ yaml, jvmOptions }) => (yaml ? [] : jvmOptions))
  const spares = templates.filter(({ role }) => role === 'spare').flatMap(listReadPaths)
  return [
    ...listUnreadFiles(model, files),
    ...files.filter(({ file }) => spares.includes(file.path) && indexNodesByFile(nodes)(file.path).length === 0),
    ...jvmFiles.filter(({ file }) => indexNodesByFile(nodes)(file.path).length === 0),
  ].filter(
    parsed =>
      !('template' in parsed && parsed.template) &&
      getPurpose(parsed.file.path) !== 'fixture' &&
      !deployments.some(({ usedPaths }) => usedPaths.has(parsed.file.path)) &&
      !backups.some(backup => backup.parsed === parsed) &&
      !unusedFiles.some(({ file }) => dirName(file) === dirName(parsed.file.path)),
  )
}

/**
 * If it is undecided what a container does with its cassandra.yaml and rackdc file, nothing is reported for its copies.
 */
function listReadPaths({ deployed, yaml, rackdc, topology, environmentScript, jvmOptions }: Node): readonly string[] {
  const files = [...(isUsable(getBasis(deployed)) ? [yaml, rackdc] : []), topology, environmentScript, ...jvmOptions]
  return files.flatMap(parsed => (parsed ? listOriginFiles(parsed.file).map(({ path }) => path) : []))
}

function findUse(path: string, deployments: readonly Deployment[]): FileUse {
  const users = deployments.filter(({ usedPaths }) => usedPaths.has(path))
  const installers = users.flatMap(({ image }) => (image?.installedPaths.has(path) ? image : []))
  const versions = new Set(installers.map(({ version }) => version))
  return {
    isInstalled: installers.length > 0,
    hasEntryPoint: users.some(({ kind, image }) => image?.runsEntryPoint ?? kind !== 'ansible'),
    imageVersion: versions.size === 1 ? [...versions][0] : undefined,
  }
}

/** A node has one file of each kind, apart from its JVM options, so variants of a file get stand-ins of their own. */
function splitIntoNodes(files: readonly ParsedFile[]): readonly (readonly ParsedFile[])[] {
  const hasOtherKinds = files.some(({ kind }) => kind !== 'jvm-options')
  const groups: ParsedFile[][] = []
  for (const [kind, ofKind] of groupBy(files, ({ kind }) => kind))
    for (const [i, parsed] of ofKind.entries()) {
      if (parsed.kind === 'jvm-options' && !parsed.belongsToCassandra && !hasOtherKinds) continue
      const index = kind === 'jvm-options' ? 0 : i
      groups[index] ??= []
      groups[index].push(parsed)
    }
  return groups
}

function createStandIn(
  files: readonly ParsedFile[],
  use: FileUse,
  config: { readonly java?: number | undefined; readonly version?: CassandraVersion | undefined },
  override: CassandraVersion | undefined,
): StandIn {
  const { path } = files[0]!.file
  const yaml = files.find(parsed => parsed.kind === 'cassandra-yaml')
  const imageVersion = use.imageVersion === undefined ? undefined : parseImageVersion(use.imageVersion)
  // Foretell does not know which settings a version before 3.0 has.
  const isOlder = imageVersion?.olderVersion !== undefined
  const draft = createDraft({
    name: dirName(path),
    hostFolder: dirName(path),
    yaml: yaml && prepareYaml(yaml, use),
    yamlIsShared: true,
    role: 'fragment',
    config: config.java === undefined ? {} : { java: config.java },
  })
  for (const file of files) if (isCompanionFile(file)) addCompanionFile(draft, file)
  const version = resolveDraftVersion(draft, config, () => override ?? (isOlder ? undefined : imageVersion))
  const basis = use.isInstalled && !isOlder ? certain : likely({ kind: 'unused-file' })
  return { node: createNode(draft, version), ...onBasis(basis) }
}

/** Returns where the files that an image installs put a node, unless something overrides them when it is started. */
export function locateImageNodes(
  { image }: Deployment,
  model: Model,
  files: readonly ParsedFile[],
): Node['location'] | undefined {
  const installed = files.filter(({ kind, file }) => nodeFileKinds.has(kind) && image?.installedPaths.has(file.path))
  if (installed.length === 0) return undefined

  // The entry point could overwrite the snitch, so the workspace has marked it as unknown. Here it counts as written.
  const written = installed.map(parsed => (parsed.kind === 'cassandra-yaml' ? parseFile(parsed.file) : parsed))
  const use = { isInstalled: true, hasEntryPoint: false, imageVersion: image!.version }
  return createStandIn(written, use, model.configs.getConfig(installed[0]!.file.path), undefined).node.location
}

/** A partial file that nothing installs is probably a part of another one. */
function prepareYaml(parsed: ParsedCassandraYaml, { isInstalled, hasEntryPoint }: FileUse): ParsedCassandraYaml {
  const yaml = isInstalled || hasEntryPoint ? toWholeFile(parsed) : parsed
  const isPart = !isInstalled && looksPartial(yaml)
  const marked = hasEntryPoint ? markSettingsUnknown(yaml, officialImageSettings) : yaml
  return isPart ? { ...marked, keysMayBeElsewhere: true } : marked
}
