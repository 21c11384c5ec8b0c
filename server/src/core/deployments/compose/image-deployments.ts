/**
 * Finds Dockerfiles that have Cassandra configuration next to them. Nothing declares how many nodes run such an image,
 * or what its scripts write into the files at startup, so the files belong to the image and do not count as a node.
 */
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { analyzeStartCommand } from '../image/start-command.ts'
import { type BuiltImage, simulateImageBuild } from './image-build.ts'
import { type ComposeWorkspaceFiles, cacheWithFileReads } from './tracked-sources.ts'

const isDockerfile = (path: string): boolean =>
  /^(?:dockerfile|containerfile)(?:[.-][\w.-]+)?$|\.dockerfile$/i.test(baseName(path))

const configFilePattern =
  /(?:^|\/)(?:cassandra[\w.-]*\.ya?ml|cassandra-(?:rackdc|topology)\.properties|cassandra-env\.sh|jvm[\w-]*\.options)$/

export function readDockerfileDeployments(sources: DeploymentSources): readonly Deployment[] {
  return [...sources.byPath.values()].flatMap(file => {
    if (!isDockerfile(file.path) || !/cassandra/i.test(file.text)) return []
    return cacheWithFileReads(sources, { key: `image ${file.path}` }, files => readImage(files, file.path)) ?? []
  })
}

function readImage(sources: ComposeWorkspaceFiles, path: string): Deployment | undefined {
  const dockerfile = sources.byPath.get(path)!
  const built = simulateImageBuild(sources, { dockerfile, context: dirName(path), buildArgs: new Map() })
  if (!built || startsUnmodified(built, path)) return undefined
  const files = built.mounts.flatMap(({ content }) => {
    if (typeof content === 'string') return []
    return content instanceof Map ? [...content.values()] : [content as SourceFile]
  })
  const usedPaths = new Set(files.map(file => file.path).filter(filePath => configFilePattern.test(filePath)))
  return usedPaths.size === 0
    ? undefined
    : { kind: 'image', scope: path, nodes: [], nonNodes: [], schemas: [], usedPaths }
}

/**
 * Checks whether the image starts Cassandra directly, without modifying its files first. The files then count as an
 * ordinary node.
 */
function startsUnmodified(built: BuiltImage, path: string): boolean {
  const { span: declaration } = built.image
  const container = { ...built, path, declaration, uniqueName: '', mayHaveMoreVariables: false }
  const command = analyzeStartCommand(container, undefined, /^docker-entrypoint(?:\.sh)?$/)
  return command.kind === 'bypassed' && command.scripts.length === 0 && !built.rewrittenSettings?.size
}
