/** Changes to a workspace that must change no finding and no verdict. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import '../support/properties.ts'
import { keyspace, run } from '../support/joined-workspace.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'

/** Valid names in CQL that are keywords, types or options in SQL, Cypher, or the CQL of another database. */
const name = fc.constantFrom(
  ...`auto_increment caching cdc compaction constraint context custom_properties datetime define delimiter engine foreign
  go integer jsonb library match merge money number pragma procedure real references restore sequence serial tablets
  tags tombstone_gc transactions using_fhir varchar2`.split(/\s+/),
)

type Names = readonly [table: string, key: string, column: string]

/** Each script has one mistake. */
const scripts: readonly ((names: Names) => string)[] = [
  ([table, key, column]) => `CREATE TABLE ${table} (\n${key} uuid PRIMARY KEY,\n${column} counter,\nnote text\n);`,
  ([table, key, column]) =>
    `CREATE TABLE\n${table} (\n${key} int,\n${column} text,\nPRIMARY KEY (${key}));\nSELECT ${column}, absent FROM ${table} WHERE ${key} = 1;`,
  ([table, key, column]) =>
    `CREATE TABLE shop.${table} (${key} int PRIMARY KEY);\nALTER TABLE shop.${table} ADD\n${column} set<text>;\nUPDATE shop.${table} SET ${column} = {'a'} WHERE absent = 1;`,
  ([table, key, column]) =>
    `CREATE TABLE shop.${table} (${key} int PRIMARY KEY, ${column} text) WITH gc_grace_seconds = 86400 AND coment = 'x';`,
]

test('the names of tables and columns change no finding and no verdict', () => {
  const answer = (path: string, script: string) => {
    const { problems, getVerdicts } = run(
      `#- cluster: 1x3\n#- keyspace.cql\n${keyspace('shop')}#- ${path}\n${script}\n`,
    )
    return { problems, verdicts: getVerdicts() }
  }
  const names = fc.uniqueArray(name, { minLength: 3, maxLength: 3 })
  const path = fc.constantFrom('tables.cql', 'db/002_tables.cql', 'tables.ddl')
  fc.assert(
    fc.property(fc.constantFrom(...scripts), names, path, (write, [table, key, column], path) => {
      const expected = answer(path, write(['parcels', 'code', 'label']))
      expect(expected.problems).not.toEqual([])
      expect(answer(path, write([table!, key!, column!]))).toEqual(expected)
    }),
    { numRuns: shareOfRuns(300, sparse) },
  )
})

const scylla = (service: string, extra = '') =>
  `compose.yaml\nservices:\n  ${service}:\n    image: scylladb/scylla:6.1\n${extra}`
const oneReplica = (name: string) => keyspace(name, "'replication_factor': 1")

/** Each stranger is a list of files: a path, and its text from the next line on. */
const strangers: readonly (readonly string[])[] = [
  [scylla('store'), `tables.cql\nCREATE KEYSPACE clicks;\n`],
  [scylla('cassandra', '    volumes: [./cql:/cql]\n'), `cql/init.cql\n${oneReplica('shop')}`],
  [scylla('store'), `app.py\nfrom cassandra.cluster import Cluster\nsession = Cluster(['store']).connect('clicks')\n`],
  [
    "1_keyspace.cql\nCREATE KEYSPACE vault WITH replication = {'class': 'SingleRegionStrategy'};\n",
    '2_tables.cql\nCREATE TABLE vault.items (id uuid PRIMARY KEY, hits counter, note text);\n',
  ],
  [`tablets.cql\n${oneReplica('clicks').replace(';', " AND tablets = {'enabled': true};")}`],
  ['thrift.cql\ncreate keyspace Stats;\nuse Stats;\ncreate column family Hits with comparator = UTF8Type;\n'],
  [`init.cql\nCREATE KEYSPACE Stats;\n`, 'load.sh\ncassandra-cli -h localhost -f init.cql\n'],
  ['people.cql\nCREATE INDEX person FOR (p:Person) ON (p.name);\nMATCH (p:Person) RETURN p;\n'],
  ['measure.cql\nlibrary Screening version \'1\'\nusing FHIR\ncontext Patient\ndefine "Adult": AgeInYears() > 17\n'],
  ['orders.cql\nCREATE TABLE orders (id serial PRIMARY KEY, title varchar(80) NOT NULL);\n'],
  ['orders.ddl\nCREATE TABLE orders (id int PRIMARY KEY, title varchar(80));\n'],
  [
    'bundle.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: cassandra-alerts }\n---\napiVersion: networking.istio.io/v1\nkind: Gateway\nmetadata: { name: edge }\nspec:\n  servers:\n  - port: { number: 80 }\n    hosts: [example.org]\n',
  ],
  [
    'conf/cassandra.yaml\ncluster_name: search\nlisten_address: 10.9.0.1\nauthenticator: com.datastax.bdp.cassandra.auth.DseAuthenticator\n',
  ],
]

test('files for other programs change no finding and no verdict of a cluster', () => {
  const layout = fc.constantFrom(['1x3', "'dc1': 3"], ['1x3', "'dc1': 1"], ['2x3', "'dc1': 3, 'dc2': 2"])
  const added = fc.uniqueArray(fc.constantFrom(...strangers), { minLength: 1, maxLength: 3 })
  fc.assert(
    fc.property(layout, added, fc.constantFrom('tools', 'apps/team'), ([size, factors], added, parent) => {
      const own = `#- cluster: ${size}\n#- schema.cql\n${keyspace('shop', factors)}`
      const files = added.flatMap((files, i) => files.map(file => `#- ${parent}/part-${'abc'[i]}/${file}`))
      const answer = (fixture: string) => {
        const { findings, getVerdicts } = run(fixture)
        const others = findings.filter(({ file }) => !file.endsWith('conf/cassandra.yaml'))
        return {
          findings: others.map(({ severity, rule, file }) => [severity, rule, file]),
          verdicts: getVerdicts()[Number(fixture.includes('Dse') && parent < 'dc1')],
        }
      }
      expect(answer(own + files.join(''))).toEqual(answer(own))
    }),
    { numRuns: shareOfRuns(200, sparse) },
  )
})

test.each(strangers.slice(0, -1).map(files => [files.map(file => file.split('\n')[0]).join(), files] as const))(
  '%s alone has no error or warning',
  (_, files) => {
    expect(run(files.map(file => `#- ${file}`).join('')).problems).toEqual([])
  },
)
