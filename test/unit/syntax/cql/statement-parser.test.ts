/**
 * Tests the CQL parser: detection by content, statement splitting, error-tolerant parsing, and robustness on arbitrary
 * text.
 */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { findConsistencyClauses } from '../../../../server/src/core/syntax/cql/consistency-clauses.ts'
import { looksLikeCql } from '../../../../server/src/core/syntax/cql/detection.ts'
import { tokenizeCql } from '../../../../server/src/core/syntax/cql/lexer.ts'
import { parseCql } from '../../../../server/src/core/syntax/cql/parser.ts'
import { splitCqlStatements } from '../../../../server/src/core/syntax/cql/statement-splitter.ts'
import type { CqlKeyspaceStatement, CqlTableStatement } from '../../../../server/src/core/syntax/cql/syntax-tree.ts'
import {
  buildCqlTokenTree,
  getCqlBracketGroupEnd,
  isCqlOpeningBracket,
} from '../../../../server/src/core/syntax/cql/token-tree.ts'
import { validateCqlSyntax } from '../../../../server/src/core/validation/cql/grammar/validate-syntax.ts'
import { validateCqlText } from '../../validation/validators.ts'

const parse = (text: string) => parseCql({ path: 'a.cql', text })

describe('CQL detection', () => {
  test.each([
    ['a keyspace', 'CREATE KEYSPACE a WITH replication = {};'],
    ['a broken keyspace statement', 'create keyspace a replication = {'],
    ['a table', 'CREATE TABLE a (id int PRIMARY KEY);'],
    ['a column family after a comment', '/* old */ DROP COLUMNFAMILY a;'],
    [
      'a table whose comments speak SQL',
      "CREATE TABLE a (id int PRIMARY KEY); -- unique, not null, references b; DEFAULT 'x'\n",
    ],
    ['a keyspace in use', 'USE shop;\n'],
    ['after a foreign preamble', '# made by hand\nALTER KEYSPACE a WITH durable_writes = true;'],
  ])('detects %s as CQL', (_, text) => {
    expect(looksLikeCql(text)).toBe(true)
  })

  test.each([
    [
      'Clinical Quality Language',
      'library "x"\nusing FHIR version \'4.0.0\'\ncontext Patient\ndefine A: exists [Condition]\n',
    ],
    ['Cypher', 'CREATE CONSTRAINT ON (m:Movie) ASSERT m.id IS UNIQUE;\nMATCH (n) RETURN n;'],
    ['Cypher in a database', 'USE neo4j MATCH (n) RETURN n;'],
    [
      'PL/SQL',
      'CREATE TABLE emp (id NUMBER(10) NOT NULL, name VARCHAR2(50));\nCREATE OR REPLACE PROCEDURE p AS BEGIN NULL; END;',
    ],
    ['MySQL', 'CREATE TABLE t (id INT NOT NULL AUTO_INCREMENT PRIMARY KEY) ENGINE=InnoDB;'],
    ['SQLite', "CREATE TABLE t (id INTEGER PRIMARY KEY, made TEXT DEFAULT 'x');"],
    ['PostgreSQL', 'CREATE TABLE t (id serial PRIMARY KEY, made timestamp DEFAULT now());'],
    ['data alone', "INSERT INTO t (id) VALUES ('create keyspace');"],
    ['a comment alone', '-- CREATE KEYSPACE a\n'],
    ['nothing', ''],
  ])('does not detect %s as CQL', (_, text) => {
    expect(looksLikeCql(text)).toBe(false)
  })
})

