/**
 * What holds for every rule, as questions that answer with what is wrong: rules.test.ts asks all of them of all rules,
 * `npm run test:rule` of one.
 */
import { placeByPlace } from '../server/src/core/findings/finding.ts'
import { allRules } from '../server/src/core/rules/all-rules.ts'
import { type AnyRule, severityOf } from '../server/src/core/rules/rule.ts'
import { applyEdits } from '../server/src/core/source/text-edit.ts'
import { nearestName } from '../server/src/core/strings/nearest-name.ts'
import { describeFinding, judged, matches } from './check.ts'
import { type Fixture, type Mark, parseFixture } from './fixture.ts'
import { findHiddenMarks } from './hidden-marks.ts'
import { unprovenSources } from './rule-sources.ts'
import { readSource } from './source-files.ts'

type Judged = ReturnType<typeof judged>

export interface RuleCheck {
  readonly name: string
  /** What is wrong, a line each; none when it holds. */
  readonly problems: (rule: AnyRule) => readonly string[]
}

export { allRules }

export const ruleChecks: readonly RuleCheck[] = [
  { name: 'is spelled and documented', problems: misdocumented },
  { name: 'its bad examples are found where they are marked', problems: unfoundInBad },
  { name: 'its carets are visible in its source file', problems: findHiddenMarksOfRule },
  { name: 'its good example is silent', problems: foundInGood },
  { name: 'its findings say what it declares', problems: undeclared },
  { name: 'each effect that it declares is shown by an example', problems: unshownEffects },
  { name: 'a source of it proves itself', problems: ({ sources }) => unprovenSources(sources) },
  { name: 'each fix removes its finding', problems: fixesThatDoNot },
]

/** Rules by id, or all of a group; in `unknown` a word that is neither, with what is meant. */
export function rulesNamed(words: readonly string[]): {
  readonly rules: readonly AnyRule[]
  readonly unknown: readonly string[]
} {
  const isNamed = (rule: AnyRule, word: string) => rule.id === word || rule.id.startsWith(`${word}/`)
  const ids = allRules.map(({ id }) => id)
  return {
    rules: allRules.filter(rule => words.some(word => isNamed(rule, word))),
    unknown: words
      .filter(word => !allRules.some(rule => isNamed(rule, word)))
      .map(word => {
        const nearest = nearestName(word, ids)
        return `there is no rule ${word}${nearest === undefined ? '' : `: ${nearest} is meant?`}`
      }),
  }
}

function misdocumented({ id, title, why, remedy, sources, effects, certainty }: AnyRule): string[] {
  const wrong: string[] = []
  const demand = (holds: boolean, problem: string) => {
    if (!holds) wrong.push(problem)
  }
  demand(/^[a-z]+(?:-[a-z]+)*\/[a-z0-9]+(?:-[a-z0-9]+)*$/.test(id), `id: ${id} is not group/pattern`)
  demand(/^\S.{5,}[^.]$/.test(title), 'title: a phrase without a full stop')
  demand(why.length > 30, 'why: more than 30 characters')
  demand(remedy.length > 10, 'remedy: more than 10 characters')
  demand(sources.length > 0, 'sources: at least one')
  demand(new Set(effects).size === effects.length, 'effects: each once')
  const isError = effects.some(effect => severityOf[effect] === 'error')
  demand(certainty !== 'advice' || !isError, 'effects: advice is never an error')
  return wrong
}

function unfoundInBad({ id, bad, alsoBad = [] }: AnyRule): string[] {
  return [bad, ...alsoBad].flatMap(example => unfoundIn(id, parseFixture(example)))
}

