/** Which edits `--fix --not-deployed` makes unread, and why it leaves the others. */

import { describe, expect, test } from 'vitest'
import type { FindingEffect, Fix } from '../../../../server/src/core/rules/rule.ts'
import { judgeFix } from '../../../../server/src/core/workspace/mending/judge-fix.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { reportWith, writeFix } from './written-fix.ts'

const rules = {
  repair: 'settings/wrong-type',
  tuning: 'detection/hasty-phi',
  tunnel: 'mesh/slow-keepalive',
  choice: 'settings/deprecated-key',
}
const effects = { error: 'refuses', warning: 'breaks-later', info: 'costs' } satisfies Record<string, FindingEffect>
type Kind = `${keyof typeof rules} ${keyof typeof effects}`

function judge(kind: Kind, marked: string, properties: Partial<Fix> = {}, files = '') {
  const [rule, severity] = kind.split(' ') as [keyof typeof rules, keyof typeof effects]
  const snapshot = buildSnapshot(parseFixture(files))
  const fix = writeFix(marked, properties)
  const finding = reportWith(fix, rules[rule], effects[severity], snapshot.clusters)
  const { ground, objection } = judgeFix(finding, fix, snapshot)
  return objection ?? ground
}

const shipped = '# most users should never need to adjust this.\n'
const [safe, restoring] = [{ safe: true }, { isRestoring: true }] as const
type Row = [name: string, result: string, marked: string, properties?: Partial<Fix>]

describe('the fix of an error', () => {
  test.each<Row>([
    ['replaces a value', 'repair', 'mode: «fast→batch»'],
    ['replaces a switch that has a comment', 'repair', 'hints: «false→true» # agreed'],
    ['deletes a line', 'removes', 'a: 1\n«mode: fast\n→»b: 2'],
    ['deletes a line beside another edit', 'removes', 'a: «1→2»\n«mode: fast\n→»'],
    ['deletes a line, and is safe', 'repair', '«mode: fast\n→»', safe],
    ['deletes a repeated word', 'repair', 'seeds: oak,«oak,→»elm'],
    ['comments a line out', 'removes', 'a: 1\n  «→# »mode: fast'],
    ['comments one of two lines out', 'removes', '«mode: fast\nb: 1→# mode: fast\nb: 1\nc: 2»'],
    ['comments a leftover out', 'repair', '«→# »mode: fast', { replacesLeftover: true }],
    ['adds an empty comment', 'repair', 'a: 1\n«→#\n»'],
    ['moves a line', 'repair', '«mode: fast\n→»a: 1\n«→mode: fast\n»'],
    ['writes one value for two', 'removes', 'seeds: «oak,elm→birch»'],
    ['writes two values for two', 'repair', 'seeds: «oak,elm→birch,oak2»'],
    ['writes one word for a name of two', 'repair', 'name: «Old Ring→Trams»'],
    ['writes one word for eleven in a row', 'repair', 'name: «a b c d e f g h i j k→Trams»'],
    ['writes one word for twelve in a row', 'removes', 'name: «a b c d e f g h i j k l→Trams»'],
    ['respells two words as one', 'repair', 'level: «LOCAL,ONE→LOCAL_ONE»'],
    ['loses a comment', 'removes', 'mode: «fast # agreed→batch»', safe],
    ['loses one of two comments', 'removes', '«# old\na: 1 # agreed→# old\na: 2»\nb: «1→2»', safe],
    ['moves a comment', 'repair', '«→# agreed\n»a: 1\ndc=porto« # agreed→»', safe],
    ['gives a comment another marker', 'repair', 'a: 1 «//→#» agreed', safe],
    ['corrects a suppression', 'repair', '# foretell: ignore «seeds/few→seeds/too-few»', safe],
    ['loses a comment that Cassandra ships', 'repair', `«${shipped}→»a: 1`],
    ['can lock someone out', 'locks-out', '«mode: fast\n→»', { caution: 'locks-out' }],
    ['is a guess', 'guess', 'mode: «fast→batch»', { caution: 'guess' }],
    ['is a guess that deletes a line', 'removes', '«mode: fast\n→»', { caution: 'guess' }],
    ['restores what the other hosts have', 'repair', 'cluster_name: «Buses→Trams»', restoring],
    [
      'restores a shipped value',
      'guess',
      'a: «1→2»\nendpoint_snitch: «Ec2Snitch→SimpleSnitch»\nrpc_address: localhost',
      restoring,
    ],
    ['restores a value beside a shipped one', 'repair', 'seeds: localhost,«oak→birch»', restoring],
    ['restores a missing line with a shipped value', 'repair', '«→rpc_address: localhost\n»', restoring],
    ['writes a shipped value that no other host suggests', 'repair', 'rpc_address: «nowhere→localhost»'],
  ])('that %s: %s', (_, result, marked, properties) => {
    expect(judge('repair error', marked, properties)).toBe(result)
  })
})

