/** What each front end says about a fault, and when it leaves the fault out because its answer is bad already. */

import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { createKeyspaceJudge } from '../../../server/src/core/reports/resilience/keyspace-verdict.ts'
import { buildClusterScorecard } from '../../../server/src/core/reports/resilience/scorecard-report.ts'
import { ask } from '../../support/ask-panel.ts'
import { parseFixture } from '../../support/fixture.ts'
import { findKeyspaceLens } from '../../support/keyspace-lens.ts'
import {
  configure,
  healthy,
  open,
  patch,
  run,
  savedOutput,
  snapshotOf,
  tlsOnOne,
  withDriver,
  withKeyspaces,
} from './workspaces.ts'

const typo = (node: string) => patch(node, 'num_tokns: 4')
const singleCopy = healthy + withKeyspaces("'dc1': 1")
const loopbackAfterRestart = patch('db3', 'broadcast_address: 10.20.1.13\nlisten_address: 127.0.0.1') + savedOutput

function hideErrors(fixture: string): string {
  const findings = open(fixture).check.findings.flatMap(({ severity, id }) => (severity === 'error' ? id : []))
  return `${fixture + configure('baseline: known.json')}#- known.json\n${JSON.stringify({ version: 2, findings })}\n`
}

const stops = 'WARN Node db2 will not start again. dc1/db2/cassandra.yaml:13'
const breaks =
  'WARN The files have a problem that can make requests fail even with all nodes up. dc1/db1/cassandra.yaml:13'
const breaksLater =
  'WARN The files have a problem that can make requests fail after a restart. dc1/db3/cassandra.yaml:3'

/** Returns the status of each line, and of a warning also its text up to the quoted headline. */
const listLines = async (command: string, fixture: string) =>
  (await run(command, fixture)).match(/\bWARN .*?yaml:\d+|\b(?:OK|FAIL|UNKNOWN)\b/g)

test.each([
  ['no fault', healthy, ['OK'], ['OK', 'OK']],
  ['a node that will not start', healthy + typo('db2'), [stops, 'OK'], [stops, 'OK', 'OK']],
  ['that and a split', healthy + tlsOnOne + typo('db2'), [stops, breaks, 'OK'], [stops, breaks, 'OK', 'OK']],
  ['a fault that waits for a restart', healthy + loopbackAfterRestart, [breaksLater, 'OK'], [breaksLater, 'OK', 'OK']],
  ['a split beside a FAIL', singleCopy + tlsOnOne, ['FAIL'], ['FAIL']],
  ['a lost node that will not start beside a FAIL', singleCopy + typo('db2'), ['FAIL', stops], [stops, 'FAIL']],
  [
    'another node that will not start beside a FAIL',
    singleCopy + typo('db3'),
    ['FAIL'],
    [stops.replaceAll('db2', 'db3'), 'FAIL'],
  ],
])('the lines of `simulate` and `resilience` with %s', async (_, fixture, simulated, scorecard) => {
  expect(await listLines('simulate --lose db2', fixture)).toEqual(simulated)
  expect(await listLines('resilience', fixture)).toEqual(scorecard)
})

test('a fault that is in effect is quoted before one that waits for a restart', async () => {
  const fixture = healthy + loopbackAfterRestart + withDriver('orders')
  expect(await run('simulate --lose db2', fixture)).toMatch(
    /^WARN [^.]* even with all nodes up\. app\/application\.conf:2: .* The files have 1 more such problem\. OK /,
  )
})

test.each([
  [['db2'], /num_tokns\. OK /],
  [['db2', 'db3'], /num_tokns\. The files have 1 more such error\. OK /],
  [['db1', 'db2', 'db3'], /num_tokns\. The files have 2 more such errors\. OK /],
])('the errors of %j are counted', async (nodes, ending) => {
  expect(await run('simulate --lose db2', healthy + nodes.map(typo).join(''))).toMatch(ending)
})

test('the gate says a blocking fault once, and still warns of one that does not block', async () => {
  const count = async (node: string) =>
    (await run(`simulate --lose ${node} --fail-on-outage --all-up`, healthy + typo('db2'))).split(
      'will not start again',
    ).length - 1
  expect([await count('db2'), await count('db1')]).toEqual([1, 1])
})

