/** Statements with one slip or habit each, and the statement that was meant. Cassandra 5.0.9 accepts the latter. */

export const slipSchema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TYPE shop.address (street text, zip int);
CREATE TYPE shop.contact (phones set<text>);
CREATE TABLE shop.users (id int PRIMARY KEY, name text, nick text, district text, age int, active boolean, ref uuid,
  tags set<text>, visits list<int>, prefs map<text, text>, home frozen<address>, born date, seen timestamp,
  first_name text, "order" int);
CREATE TABLE shop.events (id int, day int, at int, note text, PRIMARY KEY (id, day, at));
`

const uuid = '5b6962dd-3f90-41ee-be56-0242ac120002'
const insert = (columns: string, values: string) => `INSERT INTO shop.users (id, ${columns}) VALUES (1, ${values});`
const update = (assignments: string, rest = '') => `UPDATE shop.users SET ${assignments} WHERE id = 1${rest};`
const select = (rest: string) => `SELECT note FROM shop.events WHERE ${rest};`
const table = (columns: string, rest = '') => `CREATE TABLE shop.t (id int PRIMARY KEY, ${columns})${rest};`
const sorted = (key: string, order: string) =>
  `CREATE TABLE shop.t (id int, a int, b int, PRIMARY KEY (${key})) WITH CLUSTERING ORDER BY (${order});`
const keyspace = (map: string, rest = '') => `CREATE KEYSPACE other WITH replication = {${map}}${rest};`
const strategy = "'class': 'NetworkTopologyStrategy', 'dc1': 3"

/** In a statement, `«wrong|right»` marks each place of the habit. */
export const correctedSlips: Readonly<Record<string, string>> = {
  backticks: 'SELECT «`name`|name», «`age`|age» FROM «`shop`|shop».«`users`|users» WHERE id = 1;',
  '== for =': select('id «==|=» 1 AND day «==|=» 2'),
  'NOT NULL': 'CREATE TABLE shop.t (id uuid« NOT NULL|», n text« NOT NULL|», PRIMARY KEY (id));',
  '= in a map': keyspace("'class' «=|:» 'NetworkTopologyStrategy', 'dc1' «=|:» 3"),
  'parentheses for type parameters': table('tags «set(text)|set<text>», prefs «map(text, int)|map<text, int>»'),
  'backslash before a quote': insert('name', "'O«\\|'»'Brien'"),
  'AND between assignments': update("name = 'a'« AND|,» age = 3« AND|,» active = true"),
  'numbers and booleans in quotes': insert('age, active', "«'3'|3», «'true'|true»"),
  'no-break spaces': 'SELECT«\u00a0| »name FROM«\u00a0| »shop.users;',
  'DELETE *': 'DELETE «* |»FROM shop.users WHERE id = 1;',

  'text in double quotes': insert('name, nick', "«\"Mira\"|'Mira'», «\"O'Neil\"|'O''Neil'»"),
  'every value in double quotes': insert('name, ref, age, nick', `«"a"|'a'», «"${uuid}"|${uuid}», «"7"|7», «""|''»`),
  'text without quotes': update("name = «New York|'New York'», nick = «in-progress|'in-progress'»"),
  'text that is close to a keyword': update("name = «Tree|'Tree'»"),
  'typographic quotes': insert('name, nick', "«‘O’Brien’|'O’Brien'», «“Mira”|'Mira'»"),
  'one typographic quote': update("name = «‘|'»Mira'"),
  'apostrophe in a string': insert('name', "'it«|'»'s'"),
  'missing closing quote': insert('name, nick', "'Mira«|'», 'Ana'"),
  'date without quotes': insert('born, seen', "«2026-01-31|'2026-01-31'», «2026-01-31 10:00:00|'2026-01-31 10:00:00'»"),
  'prefix of a string': update("born = «DATE |»'2026-01-31'"),
  'UUID in quotes': update(`ref = «'${uuid}'|${uuid}»`),
  'number for text': update("name = «12345|'12345'»"),
  'number for a boolean': update('active = «1|true»'),
  'now() for a timestamp': update('seen = «now()|toTimestamp(now())»'),
  CURRENT_TIMESTAMP: update('seen = «CURRENT_TIMESTAMP|toTimestamp(now())»'),
  'function without parentheses': update('ref = uuid«|()»'),
  'JSON array for a set': update('tags = «["a", "b"]|{\'a\', \'b\'}»'),
  'JSON object for a map': update('prefs = «{"a": "b"}|{\'a\': \'b\'}»'),
  'braces for a list': update('visits = «{1, 2}|[1, 2]»'),
  'fields in quotes': update("home = {«'street'|street»: 'Main', «'zip'|zip»: 1}"),
  '=> in a map': update("prefs = {'a' «=>|:» 'b'}"),
  'columns in single quotes': "INSERT INTO shop.users («'id'|id», «'age'|age») VALUES (1, 2);",
  'table in brackets': 'SELECT name FROM «[shop]|shop».«[users]|users»;',
  'reserved word in a query': update('«order|"order"» = 1'),
  'hyphen in a condition': update("«first-name|first_name» = 'a'"),
  'hyphen in a selector': 'SELECT «first-name|first_name» FROM shop.users;',
  'table in another case': 'SELECT name FROM shop.«"Users"|users»;',
  'keyspace in another case': 'CREATE TABLE «"Shop"|shop».t (id int PRIMARY KEY);',
  '&& for AND': select('id = 1 «&&|AND» day = 2'),
  'comma for AND': select('id = 1«,| AND» day = 2«,| AND» at = 3'),
  'colon for =': update('age«:| =» 3'),
  'second WHERE': select('id = 1 «WHERE|AND» day = 2'),
  'missing AND': select('id = 1 «|AND »day = 2'),
  'missing = after a partition key': select('id «|= »1'),
  '<> in a condition': update('age = 1', ' IF age «<>|!=» 2'),
  'typographic operator': select('id = 1 AND day «≥|>=» «–|-»2'),
  BETWEEN: select('id = 1 AND day «BETWEEN|>=» 2 AND «|day <= »3'),
  'brackets after IN': select('id IN «[1, 2]|(1, 2)»'),
  'trailing commas': 'INSERT INTO shop.users (id, age«,|») VALUES (1, 2«,|»);',
  'comma before WHERE': update('age = 1«,|»'),
  'IF after USING': 'INSERT INTO shop.users (id) VALUES (1) «USING TTL 9 IF NOT EXISTS|IF NOT EXISTS USING TTL 9»;',
  'USING at the end': "UPDATE shop.users «|USING TTL 9 »SET name = 'a' WHERE id = 1« USING TTL 9|»;",
  'LIMIT before WHERE': "SELECT id FROM shop.users «LIMIT 9 |»WHERE name = 'a'«| LIMIT 9» ALLOW FILTERING;",
  'TTL with =': 'INSERT INTO shop.users (id) VALUES (1) USING TTL «= |»9;',
  'LIMIT in quotes': select("id = 1 LIMIT «'9'|9»"),
  TOP: 'SELECT «TOP 9 |»name FROM shop.users«| LIMIT 9»;',
  'FETCH FIRST': select('id = 1 «FETCH FIRST 9 ROWS ONLY|LIMIT 9»'),
  'INSERT without INTO': 'INSERT «|INTO »shop.users (id) VALUES (1);',
  'DELETE without FROM': 'DELETE «|FROM »shop.users WHERE id = 1;',
  'alias without AS': 'SELECT count(*) «|AS »total FROM shop.users WHERE id = 1;',
  'missing comma after a column that is close to DISTINCT': 'SELECT district«|,» name FROM shop.users;',
  '# comment above a query': '«#|--» All of them\nSELECT name FROM shop.users;',
  '# comment in a query': 'SELECT name «#|--» only that\nFROM shop.users;',

  '# comments above a table': `«#|--» One\n«#|--» Two\n${table('a int')}`,
  '# comment above an index': '«#|--» foretell: ignore cql/risky-data-model tiny\nCREATE INDEX ON shop.users (age);',
  'dash for a comment': table('«—|--» optional\n  a int'),
  'hyphen in a keyspace': `CREATE KEYSPACE «my-app|my_app» WITH replication = {${strategy}};`,
  'hyphen in a key column': 'CREATE TABLE shop.t («order-id|order_id» int, PRIMARY KEY («order-id|order_id»));',
  'reserved word in a key': 'CREATE TABLE shop.t (id int, «from|"from"» int, PRIMARY KEY (id, «from|"from"»));',
  'names that start with no letter': table('«_id|"_id"» text, «2fa|"2fa"» boolean'),
  'colon before a type': 'CREATE TABLE shop.t (id«:|» int PRIMARY KEY, a«:|» text);',
  PRIMARY_KEY: 'CREATE TABLE shop.t (id int PRIMARY«_| »KEY);',
  'missing comma before PRIMARY KEY': 'CREATE TABLE shop.t (id int, a int«|,» PRIMARY KEY (id, a));',
  'missing comma before a word of SQL': table('a int«|,»\n  after text'),
  'map in double quotes': keyspace(`«"class": "NetworkTopologyStrategy", "dc1": 3|${strategy}»`),
  'map without quotes and commas': keyspace(
    `«dc1: 3 class: NetworkTopologyStrategy|'dc1': 3, 'class': 'NetworkTopologyStrategy'»`,
  ),
  'map without its end': `CREATE KEYSPACE other WITH replication = {${strategy}«|}»;`,
  'comma between options': keyspace(strategy, '«,| AND» durable_writes = true'),
  'second WITH': table('a int', " WITH comment = 'a' «WITH|AND» gc_grace_seconds = 864000"),
  'missing WITH': table('a int', " «|WITH »comment = 'a'"),
  'colon after an option': table('a int', " WITH comment«:| =» 'a'"),
  'option in double quotes': table('a int', ' WITH comment = «"a"|\'a\'»'),
  'ORDER BY without CLUSTERING':
    'CREATE TABLE shop.t (id int, a int, PRIMARY KEY (id, a)) WITH «|CLUSTERING »ORDER BY (a DESC);',
  'IF EXISTS in a CREATE': 'CREATE TABLE IF «|NOT »EXISTS shop.t (id int PRIMARY KEY);',
  'datetime in a key': 'CREATE TABLE shop.t (id int, at «datetime|timestamp», PRIMARY KEY (id, at));',
  'SQL type in a collection': table('a list<«nvarchar|text»>'),
  'nested collections': table('a map<«set<int>|frozen<set<int>>», «list<address>|frozen<list<address>>»>'),
  'collection in a key': 'CREATE TABLE shop.t (id «list<int>|frozen<list<int>>», PRIMARY KEY (id));',
  'type with a collection': table('a «contact|frozen<contact>»'),
  'field that is not frozen': 'CREATE TYPE shop.t (a «address|frozen<address>»);',
  'order of the last column alone': sorted('id, a, b', '«|a ASC, »b DESC'),
  'partition key in the order': sorted('id, a', '«id ASC, |»a DESC'),
  'empty sstable_compression': table('a int', " WITH compression = {«'sstable_compression': ''|'enabled': false»}"),
  'empty class': table('a int', " WITH compression = {«'class': '', 'chunk_length_in_kb': 4|'enabled': false»}"),
}

