/** A fault as the panel shows it: its marks, its places and, for the first, what to do. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import type { Finding } from '../../findings/finding.ts'
import { listPlanParts, offerPlans } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { replaceCommands } from '../../help/editor-equivalents.ts'
import { addRemedies } from '../../remedies/finding-remedies.ts'
import type { Fix } from '../../rules/rule.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { type FilePlace, toFilePlace } from '../broken-tunnels.ts'
import type { Phrase } from './banner.ts'
import type { MarkedFault } from './find-faults.ts'

export interface FaultAnswer {
  readonly id: string
  readonly headline: string
  /** The first few lines that are wrong. */
  readonly places: readonly FilePlace[]
  readonly placeCount: number
  readonly hosts: readonly string[]
  /** The ends of the broken tunnels that get a mark. */
  readonly tunnels: readonly (readonly [string, string])[]
  readonly keyspaces: readonly string[]
  /** Only the first fault has it, because a fix is tried on a copy of the workspace before it is offered. */
  readonly advice?: FaultAdvice
}

export interface FaultAdvice {
  /** The fix with its whole condition, or the help if there is no fix. */
  readonly action: readonly Phrase[]
  /** What the help says beyond the fix, such as what to do if its condition does not hold. */
  readonly details?: string
  /** Set if there is a fix. A `conditional` one is not safe for every cluster. */
  readonly fix?: 'plain' | 'conditional'
}

const maxPlaces = 2

export function describeFaults(faults: readonly MarkedFault[]): readonly FaultAnswer[] {
  return faults.map((fault, index) => {
    const { finding, hosts, tunnels, keyspaces } = fault
    const places = listPlaces(fault)
    return {
      id: finding.id,
      headline: finding.headline,
      places: places.slice(0, maxPlaces),
      placeCount: places.length,
      hosts,
      tunnels: tunnels.map(({ ends }) => ends),
      keyspaces,
      ...(index === 0 && { advice: adviseOnFault(finding) }),
    }
  })
}

/** Returns the edits of the fix that the first fault shows. */
export const listFixEdits = ([first]: readonly MarkedFault[]): readonly TextEdit[] | undefined =>
  first && chooseFix(first.finding)?.edits

function listPlaces({ finding, tunnels, oddLine }: MarkedFault): readonly FilePlace[] {
  if (oddLine) return [toFilePlace(oddLine)]

  // A missing peer has no line, so it is reported in the file of the other end, which is right.
  const places =
    finding.rule === 'mesh/one-sided-peer' && tunnels.length > 0
      ? tunnels.map(({ file, shortFile, line }) => ({ file, shortFile, line }))
      : finding.occurrences.map(({ span }) => toFilePlace(span))
  return [...groupBy(places, ({ file, line }) => `${file}:${line}`).values()].map(([first]) => first!)
}

/** The editor's first fix, for all occurrences. A guess, or a fix that gives something up, needs a person's choice. */
const chooseFix = memoize((finding: Finding): Fix | undefined => {
  const [fix] = finding.fixes()
  return fix?.caution ? undefined : fix
})

function describeHelp(finding: Finding): string {
  // A remedy that waits for another fault would only name that fault, so the finding keeps its own help.
  const { recommended } = addRemedies(finding)
  if (!recommended) return replaceCommands(finding.help, finding)

  const { help, plans } = recommended
  return replaceCommands(help, { rule: finding.rule, planParts: plans ? listPlanParts(offerPlans(plans)) : [] })
}

function adviseOnFault(finding: Finding): FaultAdvice {
  const help = `${describeHelp(finding)}.`
  const fix = chooseFix(finding)
  if (!fix) return { action: [{ text: help }] }

  const { action = fix.title, effects = [], conditions = [] } = fix.caveat ?? {}
  const fileCount = unique(fix.edits.map(({ span }) => span.file.path)).length
  const extent = fileCount > 1 ? `, in ${fileCount === 2 ? 'both' : fileCount} files` : ''
  const phrases: readonly Phrase[] = [
    { text: `${action}${extent}${extent && conditions.length > 0 ? ',' : ''}` },
    ...conditions.flatMap((condition, index): readonly Phrase[] => [
      { text: index > 0 ? ', and ' : ' ' },
      { text: 'only if', style: 'stressed' },
      { text: ` ${condition}` },
    ]),
    { text: effects.length > 0 ? `. This change ${formatList(effects, effects.length)}.` : '.' },
  ]

  return {
    action: phrases,
    fix: fix.caveat ? 'conditional' : 'plain',
    ...omitUndefined({ details: fix.caveat || finding.helpParts || finding.plan || finding.goal ? help : undefined }),
  }
}