test.each([
  [typo('db2'), 'node db2 will not come back'],
  [tlsOnOne, 'dc1/db1/cassandra.yaml:13 has a problem that can make requests fail'],
])('no rolling restart is offered beside %j', async (fault, reason) => {
  expect(await run('resilience', healthy + fault)).toContain(`Do not begin a rolling restart, because ${reason}.`)
})

test('programs get each fault with its nodes, and those that stop a node again as restartErrors', () => {
  const report = (fixture: string) => open(fixture).resilience().clusters[0]!
  const { faults, restartErrors } = report(healthy + tlsOnOne + typo('db2') + withDriver('orders'))

  expect(faults!.map(({ file, line, nodes }) => `${file}:${line} ${nodes}`).sort()).toEqual([
    'app/application.conf:2 ',
    'dc1/db1/cassandra.yaml:13 db1,db2,db3',
    'dc1/db2/cassandra.yaml:13 db2',
  ])
  expect(restartErrors!.map(({ rule }) => rule)).toEqual(['settings/unknown-key'])
  expect(report(healthy + typo('db2')).restartBatches).toEqual([['db1'], ['db3']])
  expect(Object.keys(report(healthy)).filter(key => /faults|restartErrors|unsafe/.test(key))).toEqual([])
})

describe('an assertion', () => {
  const listDetails = (assertion: string, fixture: string) =>
    open(`${fixture}#- foretell.yaml\nauthentication: false\nassertions: ["${assertion}"]\n`)
      .check.findings.filter(({ rule }) => rule.startsWith('assertions/'))
      .map(({ detail }) => detail)
  const blames = (place: string) => [`It is undecided because ${place} has a problem that can make requests fail.`]
  const [byNode, byClient] = [blames('dc1/db1/cassandra.yaml:13'), blames('app/application.conf:2')]

  test.each([
    ['orders LOCAL_QUORUM survives any 1 node', withDriver('orders'), byClient],
    ['stock LOCAL_QUORUM survives any 1 node', withDriver('orders'), []],
    ['stock LOCAL_QUORUM survives any 1 node', tlsOnOne, byNode],
    ['db1 reaches db2', tlsOnOne, byNode],
    ['db1 reaches db2', withDriver('orders'), []],
    ['orders is stored only in dc1', tlsOnOne, []],
  ])('"%s" beside %j', (assertion, fault, details) => {
    expect(listDetails(assertion, `${healthy}#- mesh: 3\n${fault}`)).toEqual(details)
  })

  test('says if the baseline hides the fault', () => {
    const { findings } = open(hideErrors(healthy + tlsOnOne)).check
    expect(findings.find(({ rule }) => rule.startsWith('assertions/'))!.detail).toMatch(/which your baseline hides\.$/)
  })
})

test.each([
  ['no fault', healthy, 'tolerates 1 failure', undefined],
  ['a node that will not start', healthy + typo('db2'), 'db2 will not start again', 'db2 will not start again'],
  ['a split', healthy + tlsOnOne, 'dc1/db1/cassandra.yaml:13 has a problem', 'dc1/db1/cassandra.yaml:13 has a problem'],
  ['a weakness and a split', singleCopy + tlsOnOne, 'would fail with 1 node down', undefined],
  [
    'a weakness and a node that will not start',
    singleCopy + typo('db2'),
    'would fail with 1 node down',
    'db2 will not start again',
  ],
])('the sidebar with %s', (_, fixture, summary, faultSummary) => {
  const snapshot = snapshotOf(fixture)
  const verdict = runToCompletion(createKeyspaceJudge(snapshot.clusters[0]!, snapshot)('orders'))

  expect(verdict).toMatchObject({ summary, hasWarning: faultSummary !== undefined })
  expect(verdict.details.filter(line => line.startsWith('WARN'))).toHaveLength(faultSummary ? 1 : 0)
  expect(runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot)).faultSummary).toBe(faultSummary)
})

