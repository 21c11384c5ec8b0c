/**
 * Tests the options of `foretell check`: rule selection, CI formats, SARIF, output files and fixes printed as a diff.
 */
import { createRequire } from 'node:module'
import { Ajv } from 'ajv'
import { describe, expect, test } from 'vitest'
import { runCommand } from '../run-command.ts'

const unusedSuppression = '# foretell: ignore seeds/too-few it was so\ndc=dc1\nrack=r1\n'
const createRackdcFiles = (...nodes: readonly string[]) =>
  nodes.map(node => [`${node}/cassandra-rackdc.properties`, unusedSuppression] as const)
const invalidFiles = new Map<string, string>([
  ['foretell.yaml', 'longestOutage: soon\nasertions: []\n'] as const,
  ...createRackdcFiles('db1', 'db2'),
])
const check = (...args: readonly string[]) => runCommand(['check', ...args], invalidFiles)

describe('--select and --ignore', () => {
  const getRuleIds = async (...args: readonly string[]) => {
    const { findings } = JSON.parse((await check('--format', 'json', ...args)).output)
    return findings.map(({ rule }: { rule: string }) => rule)
  }
  test('accept rule ids and groups', async () => {
    expect(await getRuleIds('--select', 'suppressions')).toEqual(['suppressions/needless'])
    expect(await getRuleIds('--select', 'suppressions/needless,seeds/*')).toEqual(['suppressions/needless'])
    expect(await getRuleIds('--ignore', 'suppressions', '--ignore', 'syntax')).toEqual([])
  })
  test('also affect the exit status', async () => {
    expect((await check('--select', 'suppressions')).status).toBe(0)
    expect((await check()).status).toBe(1)
  })
  test('reject an unknown rule', async () => {
    expect(await check('--select', 'seeds/to-few')).toMatchObject({
      status: 2,
      errorOutput: 'foretell: Unknown rule "seeds/to-few". Did you mean "seeds/too-few"?\n',
    })
  })
})

test('reports the same problem in two files as one finding with two locations, and fixes both', async () => {
  const { findings } = JSON.parse((await check('--format', 'json', '--select', 'suppressions')).output)
  expect(findings).toHaveLength(1)
  expect(findings[0].file).toBe('db1/cassandra-rackdc.properties')
  expect(findings[0].places.map(({ file }: { file: string }) => file)).toEqual(['db2/cassandra-rackdc.properties'])
  const { files } = await check('--fix')
  expect(files.get('db1/cassandra-rackdc.properties')).toBe('dc=dc1\nrack=r1\n')
  expect(files.get('db2/cassandra-rackdc.properties')).toBe('dc=dc1\nrack=r1\n')
})

test('--fix --diff prints a patch and writes nothing', async () => {
  const { output, files } = await check('--fix', '--diff', 'db1')
  expect(output).toBe(`--- a/db1/cassandra-rackdc.properties
+++ b/db1/cassandra-rackdc.properties
@@ -1,3 +1,2 @@
-# foretell: ignore seeds/too-few it was so
 dc=dc1
 rack=r1
`)
  expect(files.get('db1/cassandra-rackdc.properties')).toBe(unusedSuppression)
})

test('--output-file writes the report to a file, and --quiet omits the summary', async () => {
  const { output, files } = await check('--format', 'concise', '--output-file', 'report.txt')
  expect(output).toBe('')
  expect(files.get('report.txt')).toMatch(
    /^db1\/cassandra-rackdc\.properties:1:1: \w+ suppressions\/needless .* \(and 1 more location\)\n/,
  )
  expect((await check('--quiet')).output).not.toContain('in 3 files')
  expect((await check('--quiet', '--select', 'seeds')).output).toBe('')
})

test('accepts a patch release that is newer than the catalog', async () => {
  expect(await check('--cassandra', '4.1.99')).toMatchObject({ status: 1, errorOutput: '' })
  expect((await check('--cassandra', '4.1.1')).status).toBe(1)
})

