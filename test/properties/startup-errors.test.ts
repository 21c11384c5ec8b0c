/** No gate passes for a node that has the startup error of a rule's example. */
import { expect, test } from 'vitest'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../../server/src/core/rules/rule.ts'
import { createSeededRandom } from '../model-check/seeded-random.ts'
import { buildSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'
import { unwrap } from '../support/unwrap.ts'
import { wordFinding } from '../support/worded-finding.ts'

const { oneOf } = createSeededRandom(Number(process.env.SEED ?? 1))

/** The words of the finding decide, so that this does not repeat the test of the gate. */
const stopsNode =
  /(?:Cassandra|[Nn]odes?|JVM|Java|container|services)\b[^.]{0,40} will (?:not start|exit|fail during startup|refuse to start)/

const examples = (allRules as readonly AnyRule[])
  // With `names-collide`, it depends on which seeds answer.
  .filter(({ scope, id }) => scope !== 'change' && id !== 'deploy/names-collide')
  .flatMap(({ id, invalid, moreInvalid = [] }) =>
    [invalid, ...moreInvalid].filter(text => text.includes(`error[${id}]`)).map(text => ({ id, text })),
  )

const schema =
  "#- spare.cql\nCREATE KEYSPACE spare WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"

/** The mistake of a single node goes to a random one of a cluster that can spare it. */
const plant = (example: string): string =>
  example.includes('#- cluster: 1x1')
    ? example.replace('#- cluster: 1x1', '#- cluster: 1x4').replaceAll('dc1/db1/', `dc1/db${oneOf([1, 2, 3, 4])}/`) +
      schema
    : example

test('the gate names a node that will not start, and does not pass for it', () => {
  const seen = { examples: 0, onlyReason: 0 }
  for (const { id, text } of examples) {
    const snapshot = buildSnapshot(parseFixture(plant(text)))
    const finding = snapshot.findings
      .map(wordFinding)
      .find(({ rule, severity, message }) => rule === id && severity === 'error' && stopsNode.test(message))
    if (!finding || snapshot.nodes.length === 0) continue
    const { path } = finding.span.file
    const owners = snapshot.nodes.filter(({ name }) => path.includes(`${name}/`))
    const lose = (owners.length > 0 ? owners : snapshot.nodes).map(({ name }) => `node:${name}`)
    const { passed, reasons } = unwrap(buildFailureReport(snapshot, { lose, allUp: true, failOnOutage: true })).report
      .gate!
    expect
      .soft({ passed, reasons: reasons.join() }, id + text)
      .toEqual({ passed: false, reasons: expect.stringContaining('will not start again') })
    seen.examples++
    if (reasons.length === 1) seen.onlyReason++
  }
  expect(seen.examples).toBeGreaterThan(20)
  expect(seen.onlyReason).toBeGreaterThanOrEqual(5)
})