describe('a repair of a value that works', () => {
  test.each<Row>([
    ['changes a number', 'repair', 'port: «7001→7000»'],
    ['changes a number with a comment', 'commented', 'a: «1→2»\nport: «7001→7000» # agreed'],
    ['changes a number with a comment, and is safe', 'repair', 'port: «7001→7000» # agreed', safe],
    ['only adds to a line with a comment', 'repair', 'seeds: oak«→,elm» # agreed'],
    ['respells a word with a comment', 'repair', 'dc: «portu→porto» # agreed'],
    ["writes the others' similar word over a comment", 'commented', 'dc: «portu→porto» # agreed', restoring],
    ['turns a switch on', 'overrules', 'a: «1→2»\nhints: «false→true»'],
    ['turns a switch off', 'overrules', 'hints: «True→false»'],
    ['replaces the leftover of a copy', 'repair', 'hints: «false→true» # agreed', { replacesLeftover: true }],
  ])('that %s: %s', (_, result, marked, properties) => {
    expect(judge('repair warning', marked, properties)).toBe(result)
  })

  test('ignores the comment if a consequence of the value is an error', () => {
    const fix = writeFix('port: «7001→7000» # agreed')
    const report = (effect: FindingEffect) => reportWith(fix, rules.repair, effect)
    const judgeWith = (effect: FindingEffect) =>
      judgeFix(report('breaks-later'), fix, buildSnapshot(parseFixture('')), [report(effect)])
    expect([judgeWith('never-works'), judgeWith('costs')]).toEqual([{ ground: 'repair' }, { objection: 'commented' }])
  })
})

describe('the ground', () => {
  test.each<[Kind, ...Row]>([
    ['repair info', 'replaces a value', 'overrules', 'port: «7001→7000»'],
    ['repair info', 'adds a line', 'guess', '«→port: 7000\n»'],
    ['repair info', 'is safe', 'repair', 'port: «7001→7000»', safe],
    ['choice error', 'replaces a value', 'guess', 'port: «7001→7000»'],
    ['choice info', 'is safe', 'repair', 'port: «7001→7000»', safe],
    ['choice error', 'restores a value', 'repair', 'port: «7001→7000»', restoring],
    ['choice warning', 'restores a value', 'guess', 'port: «7001→7000»', restoring],
    ['tuning warning', 'restores a value', 'repair', 'phi: «5→12»', restoring],
    ['tuning info', 'restores a value without a cluster', 'one-machine', 'phi: «5→12»', restoring],
    ['tuning warning', 'has no cluster', 'one-machine', 'phi: «5→12»'],
    ['tunnel warning', 'has no cluster', 'tuning', 'Keepalive = «600→25»'],
    ['tunnel info', 'has no cluster', 'one-machine', 'Keepalive = «600→25»'],
  ])('of a %s whose fix %s: %s', (kind, _, result, marked, properties) => {
    expect(judge(kind, marked, properties)).toBe(result)
  })
})

