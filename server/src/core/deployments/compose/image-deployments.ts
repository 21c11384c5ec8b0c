/**
 * Images that are built beside their configuration. Nobody here says how many nodes they make, or what the scripts put
 * into the files at their start: the files are an image's, and none of them is a node.
 */
import { baseName, folderOf, type SourceFile } from '../../source/source-file.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { startCommandOf } from '../image/start-command.ts'
import { cacheWithFileReads, type FilesAround } from './files-around.ts'
import { type BuiltImage, builtImage } from './image-build.ts'

const isDockerfile = (path: string): boolean =>
  /^(?:dockerfile|containerfile)(?:[.-][\w.-]+)?$|\.dockerfile$/i.test(baseName(path))

const ofCassandra =
  /(?:^|\/)(?:cassandra[\w.-]*\.ya?ml|cassandra-(?:rackdc|topology)\.properties|cassandra-env\.sh|jvm[\w-]*\.options)$/

export function imageDeployments(sources: DeploymentSources): readonly Deployment[] {
  return [...sources.byPath.values()].flatMap(file => {
    if (!isDockerfile(file.path) || !/cassandra/i.test(file.text)) return []
    return cacheWithFileReads(sources, { key: `image ${file.path}` }, files => readImage(files, file.path)) ?? []
  })
}

function readImage(sources: FilesAround, path: string): Deployment | undefined {
  const dockerfile = sources.byPath.get(path)!
  const built = builtImage(sources, { dockerfile, context: folderOf(path), arguments: new Map() })
  if (!built || startsAsItIs(built, path)) return undefined
  const files = built.mounts.flatMap(({ holds }) => {
    if (typeof holds === 'string') return []
    return holds instanceof Map ? [...holds.values()] : [holds as SourceFile]
  })
  const uses = new Set(files.map(file => file.path).filter(one => ofCassandra.test(one)))
  return uses.size === 0 ? undefined : { form: 'image', scope: path, nodes: [], noNodes: [], schemas: [], uses }
}

/** Cassandra itself is started, and nothing writes into its files before: then they are a node's like any others. */
function startsAsItIs(built: BuiltImage, path: string): boolean {
  const { span: declaration } = built.image
  const container = { ...built, path, declaration, ownName: '', variablesMayBeElsewhere: false }
  const command = startCommandOf(container, undefined, /^docker-entrypoint(?:\.sh)?$/)
  return command.kind === 'bypassed' && command.scripts.length === 0 && !built.rewritten?.size
}
