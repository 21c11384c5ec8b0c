/**
 * Finds Dockerfiles that have Cassandra configuration next to them. Nothing declares how many nodes run such an image,
 * or what its scripts write into the files at startup, so the files belong to the image and do not count as a node.
 */

import type { MappedText } from '../../source/mapped-text.ts'
import { type NotAnalyzed, nodeAspects } from '../../source/not-analyzed.ts'
import { baseName, dirName, listAncestorFolders } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { isDockerfileName } from '../../syntax/image-script.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { type ContainerMount, listMountedFiles } from '../image/container-mount.ts'
import { identifyCassandraImage, identifyOtherDatabase } from '../image/image-name.ts'
import { analyzeScriptEffects } from '../image/script-effects.ts'
import { analyzeStartCommand } from '../image/start-command.ts'
import { createSkippedDeployments, listNotAnalyzed, skipOtherDatabase } from '../skipped-input.ts'
import { type BuiltImage, simulateImageBuild } from './image-build.ts'
import { mayHideConfig } from './image-copy.ts'
import { type ComposeWorkspaceFiles, cacheWithFileReads } from './tracked-sources.ts'

const configFilePattern =
  /(?:^|\/)(?:cassandra[\w.-]*\.ya?ml|cassandra-(?:rackdc|topology)\.properties|cassandra-env\.sh|jvm[\w-]*\.options)$/

/** `builtPaths` has the Dockerfiles that Compose projects build. Those projects list what is unknown about them. */
export function readDockerfileDeployments(
  sources: DeploymentSources,
  builtPaths: ReadonlySet<string>,
): readonly Deployment[] {
  return [...sources.byPath.values()].flatMap(file => {
    const { path } = file
    // Test the path first, because reading the text of an interned file rebuilds it.
    if (!isDockerfileName(baseName(path)) || !/cassandra|scylla|datastax/i.test(file.text)) return []
    const isBuilt = builtPaths.has(path)
    const cacheKey = { key: `image ${path}`, inputs: [isBuilt] }
    return cacheWithFileReads(sources, cacheKey, files => readImage(files, path, isBuilt)) ?? []
  })
}

function readImage(sources: ComposeWorkspaceFiles, path: string, isBuilt: boolean): Deployment | undefined {
  const dockerfile = sources.byPath.get(path)!
  // The context is often the root of the repository, or another folder above the Dockerfile.
  const builds = listAncestorFolders(path).flatMap(
    context => simulateImageBuild(sources, { dockerfile, context, buildArgs: new Map() }) ?? [],
  )
  const copiesByName = (build: BuiltImage) =>
    listConfigPaths({ mounts: build.mounts.filter(({ span }) => /^[./]*\w/.test(getSpanText(span))) }).length > 0
  const built = builds.find(copiesByName) ?? builds[0]
  if (!built) return undefined

  const { value, span } = built.image
  const product = isBuilt ? undefined : identifyOtherDatabase(value)
  if (product) return createSkippedDeployments('image', [skipOtherDatabase(span, product)])[0]

  const container = { ...built, path, declaration: span, uniqueName: '', mayHaveMoreVariables: false }
  const command = analyzeStartCommand(container, undefined, /^docker-entrypoint(?:\.sh)?$/)
  if (startsUnmodified(built, command)) return undefined

  const base = identifyCassandraImage(built.image)
  const image = {
    installedPaths: new Set(built.mounts.flatMap(listInstalledPaths)),
    version: base?.version?.value,
    runsEntryPoint: base !== undefined && command.kind !== 'bypassed',
  }

  const usedPaths = new Set(listConfigPaths(built))
  const reason =
    'The image contains Cassandra configuration, but no Compose file builds it. The nodes that run it were not checked.'
  const scope = onlyCopiesFiles(built, command) && describeStart(built)
  const notAnalyzed = listNotAnalyzed(isBuilt ? [] : [{ span, reason }], nodeAspects).map(entry => ({
    ...entry,
    ...scope,
  }))
  return usedPaths.size === 0
    ? undefined
    : { kind: 'image', scope: path, nodes: [], nonNodes: [], schemas: [], usedPaths, image, notAnalyzed }
}

const listConfigPaths = ({ mounts }: Pick<BuiltImage, 'mounts'>): readonly string[] =>
  mounts.flatMap(listMountedFiles).flatMap(({ path }) => (configFilePattern.test(path) ? path : []))

/** Matches a file that Cassandra reads, in a folder such as /etc/cassandra or `${CASSANDRA_HOME}/conf`. */
const installedPathPattern =
  /(?:cassandra|conf(?:ig|_dir)?\}?)\/(?:cassandra(?:\.yaml|-(?:rackdc|topology)\.properties|-env\.sh)|jvm[\w-]{0,20}\.options)$/i

function listInstalledPaths({ target, content }: ContainerMount): readonly string[] {
  if (typeof content === 'string' || !/cassandra/i.test('text' in content ? dirName(target) : target)) return []
  const copies =
    'text' in content
      ? [[target, content] as const]
      : [...content].map(([name, file]) => [`${target}/${name}`, file] as const)
  return copies.flatMap(([copy, { path }]) => (installedPathPattern.test(copy) ? path : []))
}

/**
 * Checks whether the image is the official one with other files, and nothing edits or overrides them. Only the way that
 * its nodes are started is then unknown, as with `docker run`.
 */
function onlyCopiesFiles(built: BuiltImage, command: ReturnType<typeof analyzeStartCommand>): boolean {
  if (identifyCassandraImage(built.image)?.entryPoint !== 'official') return false
  if (built.hasUnknownFiles || built.mounts.some(mayHideConfig)) return false
  if (command.kind !== 'entry-point' || command.shellCode.length + command.unreadScripts.length > 0) return false

  // The entrypoint writes variables into the files, and Java properties override them.
  const options = [...command.args, ...[...built.variables.values()].map(({ value }) => value)]
  if ([...built.variables.keys()].some(name => name.startsWith('CASSANDRA_'))) return false
  if (options.some(({ text }) => text.includes('-Dcassandra.'))) return false

  // A script that a RUN calls is not read, so it may edit anything.
  const runs = (built.buildScripts ?? []).map(({ text }) => text)
  const callsScript = ({ text }: MappedText): boolean =>
    /\.(?:sh|bash|py)\b/.test(text) ||
    built.mounts.some(({ target }) => !/\.|cassandra$/.test(baseName(target)) && text.includes(baseName(target)))
  return !runs.some(callsScript) && analyzeScriptEffects(runs).edits.length === 0
}

/** No node gets the settings of the image, so the logins that they enable stay a doubt. */
function describeStart({ mounts }: BuiltImage): Pick<NotAnalyzed, 'kind' | 'maySet'> {
  const hasLogins = mounts
    .flatMap(listMountedFiles)
    .some(
      ({ path, text }) =>
        configFilePattern.test(path) && /^authenticator:(?!\s*(?:class_name ?: *)?[\w."']*AllowAll)/m.test(text),
    )
  return { kind: 'start', ...(hasLogins && { maySet: ['authentication'] }) }
}

/**
 * Checks whether the image starts Cassandra directly, without modifying its files first. Their settings are then
 * checked like those of a node.
 */
function startsUnmodified(built: BuiltImage, command: ReturnType<typeof analyzeStartCommand>): boolean {
  const { edits } = analyzeScriptEffects([...(built.buildScripts ?? []).map(({ text }) => text), ...command.shellCode])
  return command.kind === 'bypassed' && command.scripts.length === 0 && !edits.some(({ expressions }) => expressions)
}
