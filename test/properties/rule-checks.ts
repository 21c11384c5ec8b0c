/**
 * Checks that every rule must pass. rules.test.ts runs them on all rules, and `npm run test:rule` on selected rules.
 */

import { memoizeByText } from '../../server/src/core/cache/lru-cache.ts'
import { expandOccurrences, listFixes } from '../../server/src/core/findings/finding.ts'
import { renderText } from '../../server/src/core/format/text.ts'
import { parseProse } from '../../server/src/core/help/page-blocks.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { type AnyRule, severityByEffect } from '../../server/src/core/rules/rule.ts'
import type { Span } from '../../server/src/core/source/span.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { findClosestName } from '../../server/src/core/strings/closest-name.ts'
import { analyzeFixture, describeFinding, matchesMark } from '../support/check.ts'
import { type Fixture, type Mark, parseFixture } from '../support/fixture.ts'
import { findHiddenMarks } from '../support/hidden-marks.ts'
import { readSource } from '../support/source-files.ts'
import { wordFinding } from '../support/worded-finding.ts'
import { checkGate, checkOutageField, checkSupersededFaults } from './fault-checks.ts'
import { listWordingProblems } from './finding-wording.ts'
import { checkFixedExample } from './fixed-example.ts'
import { checkRuleSources } from './rule-sources.ts'

type FixtureResult = ReturnType<typeof analyzeFixture>

export interface RuleCheck {
  readonly name: string
  /** Returns one line per problem, or an empty list if the rule passes. */
  readonly problems: (rule: AnyRule) => readonly string[]
}

export { allRules }

/** Several checks of one rule look at the same examples. */
const analyzeExample = memoizeByText(50_000, example => analyzeFixture(parseFixture(example)))

/** Lists the other rules that report a span which this rule reports in its examples. One of them may be redundant. */
export function listOverlappingRules({ id, invalid, moreInvalid = [] }: AnyRule): readonly string[] {
  const ids = [invalid, ...moreInvalid].flatMap(example => {
    const findings = analyzeExample(example).findings.flatMap(expandOccurrences)
    const isReported = ({ file, start, end }: Span) =>
      findings.some(({ rule, span }) => rule === id && span.file === file && span.start < end && start < span.end)
    return findings.flatMap(({ rule, span }) => (rule !== id && isReported(span) ? rule : []))
  })
  return [...new Set(ids)].sort()
}

export const ruleChecks: readonly RuleCheck[] = [
  { name: 'has valid metadata', problems: checkMetadata },
  { name: 'reports its invalid examples at the marked spans', problems: checkInvalidExamples },
  { name: 'has carets that are visible in its source file', problems: findHiddenMarksOfRule },
  { name: 'reports nothing for its valid example', problems: checkValidExample },
  { name: 'reports only effects that it declares', problems: checkFindingsMatchMetadata },
  { name: 'has an example for each declared effect', problems: checkEffectsHaveExamples },
  { name: 'has a plain headline and help, with names as values', problems: checkWording },
  { name: 'cites a verifiable source', problems: ({ sources }) => checkRuleSources(sources) },
  { name: 'has fixes that remove their findings', problems: checkFixes },
  { name: 'has examples that show what its fix writes', problems: checkFixedExample },
  { name: 'says whether a warning that breaks something later is a fault', problems: checkOutageField },
  { name: 'has no fault that an info can hide', problems: checkSupersededFaults },
  { name: 'closes the gate with its errors', problems: checkGate },
  { name: 'has nothing left of its scaffold', problems: findScaffoldLines },
]

/**
 * Selects rules by id or group. `unknown` has an error message for each selector that matches nothing, with a
 * suggestion if there is a similar id.
 */
export function selectRules(selectors: readonly string[]): {
  readonly rules: readonly AnyRule[]
  readonly unknown: readonly string[]
} {
  const matchesSelector = (rule: AnyRule, selector: string) =>
    rule.id === selector || rule.id.startsWith(`${selector}/`)
  const ids = allRules.map(({ id }) => id)
  return {
    rules: allRules.filter(rule => selectors.some(selector => matchesSelector(rule, selector))),
    unknown: selectors
      .filter(selector => !allRules.some(rule => matchesSelector(rule, selector)))
      .map(selector => {
        const closest = findClosestName(selector, ids)
        return `Unknown rule ${selector}.${closest === undefined ? '' : ` Did you mean ${closest}?`}`
      }),
  }
}

function checkMetadata({ id, title, description, rationale, remedy, sources, effects, certainty }: AnyRule): string[] {
  const problems: string[] = []
  const expectThat = (condition: boolean, problem: string) => {
    if (!condition) problems.push(problem)
  }
  expectThat(/^[a-z]+(?:-[a-z]+)*\/[a-z0-9]+(?:-[a-z0-9]+)*$/.test(id), `id: ${id} is not group/pattern`)
  expectThat(/^\S.{5,}[^.]$/.test(title), 'title: a phrase without a full stop')
  expectThat(rationale.length > 30, 'rationale: more than 30 characters')
  expectThat(renderText(remedy).length > 10, 'remedy: more than 10 characters')
  const paragraphs = [description, rationale, renderText(remedy)]
    .flatMap(parseProse)
    .filter(block => block.kind === 'text')
  expectThat(!paragraphs.some(({ text }) => text.includes('\n')), 'text: lists are arguments of joinParagraphs')
  expectThat(sources.length > 0, 'sources: at least one')
  expectThat(new Set(effects).size === effects.length, 'effects: each once')
  const isError = effects.some(effect => severityByEffect[effect] === 'error')
  expectThat(certainty !== 'advice' || !isError, 'effects: advice is never an error')
  return problems
}

function checkInvalidExamples({ id, invalid, moreInvalid = [] }: AnyRule): string[] {
  return [invalid, ...moreInvalid].flatMap(example => checkMarks(id, example))
}