describe('statement splitting', () => {
  test('ignores semicolons in quotes, comments, $$ strings and batches', () => {
    const text = `-- a; b
CREATE TABLE a (id int PRIMARY KEY) WITH comment = 'it''s; here';
CREATE FUNCTION f(x int) RETURNS NULL ON NULL INPUT RETURNS int LANGUAGE java AS $$ return x; $$;
BEGIN BATCH INSERT INTO a (id) VALUES (1); DELETE FROM a WHERE id = 2; APPLY BATCH;
/* ; */ USE "a;b"`
    const { statements } = parse(text)
    expect(statements.map(({ kind }) => kind)).toEqual(['create-table', 'other', 'other', 'use'])
    expect(getSpanText(statements[2]!.span)).toMatch(/^BEGIN BATCH[\s\S]*APPLY BATCH;$/)
    expect(statements[3]!.closed).toBe(false)
  })

  test('ends a cqlsh command at the line break and reads its consistency level', () => {
    const { statements } = parse("CONSISTENCY LOCAL_QUORUM\nSERIAL CONSISTENCY LOCAL_SERIAL\nSOURCE 'a.cql'\nUSE a;")
    expect(
      statements.map(statement =>
        statement.kind === 'cqlsh' ? [statement.command, statement.level?.value] : statement.kind,
      ),
    ).toEqual([['consistency', 'LOCAL_QUORUM'], ['serial consistency', 'LOCAL_SERIAL'], ['source', undefined], 'use'])
  })

  test('does not mistake Object.prototype members for statement kinds', () => {
    expect(parse('CREATE constructor x; DROP __proto__ y; USE z;').statements.map(({ kind }) => kind)).toEqual([
      'other',
      'other',
      'use',
    ])
  })

  test('records only the extents of data statements', () => {
    const parsed = parse("INSERT INTO a (b) VALUES ('x;y');\nselect * from a;\nUSE a;")
    expect(parsed.statements.map(({ kind }) => kind)).toEqual(['use'])
    expect(parsed.dataExtents).toEqual([0, 0, 33, 33, 34, 50])
  })

  test('the fast path splits INSERT statements like the general path', () => {
    const fragment = fc.constantFrom(
      "'a'",
      "'it''s'",
      "';'",
      '1',
      '-2',
      '-',
      '--',
      '-- c\n',
      '//',
      '/* ; */',
      '"q"',
      '"',
      '$$;$$',
      ' ',
      '\n',
      ',',
      ';',
      '(',
      ')',
      '/',
      "'",
    )
    fc.assert(
      fc.property(fc.array(fragment, { maxLength: 30 }), fragments => {
        const rest = fragments.join('')
        // A tab after the keyword forces the general path, and a space takes the fast path.
        expect(splitCqlStatements(`INSERT ${rest}`)).toEqual(splitCqlStatements(`INSERT\t${rest}`))
      }),
    )
  })
})

describe('statement parsing', () => {
  test('parses a keyspace statement', () => {
    const [statement] = parse(
      `CREATE KEYSPACE IF NOT EXISTS Shop WITH replication = {'class': $$SimpleStrategy$$, 'replication_factor': 3} AND DURABLE_WRITES = false;`,
    ).statements as CqlKeyspaceStatement[]
    expect(statement).toMatchObject({
      kind: 'create-keyspace',
      conditional: true,
      name: { text: 'shop', quoted: false },
    })
    expect(statement!.properties.map(({ name }) => name.value)).toEqual(['replication', 'durable_writes'])
    const map = statement!.properties[0]!.value
    expect(map?.kind === 'map' && map.entries.map(({ key, value }) => [key.text, value?.text])).toEqual([
      ['class', 'SimpleStrategy'],
      ['replication_factor', '3'],
    ])
  })

  test('parses the columns, keys and options of a table', () => {
    const [table] = parse(
      `CREATE TABLE shop."Carts" (id uuid, day date, item frozen<map<text, int>>, note text static, PRIMARY KEY ((id, day), item)) WITH CLUSTERING ORDER BY (item DESC) AND gc_grace_seconds = 60 AND compaction = {'class': 'LeveledCompactionStrategy'};`,
    ).statements as CqlTableStatement[]
    expect(table!.keyspace?.text).toBe('shop')
    expect(table!.name?.text).toBe('Carts')
    expect(table!.columns.map(({ name, type, isStatic }) => [name.text, getSpanText(type), isStatic])).toEqual([
      ['id', 'uuid', false],
      ['day', 'date', false],
      ['item', 'frozen<map<text, int>>', false],
      ['note', 'text', true],
    ])
    expect(table!.partitionKey.map(({ text }) => text)).toEqual(['id', 'day'])
    expect(table!.clusteringKey.map(({ text }) => text)).toEqual(['item'])
    expect(table!.properties.map(({ name }) => name.value)).toEqual(['gc_grace_seconds', 'compaction'])
  })

  test('parses the datacenters of a role', () => {
    const [role] = parse(
      "CREATE ROLE a WITH PASSWORD = 'x' AND LOGIN = true AND ACCESS TO DATACENTERS {'dc1', 'dc2'};",
    ).statements
    expect(
      role?.kind === 'create-role' && role.datacenters !== 'all' && role.datacenters?.map(({ value }) => value),
    ).toEqual(['dc1', 'dc2'])
  })

  test.each([
    "CREATE KEYSPACE {{ name }} WITH replication = {'class': 'NetworkTopologyStrategy', '{{ dc }}': {{ rf }}};",
    "CREATE KEYSPACE $KEYSPACE$ WITH replication = {'class': 'SimpleStrategy', 'replication_factor': $RF$};",
    "CREATE KEYSPACE <%= @name %> WITH replication = {'class': 'SimpleStrategy', 'replication_factor': <%= @rf %>};",
    "CREATE KEYSPACE @@NAME@@ WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${RF}};",
    "CREATE KEYSPACE <keyspace name> WITH replication = {'class': 'SimpleStrategy', 'replication_factor': <rf>};",
  ])('treats placeholders as unknown, not as errors: %s', text => {
    const [statement] = parse(text).statements as CqlKeyspaceStatement[]
    expect(statement!.placeholder).toBe(true)
    expect(statement!.name?.placeholder).toBe(true)
    const map = statement!.properties[0]!.value
    expect(map?.kind === 'map' && map.entries.at(-1)!.value?.placeholder).toBe(true)
    expect(validateCqlSyntax(statement!, '5.0').accepted).toBe(true)
  })
})