/** The files do not show what was meant, so there is a finding with this text, and no fix. */
export const ambiguousSlips: readonly (readonly [statement: string, text: string])[] = [
  [update('name = nick'), 'single quotes'],
  [update('name = "nick"'), 'single quotes'],
  [update('name = userName'), 'single quotes'],
  [update('name = None'), 'single quotes'],
  [update('age = many'), 'single quotes'],
  ['UPDATE shop.unknown SET a = Mira WHERE id = 1;', 'single quotes'],
  ['UPDATE shop.unknown SET a = {"b": "c"} WHERE id = 1;', 'single quotes'],
  ['SELECT a b FROM shop.unknown;', 'syntax error'],
  [insert('name, age', "31, '12345'"), 'needs a value of type text'],
  [insert('name, age', "'Mira',"), 'syntax error'],
  [select('id = 1 AND day 2'), 'operator'],
  [select('id <> 1'), 'only after IF'],
  ['INSERT INTO shop.users (id) VALUES (1) IF EXISTS;', 'NOT EXISTS'],
  ['CREATE TABLE shop.t (a int, b int, c int, PRIMARY KEY ((a, b, c));', 'syntax error'],
  ['CREATE TABLE shop.t (a int, b int, PRIMARY KEY (a, b)));', 'syntax error'],
  ['CREATE TABLE shop.t (id int PRIMARY KEY;\n  name text\n);', 'syntax error'],
  [table('username'), 'a type'],
  [table('a text COLLATE utf8'), 'syntax error'],
  [table('status text, a int, status text'), 'column status is declared twice'],
  [table('v vector<float, 3>, amount int, amount int'), 'declared twice'],
  [table('a int, PRIMARY KEY (id, a)'), 'second PRIMARY KEY'],
  [table('a serial'), '`uuid`'],
  [`${table('a frozen<later>')}\nCREATE TYPE shop.later (a int);`, 'Move `CREATE TYPE later`'],
  [sorted('id', 'a DESC'), 'write `PRIMARY KEY (id, a)`. Otherwise, remove the whole'],
  [sorted('id, a, b', 'b DESC, a ASC'), '`CLUSTERING ORDER BY (a ASC, b DESC)`'],
]

export const writeSlip = (marked: string, side: 'wrong' | 'right'): string =>
  marked.replace(/«([^|]*)\|([^»]*)»/g, side === 'wrong' ? '$1' : '$2')