function checkMarks(id: string, example: string): string[] {
  const fixture = parseFixture(example)
  const findings = analyzeExample(example).findings.flatMap(expandOccurrences)
  const ruleFindings = findings.filter(({ rule }) => rule === id)
  const marks = fixture.marks.filter(({ rule }) => rule === id)
  const isMarked = (finding: (typeof findings)[number]) => fixture.marks.some(mark => matchesMark(mark, finding))
  const errors = findings.filter(({ rule, severity }) => rule !== id && severity === 'error')
  return [
    ...(ruleFindings.length === 0 ? ['the rule reports nothing'] : []),
    ...ruleFindings
      .map(wordFinding)
      .flatMap(({ message }) => (message.includes('•') ? [`masked as a secret: ${message}`] : [])),
    ...(marks.length === 0 ? ['no caret marks the finding'] : []),
    ...ruleFindings.filter(finding => !isMarked(finding)).map(finding => `unexpected: ${describeFinding(finding)}`),
    ...marks
      .filter(mark => !ruleFindings.some(finding => matchesMark(mark, finding)))
      .map(mark => `missing: ${describeMark(mark)}`),
    ...errors
      .filter(finding => !isMarked(finding))
      .map(finding => `an error that is not marked: ${describeFinding(finding)}`),
  ]
}

function describeMark({ path, line, column, length, severity, rule, messagePart }: Mark): string {
  return `${path}:${line + 1}:${column + 1} +${length} ${severity}[${rule}]: ${messagePart ?? ''}`
}

function findHiddenMarksOfRule({ id, invalid, moreInvalid = [] }: AnyRule): string[] {
  const source = readSource(`server/src/core/rules/${id}.ts`)
  return [invalid, ...moreInvalid]
    .flatMap(example => findHiddenMarks(example, source))
    .map(mark => `write this mark on its own line, directly under the literal text it marks: ${mark}`)
}

/** `npm run new-rule` marks each text, example and condition that the author must replace. */
function findScaffoldLines({ id }: AnyRule): string[] {
  return readSource(`server/src/core/rules/${id}.ts`)
    .split('\n')
    .flatMap((line, index) => (line.includes('TODO') ? `replace line ${index + 1}: ${line.trim()}` : []))
}

function checkValidExample({ id, valid }: AnyRule): string[] {
  return getRuleFindings(id, analyzeFixture(parseFixture(valid))).map(describeFinding)
}

const getRuleFindings = (id: string, { findings }: FixtureResult) =>
  findings.flatMap(expandOccurrences).filter(({ rule }) => rule === id)

function checkFindingsMatchMetadata({ id, invalid, moreInvalid = [], effects }: AnyRule): string[] {
  const snapshots = [invalid, ...moreInvalid].map(analyzeExample)
  return snapshots
    .flatMap(snapshot => getRuleFindings(id, snapshot))
    .flatMap(finding => {
      const { effect, severity, message, span } = wordFinding(finding)
      const problems = [
        (effects as readonly string[]).includes(effect) ? '' : `the effect ${effect} is not declared`,
        severity === severityByEffect[effect] ? '' : `${severity} is not the severity of ${effect}`,
        message.trim() === '' ? 'the message is empty' : '',
        0 <= span.start && span.start <= span.end && span.end <= span.file.text.length
          ? ''
          : 'the span is outside its file',
      ]
      return problems.filter(Boolean).map(problem => `${problem}: ${describeFinding(finding)}`)
    })
}

function checkWording({ id, invalid, moreInvalid = [] }: AnyRule): string[] {
  return [invalid, ...moreInvalid]
    .flatMap(example => getRuleFindings(id, analyzeExample(example)))
    .flatMap(finding => listWordingProblems(finding).map(problem => `${problem}: ${describeFinding(finding)}`))
}

function checkEffectsHaveExamples({ id, invalid, moreInvalid = [], effects }: AnyRule): string[] {
  const coveredEffects = new Set(
    [invalid, ...moreInvalid].flatMap(example =>
      getRuleFindings(id, analyzeExample(example)).map(({ effect }) => effect),
    ),
  )
  return effects.filter(effect => !coveredEffects.has(effect)).map(effect => `no example shows ${effect}`)
}

function checkFixes({ id, invalid, moreInvalid = [] }: AnyRule): string[] {
  return [invalid, ...moreInvalid].flatMap(example => checkFixesInExample(id, example))
}

function checkFixesInExample(id: string, example: string): string[] {
  const fixture = parseFixture(example)
  const snapshot = analyzeExample(example)
  const before = getRuleFindings(id, snapshot)
  return before.flatMap(finding =>
    listFixes(finding).flatMap(({ title, edits, safe }) => {
      const after = analyzeFixture(applyEditsToFixture(fixture, edits))
      return [
        edits.length > 0 ? '' : 'it edits nothing',
        getRuleFindings(id, after).length < before.length ? '' : 'its finding stays',
        safe && countErrors(after) > countErrors(snapshot) ? 'it is safe and makes an error' : '',
      ]
        .filter(Boolean)
        .map(problem => `${title}: ${problem}`)
    }),
  )
}

const countErrors = ({ findings }: FixtureResult) => findings.filter(({ severity }) => severity === 'error').length

/** Applies edits to a fixture. The edits may create new files. */
function applyEditsToFixture(fixture: Fixture, edits: Parameters<typeof applyEdits>[1]): Fixture {
  const files = new Map(fixture.files.map(file => [file.path, file] as const))
  for (const { span } of edits) if (!files.has(span.file.path)) files.set(span.file.path, span.file)
  return { ...fixture, files: [...files.values()].map(file => ({ path: file.path, text: applyEdits(file, edits) })) }
}