function unfoundIn(id: string, fixture: Fixture): string[] {
  const findings = judged(fixture).findings.flatMap(placeByPlace)
  const mine = findings.filter(({ rule }) => rule === id)
  const marks = fixture.marks.filter(({ rule }) => rule === id)
  const isMarked = (finding: (typeof findings)[number]) => fixture.marks.some(mark => matches(mark, finding))
  const errors = findings.filter(({ rule, severity }) => rule !== id && severity === 'error')
  return [
    ...(mine.length === 0 ? ['it finds nothing'] : []),
    ...(marks.length === 0 ? ['no caret marks what it finds'] : []),
    ...mine.filter(finding => !isMarked(finding)).map(at => `surplus: ${describeFinding(at)}`),
    ...marks
      .filter(mark => !mine.some(finding => matches(mark, finding)))
      .map(mark => `missing: ${describeMark(mark)}`),
    ...errors.filter(finding => !isMarked(finding)).map(at => `an error that is not marked: ${describeFinding(at)}`),
  ]
}

function describeMark({ path, line, column, length, severity, rule, words }: Mark): string {
  return `${path}:${line + 1}:${column + 1} +${length} ${severity}[${rule}]: ${words ?? ''}`
}

function findHiddenMarksOfRule({ id, bad, alsoBad = [] }: AnyRule): string[] {
  const source = readSource(`server/src/core/rules/${id}.ts`)
  return [bad, ...alsoBad]
    .flatMap(example => findHiddenMarks(example, source))
    .map(mark => `write this mark on its own line, directly under the literal text it marks: ${mark}`)
}

function foundInGood({ id, good }: AnyRule): string[] {
  return findingsOf(id, judged(parseFixture(good))).map(describeFinding)
}

const findingsOf = (id: string, { findings }: Judged) =>
  findings.flatMap(placeByPlace).filter(({ rule }) => rule === id)

function undeclared({ id, bad, alsoBad = [], effects }: AnyRule): string[] {
  const snapshots = [bad, ...alsoBad].map(example => judged(parseFixture(example)))
  return snapshots
    .flatMap(snapshot => findingsOf(id, snapshot))
    .flatMap(finding => {
      const { effect, severity, message, span } = finding
      const wrong = [
        (effects as readonly string[]).includes(effect) ? '' : `the effect ${effect} is not declared`,
        severity === severityOf[effect] ? '' : `${severity} is not the severity of ${effect}`,
        message.trim() === '' ? 'it says nothing' : '',
        0 <= span.start && span.start <= span.end && span.end <= span.file.text.length
          ? ''
          : 'its place is not in its file',
      ]
      return wrong.filter(Boolean).map(problem => `${problem}: ${describeFinding(finding)}`)
    })
}

function unshownEffects({ id, bad, alsoBad = [], effects }: AnyRule): string[] {
  const fixtures = [bad, ...alsoBad].map(parseFixture)
  const shown = new Set(fixtures.flatMap(fixture => findingsOf(id, judged(fixture)).map(({ effect }) => effect)))
  return effects.filter(effect => !shown.has(effect)).map(effect => `no example shows ${effect}`)
}

function fixesThatDoNot({ id, bad, alsoBad = [] }: AnyRule): string[] {
  return [bad, ...alsoBad].flatMap(example => fixesThatDoNotIn(id, parseFixture(example)))
}

function fixesThatDoNotIn(id: string, fixture: Fixture): string[] {
  const snapshot = judged(fixture)
  const before = findingsOf(id, snapshot)
  return before.flatMap(finding =>
    finding.fixes().flatMap(({ title, edits, safe }) => {
      const after = judged(edited(fixture, edits))
      return [
        edits.length > 0 ? '' : 'it edits nothing',
        findingsOf(id, after).length < before.length ? '' : 'its finding stays',
        safe && errorsOf(after) > errorsOf(snapshot) ? 'it is safe and makes an error' : '',
      ]
        .filter(Boolean)
        .map(problem => `${title}: ${problem}`)
    }),
  )
}

const errorsOf = ({ findings }: Judged) => findings.filter(({ severity }) => severity === 'error').length

/** The fixture after edits, which may make files that it does not have. */
function edited(fixture: Fixture, edits: Parameters<typeof applyEdits>[1]): Fixture {
  const files = new Map(fixture.files.map(file => [file.path, file] as const))
  for (const { at } of edits) if (!files.has(at.file.path)) files.set(at.file.path, at.file)
  return { ...fixture, files: [...files.values()].map(file => ({ path: file.path, text: applyEdits(file, edits) })) }
}
