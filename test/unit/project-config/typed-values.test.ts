/** Tests that foretell.yaml, as people type it, is read correctly or reported. */
import { Ajv2020 } from 'ajv/dist/2020.js'
import { expect, test } from 'vitest'
import { createForetellJsonSchema } from '../../../server/src/core/project-config/foretell-yaml-schema.ts'
import { listOmittedConfigParts } from '../../../server/src/core/project-config/omitted-config-parts.ts'
import { loadProjectConfig } from '../../../server/src/core/workspace/files/project-config-file.ts'

const load = (text: string) => loadProjectConfig({ path: 'foretell.yaml', text })
const listProblems = (text: string) =>
  load(text).problems.map(problem =>
    'wording' in problem ? `${problem.wording.headline}. ${problem.wording.help}` : problem.kind,
  )

test.each(['writesPerSecond: 5,000', 'readsPerSecond: 1,200,000', 'meanWriteSize: 1,5KB'])(
  '%s gets the same error in braces as in a block',
  entry => {
    const inBraces = `workloads:\n  - { keyspace: shop, ${entry}, strong: true }\n`
    expect(listProblems(inBraces)).toEqual([expect.stringContaining(`Invalid value "${entry.split(' ')[1]}"`)])
    expect(listProblems(inBraces)).toEqual(listProblems(`workloads:\n  - keyspace: shop\n    ${entry}\n`))
    expect(load(inBraces).workloads[0]).not.toHaveProperty('writesPerSecond')
  },
)

test.each([
  ['workloads: [{ keyspace: shop, strong }]', 'strong'],
  ['workloads: [{ keyspace: shop, read:QUORUM }]', 'read:QUORUM'],
  ['suppress: [{ rule: seeds/too-few, entity: east, west }]', 'west'],
])('reports the stray key in %s', (text, key) => {
  expect(listProblems(text)).toEqual([expect.stringContaining(`"${key}" as a key without a value`)])
})

test('accepts consistency levels in any case, also in the JSON Schema', () => {
  const workload = { keyspace: 'shop', read: 'local_quorum', write: 'Quorum', serial: 'local_serial' }
  const config = load(JSON.stringify({ workloads: [workload] }))
  expect(config.problems).toEqual([])
  expect(config.workloads).toMatchObject([{ read: 'LOCAL_QUORUM', write: 'QUORUM', serial: 'LOCAL_SERIAL' }])
  const validate = new Ajv2020({ strict: false }).compile(createForetellJsonSchema() as object)
  expect(validate({ workloads: [workload] })).toBe(true)
  expect(validate({ workloads: [{ ...workload, serial: 'quorum' }] })).toBe(false)
})

test('accepts a byte order mark and tabs after colons', () => {
  expect(load('\ufeffjava:\t11\nexclude:\t\n  - old\n')).toMatchObject({ java: 11, exclude: ['old'], problems: [] })
})

test('a syntax error is one problem, and only its top-level key is left out', () => {
  const text = 'java: 11\nworkloads:\n  - keyspace: a\n  - keyspace: "b\nexclude: ["old"]\n'
  expect(listProblems(text)).toEqual(['quote-not-closed'])
  expect(load(text)).toMatchObject({ java: 11, workloads: [], exclude: ['old'] })
})

test('lists the parts that were left out, without their values', () => {
  expect(listOmittedConfigParts(load('java: 11\nworkloads:\n  - { keyspace: shop, read: MOST }\n'))).toEqual([
    {
      file: 'foretell.yaml',
      line: 3,
      reason: 'An invalid entry for `workloads.read` was ignored.',
      affects: ['clients'],
    },
  ])
})