describe('tuning', () => {
  test.each<[Kind, ...Row]>([
    ['tuning warning', 'an amount', 'tuning', '«-Xmx32G→-Xmx31G»'],
    ['tuning warning', 'a zero', 'overrules', 'Keepalive = «0→25»'],
    ['tuning warning', 'an amount and a word', 'overrules', 'phi: «5→12»\npolicy: «ignore→stop»'],
    ['tuning warning', 'SimpleStrategy', 'tuning', "{'class': '«SimpleStrategy→NetworkTopologyStrategy»'}"],
    ['tuning info', 'an amount', 'overrules', 'phi_convict_threshold: «9→12»'],
    ['tuning info', 'a shipped value', 'tuning', 'phi_convict_threshold: «8→12»'],
    ['tuning info', 'a value beside a shipped one', 'overrules', 'seeds: localhost,«oak→birch»'],
    ['tuning info', 'nothing but the case of a word', 'tuning', 'policy: «STOP→stop»'],
    ['tuning info', 'a shipped comment', 'tuning', '«# concurrent_compactors: 1→concurrent_compactors: 4»'],
    ['tuning info', 'an empty line below a comment', 'tuning', '# agreed\n«→phi: 12»'],
    ['tuning info', 'no line below a comment', 'tuning', '# agreed\n«→phi: 12\n»a: 1'],
  ])('for a %s that replaces %s: %s', (kind, _, result, marked) => {
    expect(judge(kind, marked, {}, '#- cluster: 1x2')).toBe(result)
  })

  const compose = (...names: string[]) =>
    `#- compose.prod.yaml\nservices:\n${names.map(name => `  ${name}:\n    image: cassandra:5.0\n    environment: { CASSANDRA_SEEDS: "oak,elm" }\n`).join('')}`
  const onHost = (n: number) => `#- host${n}/compose.yaml
services:
  db:
    image: cassandra:5.0
    network_mode: host
    environment: { CASSANDRA_SEEDS: "10.0.0.1,10.0.0.2", CASSANDRA_LISTEN_ADDRESS: 10.0.0.${n} }
`

  test.each([
    ['one node', 'one-machine', '#- cluster: 1x1'],
    ['two containers of one host', 'one-machine', compose('oak', 'elm')],
    ['one container with a seed elsewhere', 'tuning', onHost(1)],
    ['containers on two hosts', 'tuning', onHost(1) + onHost(2)],
    [
      'a schema alone',
      'one-machine',
      "#- schema.cql\nCREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};",
    ],
  ])('of %s: %s', (_, result, files) => {
    expect(judge('tuning warning', 'phi: «5→12»', {}, files)).toBe(result)
  })
})

