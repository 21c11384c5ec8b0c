/** Tests that a line in an undecided branch of a template selects no version, and gets no finding about versions. */
import { describe, expect, test } from 'vitest'
import { allVersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import { parseCassandraYaml } from '../../../../server/src/core/syntax/yaml/cassandra-yaml.ts'
import { inferVersion } from '../../../../server/src/core/validation/cassandra-yaml/infer-version.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const common = `cluster_name: live
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
listen_address: 10.0.0.1
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
`
const older = `start_rpc: false
rpc_port: 9160
thrift_framed_transport_size_in_mb: 15
commitlog_sync_period_in_ms: 10000
otc_coalescing_strategy: DISABLED
enable_scripted_user_defined_functions: true
`
const newer = `commitlog_sync_period: 10s
network_authorizer: AllowAllNetworkAuthorizer
storage_compatibility_mode: NONE
disk_access_mode: legacy
`

function listSettingRules(path: string, text: string, version?: string): readonly string[] {
  const config = version ? `#- foretell.yaml\ncassandra: "${version}"\n` : ''
  return buildSnapshot(parseFixture(`#- ${path}\n${text}${config}`))
    .findings.map(({ rule }) => rule)
    .filter(rule => /^settings\/|^migration\/version/.test(rule))
}

describe.each([
  ['j2', '{% if major < 4 %}', '{% else %}', '{% endif %}'],
  ['erb', '<%- if @major < 4 -%>', '<%- else -%>', '<%- end -%>'],
  ['template', '% if major < 4:', '% else:', '% endif'],
  ['tmpl', '{{- if lt .Major 4 }}', '{{- else }}', '{{- end }}'],
])('a .%s template', (suffix, open, otherwise, close) => {
  const path = `templates/cassandra.yaml.${suffix}`
  const text = `${common}${open}\n${older}${otherwise}\n${newer}${close}\n`

  test('selects no version', () => {
    expect(inferVersion(parseCassandraYaml({ path, text })).candidates).toEqual(allVersionSeries)
  })

  test.each([undefined, '3.11', '4.0', '5.0'])('has no finding for version %s', version => {
    expect(listSettingRules(path, text, version)).toEqual([])
  })

  test('is still checked outside its branches, and for what no version accepts', () => {
    expect(listSettingRules(path, `${text}rpc_server_type: sync\n`, '5.0')).toEqual([
      'settings/key-from-another-version',
    ])
    expect(listSettingRules(path, text.replace('rpc_port', 'num_tokns'))).toEqual(['settings/unknown-key'])
    expect(listSettingRules(path, text.replace('NONE', 'NOPE'), '5.0')).toEqual(['settings/wrong-type'])
  })
})
