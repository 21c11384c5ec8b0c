/** What the summary of `--fix --not-deployed` says about each edit. */

import { describe, expect, test } from 'vitest'
import type { Finding } from '../../../../server/src/core/findings/finding.ts'
import type { Fix } from '../../../../server/src/core/rules/rule.ts'
import type { ChosenFix } from '../../../../server/src/core/workspace/mending/choose-fixes.ts'
import { describeMending } from '../../../../server/src/core/workspace/mending/describe-mending.ts'
import type { Mending } from '../../../../server/src/core/workspace/mending/mend-cluster.ts'
import { toStep } from '../../../../server/src/core/workspace/mending/mending-step.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { writeFix } from './written-fix.ts'

const createStep = (fix: Fix, choice: Partial<ChosenFix> = {}, rule = 'settings/wrong-type', files = '') =>
  toStep({ finding: { rule } as Finding, fix, ground: 'repair', ...choice }, buildSnapshot(parseFixture(files)))

const summarize = (mending: Partial<Mending>, isApplied = true) =>
  describeMending(
    { applied: [], skipped: [], changes: [], remaining: { errors: 0, warnings: 0 }, isCutShort: false, ...mending },
    isApplied,
    path => path,
  )

const describeFix = (fix: Fix) => summarize({ applied: [createStep(fix)] }).slice(1, -1)

describe('the line of a fix', () => {
  const lines = (count: number) =>
    [1, 2, 3, 4, 5, 6]
      .slice(0, count)
      .map(n => `key${n}: «${n}→${n}0»\n`)
      .join('')
  const fourChanges = '1 becomes 10; 2 becomes 20; 3 becomes 30; 4 becomes 40'

  test.each([
    ['gives both values', 'Edit it', 'mtu: «1500→1380»', ' (1500 becomes 1380)'],
    ['does not repeat the new value', 'Set it to 1380', 'mtu: «1500→1380»', ' (was 1500)'],
    ['repeats neither value', 'Change 1500 to 1380', 'mtu: «1500→1380»', ''],
    [
      'gives a value that the title has only in part',
      'Use Trams',
      'name: «Buses→Old Trams»',
      ' (Buses becomes Old Trams)',
    ],
    ['gives whole words', 'Edit it', 'a: 1, mode: bat«h→ch», b: 2', ' (bath becomes batch)'],
    ['gives an addition', 'Edit it', '«→  phi:   "12"\n»a: 1', ' (adds phi: 12)'],
    ['does not repeat an added value', 'Set it to 12', '«→new phi: 12\n»', ''],
    ['gives an addition of 400 characters', 'Edit it', `«→${'ab '.repeat(133)}c»`, ` (adds ${'ab '.repeat(133)}c)`],
    ['leaves out a longer one', 'Edit it', `«→${'ab '.repeat(133)}cd»`, ''],
    ['gives a removal first', 'Edit it', 'a: «1→2»\nid int« NOT NULL→»,', ' (removes NOT NULL; 1 becomes 2)'],
    ['does not repeat a removal', 'Remove UNIQUE', 'id int« UNIQUE→»,', ''],
    ['gives no punctuation', 'Edit it', 'a, b«→;»', ''],
    ['gives no change of spaces', 'Edit it', "a: 'b«  → »c'", ''],
    ['gives a repeated edit once', 'Edit it', 'a: «1→2»\nb: «1→2»', ' (1 becomes 2)'],
    ['joins edits that are 8 characters apart', 'Edit it', '«a→b» ...... «1→2»', ' (a ...... 1 becomes b ...... 2)'],
    ['joins no others', 'Edit it', '«a→b» ....... «1→2»', ' (a becomes b; 1 becomes 2)'],
    ['gives four changes', 'Edit it', lines(4), ` (${fourChanges})`],
    ['counts the further ones', 'Edit it', lines(6), ` (${fourChanges}; and 2 more)`],
    ['hides an old password', 'Edit it', '«keystore_password→mode»: swordfish', ''],
    ['hides a new password', 'Edit it', '«→a: 1\nkeystore_password: swordfish\n»', ''],
    ['leaves out a value that no message has room for', 'Edit it', `a: «1→${'ab '.repeat(400)}»`, ''],
    ['hides a login', 'Edit it', 'seeds: «oak→https://me:swordfish@oak»', ''],
  ])('%s', (_, title, marked, details) => {
    expect(describeFix(writeFix(marked, { title }, 'jvm.options'))).toEqual([`  jvm.options:1: ${title}${details}.`])
  })

  test.each([
    ['in its line', "USE a;\nINSERT INTO t (a) VALUES («'alice'→'bob'»);", ''],
    [
      'in a later line',
      "USE a;\n«INSRT INTO t (a)\nVALUES ('alice') USNG→INSERT INTO t (a)\nVALUES ('alice') USING» TTL 1;",
      '',
    ],
    ['but not the words before it', "USE a;\n«INSRT→INSERT» INTO t (a) VALUES ('alice');", ' (INSRT becomes INSERT)'],
    [
      'but not the words after it',
      "USE a;\nINSERT INTO t (a) VALUES ('alice') «USNG→USING» TTL 1;",
      ' (USNG becomes USING)',
    ],
  ])('hides a value that an excerpt would mask, %s', (_, marked, details) => {
    expect(describeFix(writeFix(marked, {}, 'rows.cql'))).toEqual([`  rows.cql:2: Edit it${details}.`])
  })

  test('has the premise, and not the conditions for nodes that have data', () => {
    const caveat = { action: 'Set it to 2', effects: [], conditions: [] }
    const fix = writeFix('\n\na: «1→2»', { title: 'Set it to 2 (only if empty)', caveat, premise: 'it fits' })
    expect(describeFix(fix)).toEqual(['  cassandra.yaml:3: Set it to 2 (was 1; only if it fits).'])
  })

  test('joins the edits of a line in whichever order they come', () => {
    const fix = writeFix('«→x »«a→b»: «1→2»')
    expect(describeFix({ ...fix, edits: fix.edits.toReversed() })).toEqual([
      '  cassandra.yaml:1: Edit it (a: 1 becomes x b: 2).',
    ])
  })

  test('is one for each different edit of a merged fix, and counts the files', () => {
    const part = (host: string, value: number) =>
      writeFix(`a: «1→${value}»`, { title: `Set it to ${value}` }, `${host}/cassandra.yaml`)
    const parts = [part('oak', 2), part('elm', 3), part('ash', 2), part('yew', 2)]
    expect(describeFix({ ...parts[0]!, parts })).toEqual([
      '  oak/cassandra.yaml:1 and 2 more files: Set it to 2 (was 1).',
      '  elm/cassandra.yaml:1: Set it to 3 (was 1).',
    ])
  })
})

