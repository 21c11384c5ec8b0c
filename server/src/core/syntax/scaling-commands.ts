/** Recognizes the files that may have a command which scales containers or pods, or builds their image. */
import type { SourceFile } from '../source/source-file.ts'

/** Shell scripts, Makefiles, and YAML with commands, such as a workflow or a Taskfile. */
const scriptPathPattern = /(?:^|\/)(?:GNUm|[Mm])akefile$|\.(?:mk|sh|bash|ya?ml)$/

export const scalingToolPattern = /kubectl|compose|docker|helm|\boc /i

export const mayScaleWorkloads = ({ path, text }: SourceFile): boolean =>
  scriptPathPattern.test(path) && /[ -](?:scale|patch)[ =]|replicaCount=/.test(text) && scalingToolPattern.test(text)

export function mayBuildCassandraImage(file: SourceFile): boolean {
  if (!scriptPathPattern.test(file.path) || file.path.endsWith('cassandra.yaml')) return false

  const { path, text } = file
  return /(?:docker|podman) (?:buildx |image )?build /.test(text) && /cassandra/i.test(`${path} ${text}`)
}
