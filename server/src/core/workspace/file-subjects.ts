/** Every file of a model as rules about files are shown it. */

import type { Release } from '../catalog/release.ts'
import type { Model } from '../model/build-model.ts'
import type { FileSubject, UnreadFile } from '../model/file-subject.ts'
import { type Node, nodesByFile } from '../model/node/node.ts'
import { declarationsOf } from '../model/project-config/foretell-yaml.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

const remembered = new WeakMap<ParsedFile, FileSubject>()

/** A file as rules are shown it, and the node that it belongs to. */
export interface OwnedFile {
  readonly subject: FileSubject
  readonly owner: Node | undefined
}

/**
 * Every file with the release and tools of the node or cluster that it belongs to; the same facts give the same subject
 * again.
 */
export function* fileSubjects(model: Model, files: readonly ParsedFile[], isolated: boolean): Generator<OwnedFile> {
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
    const old = remembered.get(parsed)
    if (
      old &&
      sameRelease(old.release, release) &&
      old.wireguardTools === wireguardTools &&
      old.isCassandraNodes === isCassandraNodes &&
      old.underlayMtu === underlayMtu &&
      whysOf(old) === whysOf({ unread })
    ) {
      yield { subject: old, owner }
      continue
    }
    const subject: FileSubject = { parsed, release, wireguardTools, isCassandraNodes, underlayMtu, unread }
    remembered.set(parsed, subject)
    yield { subject, owner }
  }
}

/** The subject of a file that is edited, where nothing that is known of it changes. */
export function subjectWith(before: ParsedFile, after: ParsedFile): FileSubject | undefined {
  const old = remembered.get(before)
  if (!old || before === after) return old
  // Their places are those of the text before.
  if (old.unread && old.unread.length > 0) return undefined
  const subject = { ...old, parsed: after }
  remembered.set(after, subject)
  return subject
}

const noFiles: readonly UnreadFile[] = []

function unreadFilesOf(parsed: ParsedFile, whyUnread: ReadonlyMap<string, string>): readonly UnreadFile[] {
  if (parsed.kind !== 'foretell-yaml' || whyUnread.size === 0) return noFiles
  return declarationsOf(parsed).files.flatMap(one => {
    const why = whyUnread.get(one.path)
    return why === undefined ? [] : [{ ...one, why }]
  })
}

const whysOf = ({ unread = noFiles }: Pick<FileSubject, 'unread'>) => unread.map(({ why }) => why).join()

function sameRelease(a: Release, b: Release): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b)
}
