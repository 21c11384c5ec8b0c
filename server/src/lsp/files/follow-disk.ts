/**
 * Keeps the session's files equal to the disk. The disk is the truth, and an event of the client only makes the server
 * look sooner. Where there is no disk, as in a virtual workspace, the events are all that is known.
 */
import { FileChangeType, type FileEvent } from 'vscode-languageserver'
import type { Task } from '../../core/control-flow/task.ts'
import { scheduleFullPass } from '../passes/full-pass.ts'
import { inTimeSlices } from '../passes/time-slices.ts'
import { uriToPath } from '../protocol/uri-paths.ts'
import type { LanguageServerSession } from '../session/session-state.ts'
import { reviewDocuments } from './open-documents.ts'
import { type DiskChange, readAgain } from './read-again.ts'
import { shouldLoad } from './read-files.ts'

/** In milliseconds. */
const minIdlePause = 1000

/** As multiples of the time that a comparison takes, so that an idle server uses at most 1 % of a core. */
const pauses = { idle: 120, cursor: 20 } as const

/** Runs work on the files after the earlier work, so that an older read never replaces a newer one. Never rejects. */
function enqueueFileWork(session: LanguageServerSession, work: () => Promise<void>): Promise<void> {
  const { follower, output } = session
  follower.work = follower.work.then(work).catch((error: unknown) => output.onError('reading files', error))
  return follower.work
}

/** Resolves once the session has the files that were on disk at the time of the call, or later. */
export function compareWithDisk(session: LanguageServerSession): Promise<void> {
  const { follower, host } = session
  const { disk } = host
  if (!disk) return follower.work

  follower.nextComparison ??= enqueueFileWork(session, async () => {
    follower.nextComparison = undefined
    follower.cancelTimer?.()
    if (session.stopped) return

    const { value: uris, milliseconds } = await runInSlices(session, disk.findChanges())
    scheduleIdleComparison(session, milliseconds)
    await readAgain(session, uris.map(toChange))
  })
  return follower.nextComparison
}

/** For the requests that come with each move of the cursor. */
export function compareWithDiskIfCheap(session: LanguageServerSession): Promise<void> {
  const { follower, host } = session
  return (host.now?.() ?? 0) >= follower.cheapFrom ? compareWithDisk(session) : follower.work
}

function scheduleIdleComparison(session: LanguageServerSession, milliseconds: number): void {
  const { follower, host } = session
  if (session.stopped) return

  // A comparison that the system has interrupted once must not delay the next one.
  const cost = Math.min(milliseconds, follower.lastCost)
  follower.lastCost = milliseconds
  follower.cheapFrom = (host.now?.() ?? 0) + pauses.cursor * cost
  follower.cancelTimer = host.schedule(Math.max(minIdlePause, pauses.idle * cost), () => void compareWithDisk(session))
}

/** Handles the client's report that files or folders were created, changed or deleted. */
export function handleFileEvents(session: LanguageServerSession, events: readonly FileEvent[]): Promise<void> {
  const { disk } = session.host
  const hints = events.flatMap(({ uri }) => (disk?.covers(uri) ? uri : []))

  // Without a disk, each read is a request to the client, and often a download.
  const believed = events
    .filter(({ uri }) => !disk?.covers(uri))
    .filter(
      ({ uri, type }) => type !== FileChangeType.Changed || shouldLoad(session, uriToPath(session.roots, uri) ?? ''),
    )
    .map(({ uri, type }) => ({ uri, isDeleted: type === FileChangeType.Deleted }))

  return enqueueFileWork(session, async () => {
    const uris = disk && hints.length > 0 ? (await runInSlices(session, disk.findChanges(hints))).value : []
    const hasChanged = await readAgain(session, [...believed, ...uris.map(toChange)])
    // The events of a checkout may cover only a part of it.
    if (hasChanged) void compareWithDisk(session)
  })
}

/** A save or a close may come without an event. Its own file goes first, because a large workspace takes a while. */
export function lookAtFile(session: LanguageServerSession, uri: string): void {
  if (!session.host.disk?.covers(uri)) return
  void handleFileEvents(session, [{ uri, type: FileChangeType.Changed }])
  void compareWithDisk(session)
}

/** Looks whether an open document still has its file. */
export function checkDocumentFile(session: LanguageServerSession, uri: string): void {
  const path = uriToPath(session.roots, uri)
  if (path === undefined || session.main.files.disk.has(path)) return
  void enqueueFileWork(session, async () => {
    if (await reviewDocuments(session, other => other === path)) scheduleFullPass(session)
  })
}

const toChange = (uri: string): DiskChange => ({ uri, isDeleted: false })

/** Lets messages in between the slices of a task. The time does not include those pauses. */
async function runInSlices<A>(
  { host }: LanguageServerSession,
  task: Task<A>,
): Promise<{ readonly value: A; readonly milliseconds: number }> {
  const slices = inTimeSlices(task, host)
  for (let milliseconds = 0; ; ) {
    const start = host.now?.() ?? 0
    const step = slices.next()
    milliseconds += (host.now?.() ?? 0) - start
    if (step.done) return { value: step.value, milliseconds }
    await new Promise<void>(resolve => void host.schedule(0, resolve))
  }
}
