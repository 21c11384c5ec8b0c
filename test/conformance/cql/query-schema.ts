/** The schema that generated queries run against, with literals for each of its types. */

export interface TableSketch {
  readonly name: string
  /** Types by column name. The key columns come first. */
  readonly columns: Readonly<Record<string, string>>
  readonly partitionKey: readonly string[]
  readonly clusteringKey: readonly string[]
  readonly statements: readonly string[]
  /** The table has vectors and storage-attached indexes. */
  readonly needsSai: boolean
}

function defineTable(
  name: string,
  [partition, clustering]: [number, number],
  definitions: string,
  rest = '',
): TableSketch {
  const columns = Object.fromEntries(definitions.split(', ').map(text => text.split(' ').slice(0, 2)))
  const partitionKey = Object.keys(columns).slice(0, partition)
  const clusteringKey = Object.keys(columns).slice(partition, partition + clustering)
  const key = [`(${partitionKey.join(', ')})`, ...clusteringKey].join(', ')
  const statements = `CREATE TABLE ${name} (${definitions}, PRIMARY KEY (${key}))${rest}`.split('; ')
  return { name, columns, partitionKey, clusteringKey, statements, needsSai: definitions.includes('vector') }
}

const index = (table: string, targets: string, using = '') =>
  targets
    .split(' ')
    .map(target => `; CREATE ${using && 'CUSTOM '}INDEX ON ${table} (${target})${using && ` USING '${using}'`}`)
    .join('')

export const tables: readonly TableSketch[] = [
  defineTable(
    'trips',
    [2, 3],
    'city text, line int, day int, run int, stop text, owner text STATIC, fare int, note text, tags set<text>',
    ' WITH CLUSTERING ORDER BY (day DESC, run ASC, stop ASC)',
  ),
  defineTable(
    'riders',
    [1, 0],
    'id int, "Nick" text, home place, work frozen<place>, tags set<text>, legs list<int>, prefs map<text,int>, route frozen<list<int>>, pair tuple<int,text>',
  ),
  defineTable(
    'kinds',
    [1, 1],
    'key int, at timestamp, a ascii, b blob, f boolean, d date, x decimal, r double, p duration, ip inet, s smallint, t time, tu timeuuid, u uuid, v varint, ttl bigint, json varchar',
  ),
  defineTable('totals', [1, 1], 'city text, day int, rides counter, fines counter'),
  defineTable(
    'tickets',
    [2, 2],
    'city text, line int, day int, run int, owner text STATIC, fare int, note text, tags set<text>, prefs map<text,int>, route frozen<list<int>>',
    index('tickets', 'line run owner fare tags KEYS(prefs) FULL(route)'),
  ),
  defineTable(
    'cards',
    [1, 1],
    'id int, day int, fare int, note text, prefs map<text,int>',
    index('cards', 'day note ENTRIES(prefs)'),
  ),
  defineTable(
    'signs',
    [1, 1],
    'id int, day int, fare int, note text',
    index('signs', 'note', 'org.apache.cassandra.index.sasi.SASIIndex'),
  ),
  defineTable(
    'photos',
    [1, 2],
    'id int, day int, run int, fare int, note text, size int, tags set<text>, look vector<float,2>, raw vector<float,2>',
    index('photos', 'run fare note tags look', 'StorageAttachedIndex'),
  ),
  defineTable('buses', [1, 1], 'id int, day int, note text, fare int, size int'),
  {
    ...defineTable('buses_by_note', [1, 2], 'note text, day int, id int, fare int, size int'),
    statements: [
      'CREATE MATERIALIZED VIEW buses_by_note AS SELECT note, day, id, fare FROM buses WHERE note IS NOT NULL AND day IS NOT NULL AND id IS NOT NULL PRIMARY KEY (note, day, id) WITH CLUSTERING ORDER BY (day DESC, id ASC)',
    ],
  },
]

export const listSchemaStatements = (hasSai: boolean): readonly string[] => [
  "CREATE KEYSPACE transit WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
  'USE transit',
  'CREATE TYPE place (street text, zip int)',
  ...tables.flatMap(({ needsSai, statements }) => (needsSai && !hasSai ? [] : statements)),
]

const timeUuid = '50554d6e-29bb-11e5-b345-feff819cdc9f'

/** Values for each type, separated by `|`. The first two are valid, and the others are near the limits of the type. */
export const literals: Readonly<Record<string, string>> = {
  int: "1|2|-7|2147483648|(int) 3|(4)|1 + 2|blobAsInt(0x00000001)|''|01",
  text: "'a'|'b%'|$$c$$|''|(text) 'd'|('e')|'a' + 'b'|toJson(1)",
  varchar: "'a'|'é'",
  ascii: "'a'|'b'|'é'",
  bigint: '1|9223372036854775807|9223372036854775808|toUnixTimestamp(now())|toTimestamp(now())',
  blob: "0x00|0xcafe|0x|0xabc|textAsBlob('a')|now()|'cafe'",
  boolean: "true|FALSE|'true'|0",
  counter: '1|2|-3|1.5',
  date: "'2026-01-31'|20000|'2026-02-30'|'2026-1-5'|'2024-02-29'|'31.01.2026'|'20000'|toDate(now())|currentDate()|'2026-01-31 10:00'|''|-1",
  decimal: '1.5|2|1e3|NaN',
  double: '1.5|2|NaN|-Infinity',
  duration: "1h30m|P1D|'2d'|5",
  inet: "'192.0.2.1'|'::1'",
  smallint: '1|-32768|32768',
  time: "'10:30:00'|5|'10:30'|'25:00:00'|'10:30:00.123'|'5'|''",
  timestamp:
    "'2026-01-31'|1700000000000|'2026-01-31T10:00:00Z'|'2026-01-31 10:00+0100'|'2026-13-01'|'2026-02-30'|'now'|'yesterday'|'01/31/2026'|'17'|''|now()|dateOf(now())|to_timestamp(now())|currentTimestamp() - 1d|toDate(now())|toUnixTimestamp(now())",
  timeuuid: `now()|${timeUuid}|uuid()|'${timeUuid}'|${timeUuid.replace('-11', '-41')}|minTimeuuid('2026-01-31')`,
  uuid: `uuid()|${timeUuid}|now()|'${timeUuid}'`,
  place: "{street: 'a', zip: 1}|{zip: 2}|{town: 'a'}|{zip: 'a'}|{zip: ?}|{}|('a', 1)|{zip: null}",
  'set<text>': "{'a'}|{'a', 'b'}|{}|[]|{1}|{?}|{null}|{'a'} + {'b'}",
  'list<int>': "[1]|[1, 2]|[]|{}|['a']|[?]|[null]|([1])",
  'map<text,int>': "{'a': 1}|{}|{'a'}|{1: 1}|{'a': 'b'}|{'a': ?}",
  'tuple<int,text>': "(1, 'a')|(2, null)|(1)|(1, 'a', 2)|('a', 1)|(?, ?)|((1, 'a'))",
  'vector<float,2>': "[1.0, 2.0]|[3, 4]|[1.0]|[1, 2, 3]|['a', 'b']|[?, 1]",
}
