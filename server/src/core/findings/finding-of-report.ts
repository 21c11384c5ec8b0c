/** From what a rule reports to what every face shows. */

import { memo, once } from '../cache/memo.ts'
import { count } from '../format/words.ts'
import type { Thing } from '../model/thing.ts'
import { type AnyRule, type Fix, type Neighbourhood, type Report, severityOf } from '../rules/rule.ts'
import { holdsHiddenKey, sentenceWithoutSecrets } from '../source/hidden-secret.ts'
import { textAt } from '../source/span.ts'
import type { Finding, PlaceOfFinding, UnnamedFinding } from './finding.ts'
import type { OneCause } from './one-per-cause.ts'
import { commonName, type ThingNames } from './thing-names.ts'

/** What a finding has of its rule. */
type JudgingRule = Pick<AnyRule, 'id' | 'effects' | 'certainty' | 'appliesTo'>

/** A report with the rule's own facts beside it; about `subject` where it does not say. */
export function findingOf(rule: JudgingRule, report: Report, subject: readonly Thing[]): UnnamedFinding {
  const effect = report.effect ?? rule.effects[0]
  const appliesTo = report.appliesTo ?? rule.appliesTo
  return {
    rule: rule.id,
    severity: severityOf[effect],
    effect,
    certainty: report.certainty ?? rule.certainty,
    ...(appliesTo === undefined ? {} : { appliesTo }),
    message: words(report.message),
    span: report.at,
    related: (report.see ?? []).map(({ at, message }) => ({ at, message: words(message) })),
    about: report.about && report.about.length > 0 ? report.about : subject,
    concerns: report.concerns ?? [],
    ...(report.cause === undefined ? {} : { cause: report.cause }),
    fixes: around => fixesOf(rule.id, report, around),
  }
}

/** A fix that throws while it is made is a fault of Foretell: the finding stands without it, and it is said. */
function fixesOf(rule: string, { fixes }: Report, around: Neighbourhood): readonly Fix[] {
  try {
    // What changes nothing would be applied for ever.
    const telling = (fixes?.(around) ?? []).filter(({ edits }) =>
      edits.some(({ at, newText }) => textAt(at) !== newText),
    )
    const writable = telling.filter(({ edits }) => !edits.some(({ newText }) => holdsHiddenKey(newText)))
    return writable.map(fix => ({ ...fix, title: words(fix.title) }))
  } catch {
    around.fixFailed(rule)
    return []
  }
}

/** Findings with their names. In the order given: equal ones are numbered by it. */
export function nameFindings(causes: readonly OneCause[], names: ThingNames): readonly Finding[] {
  const counts = new Map<string, number>()
  const withFixes = (found: UnnamedFinding): PlaceOfFinding => ({ ...found, fixes: once(() => found.fixes(names)) })
  return causes.map(({ places: [one, ...others], oddOneOut }) => {
    const first = withFixes(one)
    const places = [first, ...others.map(withFixes)] as const
    const odd = oddOneOut && names.nameOf(oddOneOut)
    const base = `${first.rule} ${odd ?? inOneLine(commonNames(places, names))}`.trimEnd()
    const count = (counts.get(base) ?? 0) + 1
    counts.set(base, count)
    return {
      ...first,
      places,
      fixes: places.length === 1 ? first.fixes : once(() => fixesOfAll(places)),
      id: count === 1 ? base : `${base} ${count}`,
      names: () => [...new Set(places.flatMap(place => namesOfFinding(place, names)))],
    }
  })
}

/** Of what a finding is about, then of what it concerns. */
export function namesOfFinding({ about, concerns }: UnnamedFinding, names: ThingNames): readonly string[] {
  return [...names.namesOf(about), ...names.namesOf(concerns)]
}

/** A cluster's finding may be about thousands of nodes, and is named anew with every edit. */
const inOneLine = memo((names: readonly string[]) => names.join(' '))

/** What all places of a finding are about: the first thing of each under one name, then the second. */
function commonNames(places: readonly UnnamedFinding[], names: ThingNames): readonly string[] {
  const lists = places.map(({ about }) => names.namesOf(about))
  if (lists.length === 1) return lists[0]!
  const shortest = Math.min(...lists.map(({ length }) => length))
  return Array.from({ length: shortest }, (_, at) => commonName(lists.map(list => list[at]!)))
}

/** What mends the first place, together with what mends the others in the same way. */
function fixesOfAll(places: readonly PlaceOfFinding[]): readonly Fix[] {
  const [first, ...others] = places.map(place => place.fixes())
  return first!.map((fix, at) => {
    const same = others.flatMap(fixes => {
      const one = fixes.find(({ title }) => title === fix.title) ?? fixes[at]
      return one && one.safe === fix.safe ? [one] : []
    })
    const edits = new Map(
      [fix, ...same].flatMap(one => one.edits.map(edit => [`${edit.at.file.path}\n${edit.at.start}`, edit] as const)),
    )
    const isOneTitle = same.every(({ title }) => title === fix.title)
    const title = isOneTitle ? fix.title : `${fix.title}, and likewise in ${count(same.length, 'more place')}`
    return { title, safe: fix.safe, edits: [...edits.values()] }
  })
}

/** Longer than any message that a person reads: what quotes a file of one long line is cut in its middle. */
const longestMessage = 1000

/**
 * What a rule says, as every face may show it: rules quote what stands in a file, and that may be a key in a wrong
 * field.
 */
function words(said: string): string {
  return withinReason(sentenceWithoutSecrets(said))
}

function withinReason(message: string): string {
  if (message.length <= longestMessage) return message
  return `${message.slice(0, longestMessage / 2)} … ${message.slice(-longestMessage / 4)}`
}
