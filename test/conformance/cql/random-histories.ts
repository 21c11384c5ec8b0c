/**
 * Generates migrations from a few names, so that they often repeat, drop and need each other's objects. It keeps no
 * schema: the node decides which statements become part of the history.
 */
import { createSeededRandom } from '../../model-check/seeded-random.ts'

/** A `%` and a letter stand for one of these. */
const parts: Readonly<Record<string, string>> = {
  t: 't1|t1|t2|t3',
  v: 'v1|v2',
  u: 'u1|u1|u2',
  i: 'i1|i2|t1_a_idx',
  c: 'a|a|b|b|d|e|c|k',
  a: 'a|b|d|e',
  y: '%n|%n|%n|%n|%m|%m|frozen<%m>|frozen<%u>|%u|list<frozen<%u>>|tuple<%n, int>|counter',
  m: 'list<%n>|set<%n>|map<text, %n>',
  n: 'int|int|text|text|varchar|ascii|blob|bigint|timestamp|uuid|timeuuid|varint|date',
  s: '||||| STATIC',
  N: '||| IF NOT EXISTS',
  E: '||||| IF EXISTS',
  x: '%c|%c|%a|%a|keys(%a)|values(%a)|full(%a)',
}

const creations = [
  'CREATE TYPE%N %u (a %n, b %y)',
  'CREATE TABLE%N %t (k int, c %n, a %y, b %y%s, PRIMARY KEY (k, c))',
  'CREATE TABLE%N %t (k int, c int, a %n, b %m, d %n, PRIMARY KEY (k, c))',
  'CREATE TABLE%N %t (k %y PRIMARY KEY, a %y, b %n)',
]

const statements = [
  ...creations,
  'CREATE TABLE%N t3 (k int PRIMARY KEY, a counter, b counter)',
  ...Array.from({ length: 3 }, () => [
    'ALTER TABLE%E %t ADD%N %a %y%s',
    'ALTER TABLE %t ADD %a %n',
    'ALTER TABLE %t DROP%E %a',
  ]).flat(),
  'ALTER TABLE %t ADD (%a %n, %a %y)',
  'ALTER TABLE %t DROP (%c, %a)',
  'ALTER TABLE %t RENAME%E %c TO %c',
  'ALTER TABLE %t RENAME c TO %a AND k TO %c',
  'ALTER TABLE %t WITH gc_grace_seconds = 0',
  "ALTER TABLE %v WITH comment = 'a'",
  'DROP TABLE%E %t',
  'DROP TABLE%E %v',
  'ALTER TYPE%E %u ADD%N %a %y',
  'ALTER TYPE %u RENAME%E %a TO %a',
  'DROP TYPE%E %u',
  'CREATE INDEX%N %i ON %t (%x)',
  'CREATE INDEX%N ON %t (%x)',
  "CREATE INDEX%N %i ON %t (%a) USING 'sai'",
  'DROP INDEX%E %i',
  'DROP INDEX%E %i',
  'CREATE MATERIALIZED VIEW%N %v AS SELECT * FROM %t WHERE k IS NOT NULL AND c IS NOT NULL AND a IS NOT NULL PRIMARY KEY (a, k, c)',
  'CREATE MATERIALIZED VIEW%N %v AS SELECT k, c, %a FROM %t WHERE k IS NOT NULL AND c IS NOT NULL PRIMARY KEY (c, k)',
  "ALTER MATERIALIZED VIEW%E %v WITH comment = 'a'",
  'DROP MATERIALIZED VIEW%E %v',
  'DROP MATERIALIZED VIEW%E %t',
  'DELETE %a FROM %t WHERE k = 1 AND c = 1',
]

const statementsPerHistory = 60

export function generateHistories(seed: number, count: number): readonly (readonly string[])[] {
  const { oneOf } = createSeededRandom(seed)
  const fill = (form: string): string => form.replace(/%(\w)/g, (_, letter) => fill(oneOf(parts[letter]!.split('|'))))
  return Array.from({ length: Math.ceil(count / statementsPerHistory) }, () =>
    Array.from({ length: statementsPerHistory }, (_, i) => fill(oneOf(i < 6 ? creations : statements))),
  )
}
