/**
 * Tests version inference from folder and file names. A name selects among the versions that the keys allow, and never
 * overrides the keys.
 */
import { describe, expect, test } from 'vitest'
import { listSeriesSince } from '../../../../server/src/core/catalog/cassandra-version.ts'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import {
  findVersionInPath,
  inferVersion,
  narrowVersions,
} from '../../../../server/src/core/validation/cassandra-yaml/infer-version.ts'
import { formatInferredVersionNote } from '../../../../server/src/core/validation/cassandra-yaml/version-messages.ts'

const infer = (path: string, text: string, siblings: readonly string[] = []) =>
  inferVersion(parseCassandraYaml({ path, text }), siblings)
/** Settings that every version series has. */
const commonSettings = 'cluster_name: prod\nnum_tokens: 16\nlisten_address: 10.0.0.1\n'

describe('versions in paths', () => {
  test.each([
    ['5.0/cassandra.yaml', '5.0'],
    ['conf/4.1.10/db1/cassandra.yaml', '4.1'],
    ['cassandra-4.0/conf/cassandra.yaml', '4.0'],
    ['opt/apache-cassandra-3.11.17/conf/cassandra.yaml', '3.11'],
    ['opt/apache-cassandra-5.0-rc1/conf/cassandra.yaml.j2', '5.0'],
    ['v4.0/cassandra.yaml', '4.0'],
    ['4.1.x/cassandra.yaml', '4.1'],
    ['hosts/db1/cassandra-4.1.yaml', '4.1'],
    ['4.0/then/5.0/cassandra.yaml', '5.0'],
  ])('%s names version %s', (path, series) => expect(findVersionInPath(path)?.series).toBe(series))

  test.each([
    'cassandra.yaml',
    '5.0.0.1/cassandra.yaml',
    'dse-6.0/cassandra.yaml',
    'ubuntu-5.0/cassandra.yaml',
    'scylla-5.0/cassandra.yaml',
    '2.2/cassandra.yaml',
    '4.10/cassandra.yaml',
    '4/cassandra.yaml',
    'rack-4.1/cassandra.yaml',
  ])('%s names no version', path => expect(findVersionInPath(path)).toBeUndefined())
})

describe('inference', () => {
  test('a name narrows the candidates that the keys allow', () => {
    expect(infer('db1/cassandra.yaml', commonSettings).candidates.length).toBeGreaterThan(1)
    expect(infer('cassandra-4.0/db1/cassandra.yaml', commonSettings)).toMatchObject({
      stated: false,
      series: '4.0',
      candidates: ['4.0'],
    })
  })
  test('keys override a name that contradicts them', () => {
    const withNewName = `${commonSettings}read_request_timeout: 5s\n`
    const version = infer('3.11/cassandra.yaml', withNewName)
    expect(version.candidates).toEqual(infer('x/cassandra.yaml', withNewName).candidates)
    expect(version.candidates).not.toContain('3.11')
  })
  test('JVM file names and a marker comment override the name', () => {
    expect(infer('4.1/cassandra.yaml', commonSettings, ['4.1/jvm17-server.options']).candidates).toEqual(
      listSeriesSince('5.0'),
    )
    expect(infer('4.1/cassandra.yaml', `# foretell: cassandra 4.0\n${commonSettings}`)).toMatchObject({
      stated: true,
      series: '4.0',
    })
  })
  test('the message names the evidence', () => {
    const fromPath = infer('cassandra-4.0/cassandra.yaml', commonSettings)
    expect(formatInferredVersionNote(fromPath)).toContain('Version 4.0 was inferred from the name cassandra-4.0.')
    expect(formatInferredVersionNote(narrowVersions([fromPath, infer('x/cassandra.yaml', commonSettings)])!)).toContain(
      'from the name cassandra-4.0.',
    )
    expect(formatInferredVersionNote(infer('x/cassandra.yaml', commonSettings))).toContain('from the keys in the file.')
  })
})
