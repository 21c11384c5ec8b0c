/** Tests the fixes of CQL scripts that may have run, that move replicas, or that would start to delete data. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { createEmptyProjectConfig } from '../../../../server/src/core/project-config/foretell-yaml.ts'
import { createSpan } from '../../../../server/src/core/source/span.ts'
import { listScriptHarms } from '../../../../server/src/core/workspace/fix-harms/script-harms.ts'
import { getFindings } from '../../../support/check.ts'
import { findAdvice, listFindings } from './harm-fixtures.ts'

const oldTable =
  "CREATE TABLE shop.carts (id int PRIMARY KEY) WITH dclocal_read_repair_chance = 0.1 AND comment = '';\n"
const newTable = "CREATE TABLE shop.carts (id int PRIMARY KEY) WITH comment = '';\n"

describe('a migration', () => {
  const rule = 'cql/table-option-rejected'

  test.each([
    ['db/V1__carts.cql', '`flyway repair`'],
    ['cql/001_carts.cql', 'update its checksum'],
  ])('%s has no safe fix, and says how to edit it after it has run', (path, advice) => {
    const { help, titles, isSafe } = findAdvice(rule, `#- cassandra: 4.1\n#- ${path}\n${oldTable}`)
    expect(titles).toEqual(['Remove dclocal_read_repair_chance (only if the script has not been applied)'])
    expect(help).toContain(advice)
    expect(isSafe).toBe(false)
  })

  test('keeps a needless suppression', () => {
    const script = `#- db/V1__carts.cql\n-- foretell: ignore ${rule} it is old\n${newTable}`
    expect(findAdvice('suppressions/needless', script).isSafe).toBe(false)
  })

  test('that a pull request adds has not been applied', () => {
    const edit = `#- cassandra: 4.1\n#- db/V1__carts.cql\n${newTable}#- edit\n#- db/V2__old.cql\n${oldTable.replace('carts', 'old')}`
    const [finding] = getFindings(rule, edit)
    expect([finding!.help, listFixes(finding!)[0]!.title].join()).not.toContain('applied')
  })

  test('differs from a script that no tool records', () => {
    expect(findAdvice(rule, `#- cassandra: 4.1\n#- schema.cql\n${oldTable}`).isSafe).toBe(true)
  })
})

describe('a comment that makes cqlsh reject the statement below it', () => {
  const fixComment = (script: string) => findAdvice('syntax/cql-unreadable', `#- schema.cql\n${newTable}${script}\n`)

  test.each([
    ["# Owner: ops; don't edit\n# Second line\nDROP KEYSPACE IF EXISTS old;", 'keyspace old'],
    ['# Start over\nDROP TABLE shop.carts;', 'table carts'],
    ['# Unused\nALTER TABLE shop.carts DROP note;', 'column note of table carts'],
    ['# Select it\nUSE shop;\nTRUNCATE carts;', 'all rows of table carts'],
  ])('is not fixed unasked in %j', (script, deleted) => {
    const { help, titles, isSafe } = fixComment(script)
    expect([help, titles[0]]).toEqual(Array(2).fill(expect.stringContaining(`lets the script delete ${deleted}`)))
    expect(isSafe).toBe(false)
  })

  test.each(['# Empty it\nTRUNCATE shop.carts;', '# One row\nDELETE FROM shop.carts WHERE id = 1;'])(
    'has no safe fix in %j',
    script => {
      const fixes = listFindings(`#- schema.cql\n${newTable}${script}\n`).flatMap(finding => listFixes(finding))
      expect(fixes.filter(({ safe }) => safe)).toEqual([])
    },
  )

  test('has no condition if the DROP beside it runs anyway', () => {
    const script = '# Items\nCREATE TABLE shop.items (id int PRIMARY KEY);\nDROP TABLE shop.carts;'
    expect(fixComment(script).titles).toEqual(['Start the comment with --'])
  })
})

describe('a replication map', () => {
  const formatKeyspace = (verb: string, map: string) => `${verb} KEYSPACE shop WITH replication = {${map}};\n`
  const schema = (...statements: readonly string[]) =>
    `#- cassandra: 5.0\n#- cluster: 2x3\n#- schema.cql\n${statements.join('')}`
  const strategy = "'class': 'NetworkTopologyStrategy'"

  test('that gets a datacenter moves replicas, and has the plan beside it', () => {
    const { help, titles } = findAdvice(
      'replication/datacenter-left-out',
      schema(formatKeyspace('CREATE', `${strategy}, 'dc1': 3`)),
    )
    expect(titles).toEqual(['Add dc2 to the replication map (moves replicas; only if not deployed yet)'])
    expect(help).toContain('`foretell plan change-factor --keyspace shop --dc dc2 --to 3`')
  })

  test('that is only spelled out moves none', () => {
    const implicit = schema(formatKeyspace('CREATE', `${strategy}, 'replication_factor': 3`))
    expect(findAdvice('replication/implicit-factor', implicit).titles).toEqual([
      'List each datacenter in the replication map',
    ])
  })

  test.each([
    [0, []],
    [1, ['moves-replicas']],
  ])('that gets a datacenter with RF %i has the harms %j on 3.11, which keeps a zero', (rf, kinds) => {
    const file = { path: 'schema.cql', text: formatKeyspace('CREATE', `${strategy}, 'dc1': 3`) }
    const end = file.text.indexOf('}')
    const edit = { span: createSpan(file, end, end), newText: `, 'dc2': ${rf}` }
    const harms = listScriptHarms([edit], { series: '3.11', cluster: undefined, config: createEmptyProjectConfig() })
    expect(harms.map(({ kind }) => kind)).toEqual(kinds)
  })

  test('with a syntax error is fixed unasked in CREATE, but not in ALTER', () => {
    const [valid, invalid] = [`${strategy}, 'dc1': 3`, `${strategy}, 'dc1': 3, 'dc2': 3,`]
    const rule = 'syntax/cql-unreadable'
    expect(findAdvice(rule, schema(formatKeyspace('CREATE', invalid))).isSafe).toBe(true)
    expect(findAdvice(rule, schema(formatKeyspace('CREATE', valid), formatKeyspace('ALTER', invalid))).isSafe).toBe(
      false,
    )
  })
})

describe('diff advises no statement that Cassandra rejects', () => {
  const listHelp = (path: string, before: string, after: string) =>
    getFindings(
      'change/schema-edit-ignored',
      `#- cassandra: 4.1\n#- ${path}\n${before}\n#- edit\n#- ${path}\n${after}\n`,
    ).map(({ help }) => help)
  const create = (columns: string, options = '') =>
    `CREATE TABLE IF NOT EXISTS shop.carts (id int PRIMARY KEY${columns})${options};`

  test('for an option that the version has removed', () => {
    expect(listHelp('db/V1__carts.cql', oldTable, newTable)).toEqual([
      'Keep the edit, and run `flyway repair` on each cluster before its next migration',
    ])
    expect(listHelp('schema.cql', create('', ' WITH read_repair_chance = 0.1'), create(''))).toEqual([])
  })

  test.each([
    ' WITH read_repair_chance = 0.1',
    ' WITH gc_grace_seconds = -1',
    " WITH compaction = {'class': 'Levelled'}",
  ])('for%s', options => expect(listHelp('schema.cql', create(''), create('', options))).toEqual([]))

  test('for a column whose type is rejected', () => {
    expect(listHelp('schema.cql', create(''), create(', note varchar(80)'))).toEqual([])
  })

  test('but still adds a column beside an old option', () => {
    const options = ' WITH read_repair_chance = 0.1'
    expect(listHelp('schema.cql', create('', options), create(', note text', options))).toEqual([
      expect.stringContaining('ALTER TABLE shop.carts ADD note text'),
    ])
  })

  test('for a field of a type', () => {
    const formatType = (fields: string) => `CREATE TYPE IF NOT EXISTS shop.address (${fields});`
    expect(listHelp('schema.cql', formatType('city text, zip text'), formatType('city text'))).toEqual([
      'Restore the old definition, and create a new type',
    ])
  })

  test('for a column with an index', () => {
    const indexed = `${create(', note text')}\nCREATE INDEX IF NOT EXISTS by_note ON shop.carts (note);`
    expect(listHelp('schema.cql', indexed, create(''))).toEqual([
      expect.stringContaining('drops index by_note and then'),
    ])
  })
})