describe('syntax validation', () => {
  test.each([
    ["CREATE KEYSPACE a WITH replication = {'class': 'X',};", ',', 'no comma'],
    ["CREATE KEYSPACE a WITH replication = {class: 'X'};", 'class', "'class'"],
    ['CREATE KEYSPACE a WITH replication = {\'class\': "X"};', '"X"', "'X'"],
    ['CREATE KEYSPACE a durable_writes = true;', 'durable_writes', 'WITH'],
    ['CREATE KEYSPACE my-ks WITH durable_writes = true;', '-', 'WITH'],
    ['CREATE KEYSPACE table WITH durable_writes = true;', 'table', 'reserved'],
    ["USE 'a';", "'a'", 'without quotes'],
    ['CREATE TABLE a (id int PRIMARY KEY)\nINSERT INTO a (id) VALUES (1);', 'INSERT', '`;`'],
    ['CREATE TABLE a (id int PRIMARY KEY, t vector<float, 3>);', undefined, ''],
    ['DROP KEYSPACE a -- bye', '-- bye', 'line break'],
    ["CREATE KEYSPACE a WITH comment = 'x;", "'x;", "closing `'`"],
  ])('%s', (text, token, expected) => {
    const result = validateCqlText(text, '5.0')
    if (token === undefined) expect(result).toEqual({ accepted: true })
    else {
      expect(result.accepted).toBe(false)
      if (result.accepted !== false) return
      expect(`${result.expected} ${result.note ?? ''}`).toContain(expected)
      expect(text.slice(result.start, result.end)).toBe(token)
    }
  })

  test('accepts syntax only in the versions that support it', () => {
    const acceptanceBySeries = (text: string) =>
      (['3.11', '4.0', '4.1', '5.0', '6.0'] as const)
        .map(series => (validateCqlText(text, series).accepted ? 'a' : 'r'))
        .join('')
    expect(acceptanceBySeries('ALTER KEYSPACE IF EXISTS a WITH durable_writes = true')).toBe('rraaa')
    expect(acceptanceBySeries("CREATE SCHEMA a WITH replication = {'class': 'X'}")).toBe('arrrr')
    expect(acceptanceBySeries('CREATE TABLE a (id int PRIMARY KEY, v vector<float, 3>)')).toBe('rrraa')
    expect(acceptanceBySeries('CREATE TABLE a (id int PRIMARY KEY, v text MASKED WITH DEFAULT)')).toBe('rrraa')
    expect(acceptanceBySeries('CREATE TABLE a (id int CHECK id > 3 PRIMARY KEY)')).toBe('rrrra')
    expect(acceptanceBySeries('CREATE TABLE a LIKE b')).toBe('rrrra')
    expect(acceptanceBySeries('CREATE KEYSPACE default WITH durable_writes = true')).toBe('raaaa')
  })
})

test('finds consistency clauses outside quotes', () => {
  const text =
    "INSERT INTO a (b) VALUES ('USING CONSISTENCY ONE') USING CONSISTENCY QUORUM; SELECT * FROM a WITH CL = ONE;"
  expect(
    findConsistencyClauses(text, 0, text.length).map(({ start, end, level }) => [text.slice(start, end), level]),
  ).toEqual([
    ['USING CONSISTENCY QUORUM', 'QUORUM'],
    ['WITH CL = ONE', 'ONE'],
  ])
})