test.each([
  ['no fault', healthy, 'OK', undefined],
  [
    'a node that will not start',
    healthy + typo('db2'),
    'AT RISK Node db2 will not start again / Requests work now.',
    [['db2']],
  ],
  [
    'a split',
    healthy + tlsOnOne,
    'AT RISK The files have a mistake on db1 / Requests have enough replicas now.',
    [['db1']],
  ],
  [
    'a fault that waits for a restart',
    healthy + loopbackAfterRestart,
    'AT RISK The files have a mistake on db3 / Requests work now.',
    [['db3']],
  ],
  [
    'a client on the wrong port',
    healthy + withDriver('orders'),
    'AT RISK The files have a mistake / Requests have enough replicas now.',
    [[]],
  ],
  [
    'a split in the baseline',
    hideErrors(healthy + tlsOnOne),
    'AT RISK Your baseline hides a mistake in the files / Requests have enough replicas now.',
    undefined,
  ],
])('the panel with %s', (_, fixture, text, marks) => {
  const { banner, faults } = ask(snapshotOf(fixture), {})
  const [first, ...others] = banner.sentences.map(phrases => phrases.map(({ text }) => text).join(''))

  expect(banner.status === 'OK' ? 'OK' : `${banner.status} ${banner.headline} / ${first}`).toBe(text)
  expect(faults?.map(({ hosts }) => hosts)).toEqual(marks)
  // Only a fault without a row of its own is quoted in the banner.
  expect(others.some(sentence => sentence.includes('cassandra.yaml:'))).toBe(text.includes('baseline'))
})

describe('the steps of the panel', () => {
  const unknownKey = patch('db2', 'foo_bar: 1')
  const otherCase = '\n#- dc1/db3/cassandra-rackdc.properties\ndc=DC1\nrack=r3\n'
  const listSteps = (faults: string) =>
    ask(snapshotOf(healthy + faults), {}).faults!.map(({ hosts, advice, assumesDeployed }) =>
      [hosts, advice && (advice.fix ?? 'help'), advice?.details && 'details', assumesDeployed && 'deployed']
        .filter(Boolean)
        .join(' '),
    )

  test.each([
    ['a harmless fix needs no details', unknownKey, ['db2 plain']],
    ['a fix that can harm data has its conditions', otherCase, ['db3 conditional details deployed']],
    ['only the first fault has details', unknownKey + otherCase, ['db2 plain', 'db3 conditional deployed']],
    ['only the first fault without a fix has its help', tlsOnOne + typo('db2'), ['db2 help', 'db1']],
  ])('%s', (_, faults, steps) => {
    expect(listSteps(faults)).toEqual(steps)
  })
})

test.each([
  ['no fault', healthy, false],
  ['a split', healthy + tlsOnOne, true],
  ['a split, where no node can be spared anyway', singleCopy + tlsOnOne, false],
])('the lens and the hover of a keyspace with %s', (_, fixture, warns) => {
  const snapshot = snapshotOf(fixture)
  const { span, title } = findKeyspaceLens(snapshot, 'orders')!
  const { markdown } = getHover(snapshot, span.file.path, span.start)!

  expect(title.startsWith('WARN: dc1/db1/cassandra.yaml:13 has a problem. ')).toBe(warns)
  expect(/\*\*WARN\*\* dc1.*has a problem\./.test(markdown)).toBe(warns)
  expect(title + markdown).not.toMatch(/undefined|true|false/)
})

test('in the summary of several clusters, a fault turns only an OK into a WARN', async () => {
  const rename = (name: string, network: number, fixture: string) =>
    parseFixture(fixture)
      .files.filter(({ path }) => path !== 'foretell.yaml')
      .map(
        ({ path, text }) =>
          `#- ${name}/${path}\n${text.replace('prod', name).replaceAll('10.20.', `10.${network}.`)}\n`,
      )
      .join('')
  const clusters =
    rename('a', 21, healthy + tlsOnOne) + rename('b', 22, healthy) + rename('c', 23, singleCopy + tlsOnOne)

  expect(await run('simulate --lose rack:dc1/r2', clusters)).toMatch(
    /^FAIL c orders partly fails WARN a a\/dc1\/db1\/cassandra\.yaml:13 has a problem [a-z ]+ OK b requests succeed Cluster /,
  )
})
