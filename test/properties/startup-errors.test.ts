/** No gate passes for a node that has the startup error of a rule's example. */
import { expect, test } from 'vitest'
import { buildFailureReport } from '../../server/src/core/reports/failure-report.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../../server/src/core/rules/rule.ts'
import { createSeededRandom } from '../model-check/seeded-random.ts'
import { buildSnapshot } from '../support/check.ts'
import { type Fixture, parseFixture } from '../support/fixture.ts'
import { unwrap } from '../support/unwrap.ts'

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

const healthy = parseFixture(`#- cluster: 1x4
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`)

/** The loose files of an example replace those of a random node in a cluster that can spare it. */
function plant(example: Fixture): Fixture {
  if (!example.files.every(({ path }) => /^(?:cassandra|jvm)[^/]*$/.test(path))) return example
  const host = oneOf([1, 2, 3, 4])
  const planted = example.files.map(file => ({
    ...file,
    path: `dc1/db${host}/${file.path}`,
    text: file.text.replace(/(_address: 10\.20\.1\.1)1/g, `$1${host}`),
  }))
  const others = healthy.files.filter(({ path }) => !planted.some(file => file.path === path))
  return { ...example, files: [...others, ...planted] }
}

test('the gate names a node that will not start, and does not pass for it', () => {
  const seen = { examples: 0, onlyReason: 0 }
  for (const { id, text } of examples) {
    const snapshot = buildSnapshot(plant(parseFixture(text)))
    const finding = snapshot.findings.find(
      ({ rule, severity, message }) => rule === id && severity === 'error' && stopsNode.test(message),
    )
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
  expect(seen.onlyReason).toBeGreaterThan(5)
})
