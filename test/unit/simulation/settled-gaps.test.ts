/** Tests which stated facts settle input that was not analyzed, and what an answer then assumes about it. */

import { expect, test } from 'vitest'
import { allAspects, type NotAnalyzed, nodeAspects } from '../../../server/src/core/source/not-analyzed.ts'
import { createKeyspace } from './simulation-fixtures.ts'
import { declare, type Options, prepare, shop, sites, unread } from './verdict-fixtures.ts'

const cluster = sites({ east: 'abc', west: 'abc' }) + shop({ east: 3, west: 3 }) + createKeyspace('logs', { east: 3 })

const facts = {
  east: 'datacenters: { east: { nodes: 3 } }',
  nodes: 'datacenters: { east: { nodes: 3 }, west: { nodes: 3 } }',
  shop: 'keyspaces: { shop: { replication: { east: 3, west: 3 } } }',
  keyspaces: 'keyspaces: { shop: { replication: { east: 3, west: 3 } }, logs: { replication: { east: 3 } } }',
  level: 'workloads: [{ keyspace: shop, read: ONE }, { keyspace: logs }]',
  levels: 'workloads: [{ keyspace: shop, read: ONE }, { keyspace: logs, read: ONE }]',
  noLogins: 'authentication: false',
}

const [anything, nodeFile] = [unread(allAspects.join(' ')), unread(nodeAspects.join(' '))]
const image: NotAnalyzed = { ...nodeFile, kind: 'setup' }
const script = (...maySet: NotAnalyzed['affects']): NotAnalyzed => ({ ...anything, kind: 'start', maySet })
const [ofNodes, ofStatedNodes] = [nodeAspects.join(' '), 'network clients authentication settings']

/** The result is `open`, or else the aspects that the answer takes to be ordinary. */
test.each<[string, (keyof typeof facts)[], NotAnalyzed, string, Options?]>([
  ['a script', [], unread('replication'), 'open'],
  ['a script', ['shop'], unread('replication'), 'open'],
  ['a script', ['keyspaces'], unread('replication'), ''],
  ['a script, for the gate', ['keyspaces'], unread('replication'), 'open', { strict: 'gate' }],
  ['a script, for one keyspace', ['shop'], unread('replication'), '', { keyspaces: ['shop'] }],
  ['a script of one keyspace', ['shop'], unread('replication', { keyspaces: ['shop'] }), ''],
  ['a script of an unknown keyspace', ['keyspaces'], unread('replication', { keyspaces: ['carts'] }), 'open'],
  ['an authenticator', [], unread('authentication settings'), 'open'],
  ['an authenticator', ['noLogins'], unread('authentication settings'), ''],
  ['a client', ['nodes', 'levels'], unread('clients'), 'open'],
  ['a tunnel', ['nodes', 'noLogins'], unread('network'), 'open'],
  ['an image', [], image, ofNodes],
  ['an image', ['east'], image, ofNodes],
  ['an image', ['nodes'], image, ofStatedNodes],
  ['a start script', [], script(), ofNodes],
  ['one that may enable logins', [], script('authentication'), 'open'],
  ['one that may enable logins', ['noLogins'], script('authentication'), ofNodes],
  ['one that may create keyspaces', [], script('replication'), 'open'],
  ['one that may create keyspaces', ['keyspaces'], script('replication'), ofNodes],
  ['one that may set levels', ['level'], script('clients'), 'open'],
  ['one that may set levels', ['levels'], script('clients'), ofNodes],
  ['the same with a level to try', [], script('clients'), ofNodes, { levels: ['ONE'] }],
  ['the settings of nodes', ['east', 'noLogins'], nodeFile, 'open'],
  ['the settings of nodes', ['nodes'], nodeFile, 'open'],
  ['the settings of nodes', ['nodes', 'noLogins'], nodeFile, ofStatedNodes],
  ['the same beyond a size limit', ['nodes', 'noLogins'], { ...nodeFile, kind: 'limit' }, 'open'],
  ['any file', ['east', 'keyspaces', 'levels', 'noLogins'], anything, 'open'],
  ['any file', ['nodes', 'keyspaces', 'noLogins'], anything, 'open'],
  ['any file', ['nodes', 'keyspaces', 'levels', 'noLogins'], anything, ofStatedNodes],
])('what remains of %s if foretell.yaml states %j', (_, stated, entry, expected, options) => {
  const { doubts } = prepare(cluster + declare('cassandra: "5.0"', ...stated.map(name => facts[name])), {
    ...options,
    gaps: [entry],
  })
  const remains = doubts.map(doubt =>
    'isAssumption' in doubt
      ? doubt.entries[0]!.affects.join(' ')
      : doubt.reason === 'not-analyzed'
        ? 'open'
        : doubt.reason,
  )
  expect(remains.join()).toBe(expected)
})

const template = 'templates/cassandra.yaml.j2'

test.each([
  ['all of it', {}, true],
  ['one of its lines', { line: 2 }, false],
  ['another file', { file: 'unread.txt' }, false],
])('whether stated nodes stand for a template if %s was not analyzed', (_, fields, isAssumed) => {
  const files = `#- ${template}\ncluster_name: prod\nnum_tokens: 16\nlisten_address: {{ address }}\n`
  const fixture = shop({ east: 3, west: 3 }) + files + declare(facts.nodes)
  const { doubts } = prepare(fixture, { gaps: [unread('network', { file: template, ...fields })] })
  expect(doubts.map(doubt => 'isAssumption' in doubt)).toEqual([isAssumed])
})