describe('the summary', () => {
  const fix = writeFix('a«→;»')
  const line = '  cassandra.yaml:1: Edit it.'

  test('lists repairs, tuning and what is left apart', () => {
    const applied = [createStep(fix, { ground: 'tuning' }), createStep(fix, {}, 'mtu/loses-ipv6'), createStep(fix)]
    const skipped = [createStep(fix, { skipped: 'commented' })]
    expect(summarize({ applied, skipped, isCutShort: true })).toEqual([
      'Foretell applied 2 fixes for mistakes:',
      line,
      line,
      'Foretell applied 1 fix for the usual design of a cluster on several machines:',
      line,
      'WireGuard gets 1 of these fixes, so take care if the tunnels run already.',
      'Foretell leaves 1 fix for you to decide:',
      `${line} The value has a comment, so you may have chosen it on purpose.`,
      'One run applies only so many fixes. Run it again for the others.',
      'No error or warning remains.',
    ])
  })

  test('warns about an edit of a tunnel, whichever rule makes it', () => {
    const edits = [...fix.edits, ...writeFix('a«→;»', {}, 'db1/wg0.conf').edits]
    const applied = [createStep({ ...fix, edits }, {}, 'reach/broken-route', '#- mesh: 2')]
    expect(summarize({ applied }, false)).toEqual([
      'Foretell would apply 1 fix for mistakes:',
      '  cassandra.yaml:1 and 1 more file: Edit it.',
      'WireGuard gets this fix, so take care if the tunnels run already.',
      'No error or warning would remain.',
    ])
  })

  test.each([
    [1, 0, '1 error remains.'],
    [0, 1, '1 warning remains.'],
    [0, 2, '2 warnings remain.'],
    [1, 1, '1 error and 1 warning remain.'],
  ])('counts %i errors and %i warnings', (errors, warnings, sentence) => {
    expect(summarize({ remaining: { errors, warnings } })).toEqual([
      'Foretell found no fix that it can apply.',
      sentence,
    ])
  })
})
