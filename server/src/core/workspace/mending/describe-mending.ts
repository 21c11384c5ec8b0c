/** The words for what mending changes and leaves, which the command line and the editor share. */

import { formatList, pluralize } from '../../format/text-format.ts'
import type { FixGround } from '../../rules/rule.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import type { SkipReason } from './choose-fixes.ts'
import { listWords } from './edited-words.ts'
import type { Mending } from './mend-cluster.ts'
import type { MendingRefusal } from './mending-scope.ts'
import type { MendingStep, StepPart } from './mending-step.ts'
import type { RunSign } from './run-signs.ts'

type FormatPath = (path: string) => string

const sentenceByReason: Readonly<Record<SkipReason, string>> = {
  'deletes-data': 'It can delete data.',
  'weakens-guarantee': 'It weakens a guarantee.',
  'locks-out': 'It can lock someone out.',
  guess: 'The files do not show whether you want this change.',
  removes: 'It takes away something that you wrote.',
  'two-lines': 'Two lines conflict, and you may have meant either.',
  overrules: 'It overrules a value that works.',
  commented: 'The value has a comment, so you may have chosen it on purpose.',
  'one-machine': 'It is meant for a cluster that the files show on several machines.',
  'test-container': 'Your tests start a node of their own, which may need the present value.',
  'unread-client': 'A client that Foretell cannot read may rely on the present datacenter.',
  'application-code': 'It edits the code of an application.',
  shared: 'It edits a file that another cluster or mesh may use.',
  unwritable: 'It edits a file that this run cannot change.',
  'rests-on-unwritten': 'It depends on a fix that cannot be written.',
  'keeps-finding': 'It does not remove the finding.',
  'brings-finding': 'It brings a new error or warning.',
}

const purposeByGround: Readonly<Record<FixGround, string>> = {
  repair: 'for mistakes',
  tuning: 'for the usual design of a cluster on several machines',
}

/** Returns the lines of a report. `isApplied` is false for a preview. */
export function describeMending(mending: Mending, isApplied: boolean, formatPath: FormatPath): readonly string[] {
  const { applied, skipped, isCutShort } = mending
  const verb = isApplied ? 'applied' : 'would apply'
  const count = ({ length }: readonly MendingStep[]) => pluralize(length, 'fix', 'fixes')
  const list = (heading: string, steps: readonly MendingStep[]) =>
    steps.length === 0 ? [] : [heading, ...steps.flatMap(step => describeStep(step, formatPath))]

  const byGround = Object.entries(purposeByGround).flatMap(([ground, purpose]) => {
    const steps = applied.filter(step => step.ground === ground)
    return list(`Foretell ${verb} ${count(steps)} ${purpose}:`, steps)
  })
  return [
    ...(applied.length === 0 ? ['Foretell found no fix that it can apply.'] : byGround),
    ...warnOfTunnels(mending),
    ...list(`Foretell leaves ${count(skipped)} for you to decide:`, skipped),
    ...(isCutShort ? ['One run applies only so many fixes. Run it again for the others.'] : []),
    describeRemaining(mending, isApplied),
  ]
}

/** What a diff of the fixes does not show. */
export const summarizeMending = (mending: Mending): string =>
  [...warnOfTunnels(mending), describeRemaining(mending, false)].join(' ')

function warnOfTunnels({ applied }: Mending): readonly string[] {
  const count = applied.filter(({ editsTunnel }) => editsTunnel).length
  const share = applied.length === 1 ? 'this fix' : `${count} of these fixes`
  return count > 0 ? [`WireGuard gets ${share}, so take care if the tunnels run already.`] : []
}

function describeRemaining({ remaining: { errors, warnings } }: Mending, isApplied: boolean): string {
  const present = errors + warnings > 1 ? 'remain' : 'remains'
  const verb = isApplied ? present : 'would remain'
  if (errors + warnings === 0) return `No error or warning ${verb}.`

  const counts = [errors > 0 && pluralize(errors, 'error'), warnings > 0 && pluralize(warnings, 'warning')]
  return `${counts.filter(Boolean).join(' and ')} ${verb}.`
}

function describeStep({ parts, skipped }: MendingStep, formatPath: FormatPath): readonly string[] {
  return parts.map(part => {
    const { action, paths, line } = part
    const more = paths.length > 1 ? ` and ${pluralize(paths.length - 1, 'more file')}` : ''
    const reason = skipped ? ` ${sentenceByReason[skipped]}` : ''
    return `  ${formatPath(paths[0]!)}:${line}${more}: ${action}${describeDetails(part)}.${reason}`
  })
}

const maxChanges = 4
/** A longer addition is a whole section, which its action names. */
const maxAdditionLength = 400

/** Adds the values, as in `Set MTU to 1380 (was 1500)`, and repeats none. */
function describeDetails({ action, changes, premise }: StepPart): string {
  const said = new Set(listWords(action))
  const isSaid = (value: string) => listWords(value).every(word => said.has(word))
  const removals = changes.filter(({ old, now }) => now === '' && !isSaid(old)).map(({ old }) => `removes ${old}`)
  const others = changes.flatMap(({ old, now }) => {
    if (now === '') return []
    // A new line ends with its value, and the rest may be the syntax of a manifest.
    if (old === '') return isSaid(now.split(/[ =,]/).at(-1)!) || now.length > maxAdditionLength ? [] : `adds ${now}`
    if (!isSaid(now)) return `${old} becomes ${now}`
    return isSaid(old) ? [] : `was ${old}`
  })

  const more = others.length > maxChanges ? [`and ${others.length - maxChanges} more`] : []
  const phrases = [...removals, ...others.slice(0, maxChanges), ...more, ...(premise ? [`only if ${premise}`] : [])]
  return phrases.length > 0 ? ` (${phrases.join('; ')})` : ''
}

const wordsBySign: Readonly<Record<RunSign['kind'], { readonly subject: string; readonly remove: string }>> = {
  'saved-output': { subject: 'The saved output', remove: 'that output' },
  replacement: { subject: 'The option that replaces a dead node', remove: 'the option' },
  'table-id': { subject: 'The table ID', remove: 'the IDs of the tables' },
}

export function describeRefusal(refusal: MendingRefusal, formatPath: FormatPath): string {
  if (refusal.kind === 'needs-cluster') {
    const names = refusal.names.map(name => `"${name}"`)
    return `These files have the clusters ${formatList(names, 10)}.`
  }

  const { kind, span } = refusal.sign
  const { subject, remove } = wordsBySign[kind]
  const place = `${formatPath(span.file.path)}:${offsetToPosition(span.file, span.start).line + 1}`
  return `${subject} in ${place} shows that this cluster has run. If you copied it from another cluster, remove ${remove}.`
}
