/** Tests inference of the Cassandra version from a file's marker comment, keys, path and sibling files. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { listSeriesSince } from '../../../../server/src/core/catalog/cassandra-version.ts'
import { listTopLevelSettings } from '../../../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import {
  checkAcrossCandidateVersions,
  inferVersion,
} from '../../../../server/src/core/validation/cassandra-yaml/infer-version.ts'

const infer = (text: string, path = 'cassandra.yaml', siblings: readonly string[] = []) =>
  inferVersion(parseCassandraYaml({ path, text }), siblings)

describe('version evidence', () => {
  test('without evidence, every series is a candidate and the newest stable one is shown', () =>
    expect(infer('cluster_name: x\n')).toMatchObject({ stated: false, series: '5.0', candidates: allVersionSeries }))
  test('a marker comment sets the version', () =>
    expect(infer('# foretell: cassandra 4.1.3\ncluster_name: x\n')).toMatchObject({ stated: true, series: '4.1' }))
  test('keys narrow the candidates', () => {
    expect(infer('thrift_framed_transport_size_in_mb: 15\n').candidates).toEqual(['3.11'])
    expect(infer('storage_compatibility_mode: NONE\n').candidates).toEqual(listSeriesSince('5.0'))
    expect(infer('read_request_timeout: 5s\n').candidates).toEqual(listSeriesSince('4.1'))
  })
  test('keys that no version has are ignored', () =>
    expect(infer('frobnicate: 1\n').candidates).toEqual(allVersionSeries))
  test('a folder name narrows the candidates if the keys allow it', () => {
    expect(infer('cluster_name: x\n', 'apache-cassandra-4.0.7/conf/cassandra.yaml').candidates).toEqual(['4.0'])
    expect(infer('storage_compatibility_mode: NONE\n', '3.11/cassandra.yaml').candidates).toEqual(
      listSeriesSince('5.0'),
    )
  })
  test('sibling files narrow the candidates', () => {
    expect(infer('cluster_name: x\n', 'cassandra.yaml', ['jvm.options']).candidates).toEqual(['3.11'])
    expect(infer('cluster_name: x\n', 'cassandra.yaml', ['jvm8-server.options']).candidates).toEqual(['4.0', '4.1'])
  })
})

test('a series that has all the keys is always a candidate', () => {
  const keysBySeries = allVersionSeries.map(series => listTopLevelSettings(series))
  fc.assert(
    fc.property(
      fc
        .nat({ max: allVersionSeries.length - 1 })
        .chain(index => fc.tuple(fc.constant(index), fc.subarray([...keysBySeries[index]!], { maxLength: 12 }))),
      ([index, keys]) => {
        expect(infer(keys.map(key => `${key}: 1\n`).join('')).candidates).toContain(allVersionSeries[index])
      },
    ),
  )
})

test('keeps only the results that hold for every candidate', () => {
  const version = infer('read_request_timeout: 5s\n')
  const common = checkAcrossCandidateVersions(
    version,
    series => (series === '4.1' ? ['a', 'b'] : ['b', 'c']),
    value => value,
  )
  expect(common).toEqual(['b'])
})