describe('a comment', () => {
  const mtu = 'MTU = «1500→1380»'
  const provider = (between: string, last = '- seeds:') =>
    `# agreed\nseed_provider:\n  - class_name: A\n${between}    parameters:\n      ${last} «1→2»`
  const keyspace = "CREATE KEYSPACE a\nWITH replication = {\n'porto': «2→3»\n}"

  test.each([
    ['beside the value', `${mtu} # agreed`],
    ['above one of two edits', `a = «1→2»\n  # agreed\n${mtu}`],
    ['in the first line', `# agreed\n${mtu}`],
    ['above two shipped ones', `# agreed\n${shipped}${shipped}${mtu}`],
    ['in the last line of the edit', 'a = «1\nb = 1→2\nb = 2» # agreed'],
    ['that ends a block', `/* It is\n   agreed */\n${mtu}`],
    ['that ends a block of a template', `{# It is\n   agreed #}\n${mtu}`],
    ['above the name of a variable', '# agreed\n- name: HEAP\n  value: «32G→31G»'],
    ['above the provider of the seeds', provider('')],
    ['above a provider with shipped comments', provider(shipped + shipped)],
    ['above a keyspace', `USE b;\n-- agreed\n${keyspace};`],
    ['at the end of a keyspace', `${keyspace}; -- agreed`],
    ['above a keyspace far down in its script', `${'USE b;\n'.repeat(300)}-- agreed\n${keyspace};`],
    ['above a keyspace that is edited at its start', '«CREATE→CREATE » KEYSPACE a\nWITH b = 1; -- agreed'],
    ['above a keyspace that is edited at its end', '-- agreed\nCREATE KEYSPACE a\nWITH b = 1«→ AND c = 2»;'],
  ])('%s protects it', (_, marked) => {
    expect(judge('tunnel warning', marked)).toBe('commented')
  })

  test.each([
    ['that Cassandra ships', `${shipped}${mtu}`],
    ['that is a ruler', `# ------\n${mtu}`],
    ['that is an old setting', `# num_tokens: 256\n${mtu}`],
    ['above three shipped ones', `# agreed\n${shipped.repeat(3)}${mtu}`],
    ['above an empty line', `# agreed\n\n${mtu}`],
    ['beside the line above', `Port = 1 # agreed\n${mtu}`],
    ['below a line that is replaced whole', '«MTU = 1500\n→MTU = 1380\n»Port = 1 # agreed'],
    ['above the provider, for another parameter', provider('', '- timeout:')],
    ['four lines above seeds without a provider', '# agreed\na:\n b:\n  c:\n  - seeds: «1→2»'],
    ['on the keyspace before', `-- agreed\nCREATE KEYSPACE b WITH c = 1;\n${keyspace};`],
    ['on the keyspace after', `${mtu}\n-- agreed\nCREATE KEYSPACE b WITH c = 1;`],
  ])('%s does not protect a value', (_, marked) => {
    expect(judge('tunnel warning', marked)).toBe('tuning')
  })
})

describe('what may rely on the present datacenter', () => {
  const testNode = '#- tests/conftest.py\nfrom testcontainers.cassandra import CassandraContainer\n'
  const unread =
    '#- Api/Store.cs\nusing Cassandra;\nclass Store { ISession s = Cluster.Builder().Build().Connect(); }\n'
  const driver = (local: string) =>
    `#- app/application.conf\ndatastax-java-driver.basic {\n  contact-points = ["10.20.1.11:9042"]\n  load-balancing-policy.local-datacenter = ${local}\n}\n`
  const naming = "a: «1→2»\n{«'replication_factor': 1→'DC1': 3»}"
  const harm = (fields: object) => ({ harms: [{ kind: 'copies-error' }, fields] }) as Partial<Fix>
  const stored = (property: string) => harm({ kind: 'changes-stored-value', property })
  const moving = harm({ kind: 'moves-replicas' })

  test.each<[string, string, string, string, Partial<Fix>?]>([
    ['a name alone', 'repair', '', naming],
    ['a name beside the node of a test', 'test-container', testNode, naming],
    ['a name beside the build file of such a test', 'test-container', '#- pom.xml\n<id>cassandra-unit</id>', naming],
    ['a name beside notes about such tests', 'repair', '#- notes.yaml\nidea: CassandraContainer', naming],
    ['a name beside other code', 'repair', '#- tests/conftest.py\nimport os', naming],
    ['a name beside an unread client', 'unread-client', unread + driver('dc1'), naming],
    ['a name beside a client that names another', 'repair', driver('west'), naming],
    ['a name beside a client whose own is a variable', 'unread-client', driver('${LOCAL_DC}'), naming],
    ['a name that was there', 'repair', testNode, "{'dc1': «2→3»}"],
    ["the others' name", 'repair', testNode, naming, restoring],
    ['a new datacenter', 'unread-client', unread, 'a: «1→2»', stored('datacenter')],
    ['a new rack', 'repair', testNode, 'a: «1→2»', stored('rack')],
    ['more replicas beside the node of a test', 'test-container', testNode, 'a: «1→2»', moving],
    ['more replicas beside an unread client', 'repair', unread, 'a: «1→2»', moving],
  ])('%s: %s', (_, result, neighbor, marked, properties) => {
    expect(judge('repair error', marked, properties, `#- cluster: 1x2\n${neighbor}`)).toBe(result)
  })
})
