/** Implements `plan --write`: makes the file edits of the next step, all or none. It runs no command. */

import { alignBase } from '../../core/change-review/edit-plan/align-edit.ts'
import { draftNextStep, type NextStep } from '../../core/change-review/edit-plan/next-step.ts'
import { escapeControlCharacters } from '../../core/format/escape.ts'
import { joinSentences, msg } from '../../core/format/message-template.ts'
import { formatList } from '../../core/format/text-format.ts'
import type { NamedPlanRequest } from '../../core/plans/named-plan.ts'
import { formatNames } from '../../core/plans/output/name-lists.ts'
import { listPlaceholders } from '../../core/plans/output/plan-summary.ts'
import { hasEdits, hidePlanValues, type PrintablePlan } from '../../core/plans/plan.ts'
import { containsSecret, isSecretName } from '../../core/source/redact-secrets.ts'
import { withText } from '../../core/source/source-file.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import { UsageError } from '../arguments/usage.ts'
import { findObstacles, undoChanges, writeChanges } from '../check/fix-files.ts'
import type { CliHost } from '../host.ts'
import type { Revisions } from '../input/load-revisions.ts'
import { printProse } from '../terminal/print-prose.ts'
import { replaceControlCharacters } from '../terminal/terminal-text.ts'

/** Returns the plan with the step marked as made, and a message. Throws a UsageError if it writes nothing. */
export function writeNextStep(
  plan: PrintablePlan,
  { cluster, ...named }: NamedPlanRequest & { readonly cluster: string | undefined },
  revisions: Revisions,
  host: CliHost,
): { readonly plan: PrintablePlan; readonly message: string } {
  const addsSecret = requireCommitted(revisions)
  const next = draftNextStep(plan, named, revisions.current.snapshot, cluster)
  if (!next.ok) throw refuse(next.error)
  writeFiles(next.value, revisions)

  const { index } = next.value
  const { states = [], lines = [] } = plan.progress ?? {}
  const marked = plan.steps.map((step, other) =>
    other === index ? 'made' : (states[other] ?? (hasEdits(step) ? 'open' : undefined)),
  )
  const written = describeWritten(next.value, !marked.includes('open'), addsSecret, revisions)
  return {
    plan: { ...plan, progress: { ...plan.progress, lines, states: marked, isNamed: true } },
    message: printProse(written, host) + printEarlierCommands(plan, index, host),
  }
}

const refuse = (reason: string) => new UsageError(`Nothing was written. ${reason}`)

/** Checks whether a text has a secret that is not in Git yet. */
type SecretCheck = (text: string) => boolean

/** A placeholder that is filled in later is no secret. */
const holdsSecret = (line: string): boolean => listPlaceholders('', line).length === 0 && containsSecret(line)

/** One commit for each step keeps steps from piling up. */
function requireCommitted({ current, loadHead, host }: Revisions): SecretCheck {
  const head = loadHead()
  if (!head) throw refuse('Option --write needs files that are committed to Git.')

  const { root, snapshot, formatPath } = current
  const committed = alignBase(head.snapshot, snapshot)
  const files = [...committed.parsed.values()].map(({ file }) => file)
  const isInGit = (line: string) => files.some(({ path, text }) => text.includes(line) && !host.isIgnored?.(root, path))
  const addsSecret = (text: string) => text.split('\n').some(line => holdsSecret(line) && !isInGit(line))

  const read = ({ parsed }: Snapshot, path: string) => parsed.get(path)?.file.text
  const paths = [...new Set([...snapshot.parsed.keys(), ...committed.parsed.keys()])]
  const edited = paths.filter(path => read(snapshot, path) !== read(committed, path))
  if (edited.length === 0) return addsSecret

  const secret = edited.filter(path => addsSecret(read(snapshot, path) ?? ''))
  const names = formatList((secret.length > 0 ? secret : edited).map(formatPath), 4)
  throw refuse(
    secret.length > 0
      ? `A secret is new in ${names}, and must stay out of Git. Move it to an ignored file, or make the next edits by hand.`
      : `First commit your edits of ${names}, so that each commit holds one step.`,
  )
}

const hasSecretPlaceholder = (text: string): boolean => listPlaceholders('', text).some(isSecretName)