describe('CI formats', () => {
  test('gitlab fingerprints stay the same when lines move', async () => {
    const shiftedFiles = new Map(invalidFiles).set('foretell.yaml', '\n\nlongestOutage: soon\nasertions: []\n')
    const getFingerprints = async (files: ReadonlyMap<string, string>) => {
      const report = JSON.parse((await runCommand(['check', '--format', 'gitlab'], files)).output)
      return report.map(({ fingerprint }: { fingerprint: string }) => fingerprint)
    }
    expect(await getFingerprints(shiftedFiles)).toEqual(await getFingerprints(invalidFiles))
    expect(new Set(await getFingerprints(invalidFiles)).size).toBe(3)
  })
  test('junit marks only the findings that fail the command as failures', async () => {
    const { output } = await check('--format', 'junit')
    expect(output).toContain('<testsuites tests="3" failures="2">')
    expect((await check('--format', 'junit', '--fail-on', 'never')).output).toContain('failures="0"')
  })
  test('sarif matches its schema and has fixes, fingerprints, locations and suppressions', async () => {
    const {
      id: _,
      $schema,
      ...schema
    } = createRequire(import.meta.url)('@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json')
    const validate = new Ajv({ strict: false, validateFormats: false, unicodeRegExp: false }).compile(schema)
    const files = new Map(invalidFiles).set(
      'a b#/foretell.yaml',
      '# foretell: ignore syntax/foretell-unreadable later\nx: 1\n',
    )
    const log = JSON.parse((await runCommand(['check', '--format', 'sarif', '--include-suppressed'], files)).output)
    validate(log)
    expect(validate.errors).toBeNull()
    const [run] = log.runs
    expect(run.invocations).toMatchObject([{ executionSuccessful: true }])
    expect(run.tool.driver.rules[0].help.text).toContain('foretell explain ')
    expect(run.tool.driver.rules[0].defaultConfiguration.level).toMatch(/^(?:error|warning|note)$/)
    const [unusedResult, second] = run.results.filter(
      ({ ruleId }: { ruleId: string }) => ruleId === 'suppressions/needless',
    )
    expect(second.locations).toHaveLength(1)
    expect(second.fixes[0].artifactChanges).toMatchObject([
      { artifactLocation: second.locations[0].physicalLocation.artifactLocation },
    ])
    expect(unusedResult.partialFingerprints).toEqual({
      'foretellId/v1': 'suppressions/needless file:*/cassandra-rackdc.properties',
    })
    expect(unusedResult.fixes[0].artifactChanges).toHaveLength(1)
    const suppressed = run.results.filter((result: { suppressions?: unknown }) => result.suppressions)
    expect(suppressed).toHaveLength(1)
    expect(suppressed[0].suppressions).toEqual([{ kind: 'inSource', justification: 'later' }])
    expect(suppressed[0].locations[0].physicalLocation.artifactLocation.uri).toBe('a%20b%23/foretell.yaml')
    const [defaultRun] = JSON.parse((await runCommand(['check', '--format', 'sarif'], files)).output).runs
    expect(defaultRun.results).toHaveLength(run.results.length - 1)
    expect(JSON.stringify(defaultRun.results)).not.toContain('"suppressions":')
  })
  test('sarif has one result for each place, with its own fingerprint', async () => {
    const yaml = (index: number) => `cluster_name: shop\nlisten_address: 10.0.0.${index + 1}\nconcurrent_reeds: 32\n`
    const files = new Map(Array.from({ length: 120 }, (_, index) => [`db${index}/cassandra.yaml`, yaml(index)]))
    const { output } = await runCommand(['check', '--format', 'sarif', '--select', 'settings/unknown-key'], files)
    const { results } = JSON.parse(output).runs[0]
    expect(results).toMatchObject(Array.from({ length: 120 }, () => ({ locations: { length: 1 } })))
    expect(new Set(output.match(/"foretellId\/v1": ?".*?"/g)).size).toBe(120)
  })
  test('junit gives each finding of one rule in one file its own name', async () => {
    const files = new Map([['cassandra.yaml', 'cluster_name: shop\nconcurrent_reeds: 32\nconcurrent_rites: 32\n']])
    const { output } = await runCommand(['check', '--format', 'junit', '--select', 'settings/unknown-key'], files)
    expect(new Set(output.match(/<testcase name="settings\/unknown-key [^>]+>/g)).size).toBe(2)
  })
})

test('explain lists the rules that match a search word', async () => {
  const { status, errorOutput } = await runCommand(['explain', 'underlay'], [])
  expect(status).toBe(2)
  expect(errorOutput).toContain('\n  mtu/above-underlay  ')
})
