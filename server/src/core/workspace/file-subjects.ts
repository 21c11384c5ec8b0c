/** Every file of a model as rules about files are shown it. */

import type { GenerationalCache } from '../cache/generational-cache.ts'
import type { Release } from '../catalog/release.ts'
import { type Model, serializeRelease } from '../model/build-model.ts'
import type { FileSubject, UnreadFile } from '../model/file-subject.ts'
import { nodesByFile } from '../model/node/node.ts'
import { declarationsOf } from '../model/project-config/foretell-yaml.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

/**
 * Pairs each file with the version and tools of the node or cluster that it belongs to. While these are unchanged the
 * subject keeps its identity, so its findings stay memoized.
 */
export function createFileSubjects(
  model: Model,
  files: readonly ParsedFile[],
  isolated: boolean,
  cache: GenerationalCache,
): ReadonlyMap<ParsedFile, FileSubject> {
  const subjects = new Map<ParsedFile, FileSubject>()
  const [nodesOf, templatesOf] = [nodesByFile(model.nodes), nodesByFile(model.templates)]
  const releases = new Map<string, Release>()
  for (const keyspace of model.keyspaces)
    if (keyspace.cluster) releases.set(keyspace.statement.file.path, keyspace.release)
  const whyUnread = new Map<string, string>()
  for (const { file } of files) if (file.unread !== undefined) whyUnread.set(file.path, file.unread)
  for (const parsed of files) {
    const { path } = parsed.file
    const declared = model.declared.declaredFor(path)
    const unread = unreadFilesOf(parsed, whyUnread)
    const underlayMtu = declared.underlayMtu?.value
    const owner = nodesOf(path).at(-1) ?? templatesOf(path).at(-1)
    const release = owner?.release ?? releases.get(path) ?? model.releaseOfOthers(path)
    const wireguardTools = owner?.declared.wireguardTools ?? declared.wireguardTools
    const isCassandraNodes = isolated ? undefined : owner !== undefined
    const reasons = unread.map(({ why }) => why).join()
    const inputs = [parsed, serializeRelease(release), wireguardTools, isCassandraNodes, underlayMtu, reasons]
    const create = (): FileSubject => ({ parsed, release, wireguardTools, isCassandraNodes, underlayMtu, unread })
    subjects.set(parsed, cache.getOrCompute(path, inputs, create))
  }
  cache.endGeneration()
  return subjects
}

/** The subject for an edited version of its file. Undefined if the subject has spans in the old text. */
export function withParsedFile(subject: FileSubject, parsed: ParsedFile): FileSubject | undefined {
  if (subject.parsed === parsed) return subject
  return subject.unread?.length ? undefined : { ...subject, parsed }
}

const noFiles: readonly UnreadFile[] = []

function unreadFilesOf(parsed: ParsedFile, whyUnread: ReadonlyMap<string, string>): readonly UnreadFile[] {
  if (parsed.kind !== 'foretell-yaml' || whyUnread.size === 0) return noFiles
  return declarationsOf(parsed).files.flatMap(one => {
    const why = whyUnread.get(one.path)
    return why === undefined ? [] : [{ ...one, why }]
  })
}