/** A WireGuard file may get a key at any time. */
const mayHoldSecret = (text: string): boolean =>
  text.split('\n').some(holdsSecret) || hasSecretPlaceholder(text) || text.includes('[Interface]')

function writeFiles({ files }: NextStep, { current, host }: Revisions): void {
  const { root, snapshot, formatPath, isRequested, folders } = current
  const changes = files.flatMap(({ before, text }) => (before ? { before, after: withText(before, text) } : []))
  const created = files.filter(({ before }) => !before)
  const describe = ([path, reason]: readonly [string, string]) =>
    `Cannot write ${escapeControlCharacters(formatPath(path))}: ${reason}.`

  const findOwnObstacle = ({ path, before }: NextStep['files'][number]): string | undefined => {
    if (!isRequested(path))
      return `it is outside this folder, so run the command in ${formatPath(folders[0] ?? '') || 'the working directory, without a path'}`
    if (!host.createFile || host.isIgnored?.(root, path) !== false) return 'Git does not track it'
    if (before) return undefined
    return host.getFileId(root, path) === undefined ? host.validateConfiguredPath(root, '', path) : 'it exists already'
  }
  const written = snapshot.withFiles(file => changes.find(({ before }) => before.path === file.path)?.after ?? file)
  const [obstacle] = [
    ...files.flatMap(file => [findOwnObstacle(file) ?? []].flat().map(reason => [file.path, reason] as const)),
    ...findObstacles(changes, { root, snapshot: written }, host),
  ]
  if (obstacle) throw refuse(describe(obstacle))

  const failures = [...writeChanges(changes, { root }, host)]
  const removals: (() => void)[] = []
  for (const { path, text } of failures.length === 0 ? created : []) {
    const result = host.createFile!(root, path, text, mayHoldSecret(text))
    if (result.ok) removals.unshift(result.value)
    else failures.push([path, result.error])
  }
  if (failures.length === 0) return

  for (const remove of removals) remove()
  const kept = changes.filter(({ before }) => !failures.some(([path]) => path === before.path))
  const stuck = undoChanges(kept, { root }, host)
  throw stuck.length > 0
    ? new UsageError(joinSentences(...[...failures, ...stuck].map(describe)))
    : refuse(describe(failures[0]!))
}

function describeWritten(
  { index, files }: NextStep,
  isLast: boolean,
  addsSecret: SecretCheck,
  { current: { formatPath } }: Revisions,
): string {
  const placeholders = [...new Set(files.flatMap(({ before, text }) => listPlaceholders(before?.text ?? '', text)))]
  const secret = files.filter(({ text }) => addsSecret(text) || hasSecretPlaceholder(text))
  const secretPaths = secret.map(({ path }) => formatPath(path))
  return joinSentences(
    msg`Wrote the edits of step ${index + 1} to ${files.length} [file|files]. Nothing was deployed or run.`,
    placeholders.length > 0 && `Fill in ${formatNames(placeholders)}.`,
    secretPaths.length > 0
      ? `Keep the secrets in ${formatList(secretPaths, 4)} out of Git.`
      : `Commit them${isLast ? '' : ' before you write the next step'}.`,
    isLast && 'No later step has edits.',
  )
}

function printEarlierCommands(plan: PrintablePlan, index: number, host: CliHost): string {
  const { steps } = plan
  // The commands of the previous edit come after that edit, so they may be the very ones that have not run.
  const first = Math.max(
    0,
    steps.findLastIndex((step, other) => other < index && hasEdits(step)),
  )
  const commands = steps.slice(first, index).flatMap(({ title, actions }, offset) => {
    const prefix = `  Step ${first + offset + 1}`
    const own = actions.flatMap(action => {
      if (action.kind === 'run') return `${prefix}, on ${action.on}: ${action.command}`
      if (action.kind === 'restart') return `${prefix}: restart ${formatNames(action.batches.flat())}`
      return action.kind === 'cql' ? `${prefix}: ${action.statement}` : []
    })
    // The start of a node is no command, and must not be skipped either.
    return own.length > 0 ? own : `${prefix}: ${title}`
  })
  const heading = 'Before you deploy these edits, all earlier steps must be finished, including these:'
  const list = replaceControlCharacters(hidePlanValues(commands.join('\n'), plan))
  return commands.length > 0 ? `${printProse(heading, host)}${list}\n` : ''
}