test('the tokenizer stops at the end offset, even inside a word or number', () => {
  expect(tokenizeCql('CREATE KEYSPACE', 0, 10).map(({ text }) => text)).toEqual(['create', 'key'])
  expect(tokenizeCql('1234567', 0, 3).map(({ text }) => text)).toEqual(['123'])
})

describe('token trees', () => {
  const buildTree = (text: string) => buildCqlTokenTree(text, { from: 0, start: 0, end: text.length })
  /** Returns the tokens of the group that the first bracket in the text opens, joined by spaces. */
  const firstGroup = (text: string) => {
    const { tokens } = buildTree(text)
    const openIndex = tokens.findIndex(isCqlOpeningBracket)
    return tokens
      .slice(openIndex, getCqlBracketGroupEnd(tokens, openIndex))
      .map(token => token.text)
      .join(' ')
  }

  test('any closing bracket closes the innermost group, and a semicolon closes all groups', () => {
    expect(firstGroup('a {b (c) [d]} e')).toBe('{ b ( c ) [ d ] }')
    expect(firstGroup('a {b (c] d) e')).toBe('{ b ( c ] d )')
    expect(firstGroup('a {b (c; d} e')).toBe('{ b ( c ;')
    expect(firstGroup('a {b (c')).toBe('{ b ( c')
  })

  test('only whitespace and comments lie between tokens', () => {
    const text = "/* a */ CREATE -- b\nKEYSPACE 'x' // c\n;"
    const { tokens, comments } = buildTree(text)
    const elements = [...tokens, ...comments].sort((a, b) => a.start - b.start)
    let previousEnd = 0
    for (const { start, end } of elements) {
      expect(text.slice(previousEnd, start).trim()).toBe('')
      previousEnd = end
    }
    expect(comments.map(({ start, end }) => text.slice(start, end))).toEqual(['/* a */', '-- b\n', '// c\n'])
  })

  test('handles a million nested brackets', () => {
    const [statement] = parse(`CREATE KEYSPACE a WITH b = ${'{'.repeat(1_000_000)}`).statements
    expect(statement && validateCqlSyntax(statement, '5.0').accepted).toBe(false)
  })

  test('keeps no tokens for statements that may contain a password', () => {
    const { statements } = parse("CREATE ROLE a WITH PASSWORD = 'x';\nLOGIN a 'x'\nUSE b;")
    expect(statements.map(statement => 'tree' in statement)).toEqual([false, false, true])
  })
})

describe('arbitrary text', () => {
  const word = fc.constantFrom(
    'CREATE',
    'KEYSPACE',
    'TABLE',
    'ALTER',
    'WITH',
    'replication',
    '=',
    '{',
    '}',
    "'",
    '"',
    '$$',
    '--',
    '/*',
    '*/',
    ';',
    ':',
    ',',
    '(',
    ')',
    '<',
    '>',
    '{{',
    '}}',
    '\n',
    ' ',
    'a',
    '1',
    '\u0000',
    '\ufeff',
    'é',
    '😀',
    'USE',
    'BEGIN',
    'INSERT ',
    'PRIMARY',
    'KEY',
  )
  const anyText = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 200 }),
    fc.array(word, { maxLength: 60 }).map(words => words.join('')),
  )

  test('is parsed into ordered statements with spans inside the text', () => {
    fc.assert(
      fc.property(anyText, content => {
        const parsed = parse(content)
        let previousEnd = 0
        for (const statement of parsed.statements) {
          expect(statement.span.start).toBeGreaterThanOrEqual(previousEnd)
          expect(statement.span.end).toBeGreaterThan(statement.span.start)
          expect(statement.span.end).toBeLessThanOrEqual(content.length)
          previousEnd = statement.span.end
          validateCqlSyntax(statement, '3.11')
          validateCqlSyntax(statement, '6.0')
        }
        looksLikeCql(content)
      }),
    )
  })

  test('is split into tokens that do not overlap', () => {
    fc.assert(
      fc.property(anyText, content => {
        let previousEnd = 0
        for (const token of tokenizeCql(content, 0, content.length)) {
          expect(token.start).toBeGreaterThanOrEqual(previousEnd)
          expect(token.end).toBeGreaterThan(token.start)
          previousEnd = token.end
        }
        expect(previousEnd).toBeLessThanOrEqual(content.length)
      }),
    )
  })
})
