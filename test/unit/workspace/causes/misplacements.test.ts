/** For which keyspaces the advice on the design waits for a mistake, and whether their fixes wait too. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import type { Files, Flaw } from '../../../scenarios/mending/first-draft.ts'
import {
  addSetting,
  checkDraft,
  createKeyspace,
  writeDriver,
  writeSmallDraft,
  writeTwoDrafts,
} from '../../../support/small-draft.ts'
import { wordFinding } from '../../../support/worded-finding.ts'

/** Both keyspaces have too few replicas. */
const writeWeak = (flaws: readonly Flaw[], more: Files = {}): Files =>
  writeSmallDraft(flaws, {
    'schema.cql': createKeyspace('shop', "'dc1': 2") + createKeyspace('logs', "'dc1': 2"),
    ...more,
  })
const withDriver = (...values: Parameters<typeof writeDriver>) => ({ 'app/application.conf': writeDriver(...values) })

/** Maps each waiting keyspace to the file that its help names. */
function listWaiting(files: Files, rule: string): readonly string[] {
  const advice = checkDraft(files).findings.filter(finding => finding.rule === rule)
  expect(advice).not.toEqual([])
  return advice.map(wordFinding).flatMap(({ help, entities: [subject], fixes }) => {
    const [, path] = /^First fix the problem in (\S+):/.exec(help) ?? []
    return path
      ? `${subject && 'name' in subject && subject.name} for ${path}${listFixes({ fixes }).length > 0 ? ', with its fix' : ''}`
      : []
  })
}

const bothFor = (path: string) => [`shop for ${path}`, `logs for ${path}`]
const rackdc = 'dc1/db3/cassandra-rackdc.properties'
const { [rackdc]: _rackdc, ...withoutRackdc } = writeWeak([])

test.each<[string, Files, readonly string[]]>([
  ['a comment in the name of a rack', writeWeak([['db3/', '=r3', '=r3 # new']]), bothFor(rackdc)],
  ['a node without the file that has its place', withoutRackdc, bothFor('dc1/db3/cassandra.yaml')],
  ['a misspelled snitch', writeWeak([['db3/', 'FileSnitch', 'FileSnich']]), bothFor('dc1/db3/cassandra.yaml')],
  [
    'a wrong name in one replication',
    writeWeak([['schema', '2', "2, 'lima': 2"]]),
    ['shop for schema.cql, with its fix'],
  ],
  [
    'a wrong name in that of the roles',
    writeWeak([['schema', /$/, createKeyspace('system_auth', "'DC1': 3").replace('CREATE', 'ALTER')]]),
    bothFor('schema.cql'),
  ],
  [
    "a wrong datacenter in one keyspace's client",
    writeWeak([], withDriver('shop', 'west')),
    ['shop for app/application.conf, with its fix'],
  ],
  [
    'a wrong datacenter in a client of any keyspace',
    writeWeak([], withDriver('', 'west')),
    bothFor('app/application.conf'),
  ],
  ['a client that reaches no node', writeWeak([], withDriver('shop', 'dc1', 7000)), ['shop for app/application.conf']],
  [
    'a name in foretell.yaml that names nothing',
    writeWeak([], { 'foretell.yaml': 'workloads: [{ keyspace: shop, clients: [dc-1] }]\n' }),
    bothFor('foretell.yaml'),
  ],
  ['nothing, beside one wrong contact point', writeWeak([['app/', '9042', '7000']], withDriver('shop')), []],
  ['nothing, beside a setting that stops a node', writeWeak([addSetting('db2', 'num_tokns: 4')]), []],
  ['nothing, beside uneven racks', writeWeak([['db3/', '=r3', '=r2']]), []],
  [
    'nothing, beside a mistake of another cluster',
    writeTwoDrafts([
      ['other/schema', ': 3', ': 2'],
      ['prod/dc1/db3/', 'dc=dc1', 'dc=Dc1'],
    ]),
    [],
  ],
])('the advice waits for %s', (_, files, waiting) => {
  expect(listWaiting(files, 'failure/lost-with-one-node')).toEqual(waiting)
})

const comment: Flaw = ['db3/', '=r3', '=r3 # new']

test.each<[string, Files, readonly string[]]>([
  [
    'replication/simple-strategy',
    writeSmallDraft([comment, ['schema', /'Network.*3/, "'SimpleStrategy', 'replication_factor': 3"]]),
    [`shop for ${rackdc}`],
  ],
  ['topology/uneven-racks', writeWeak([comment, ['db2/', '=r2', '=r1']]), [`dc1 for ${rackdc}`]],
  [
    'replication/factor-exceeds-nodes',
    writeWeak([['schema', /: 2/g, ': 5']], withDriver('shop', 'west')),
    ['shop for app/application.conf, with its fix'],
  ],
  ['seeds/too-few', writeSmallDraft([comment, ['cassandra.yaml', ',10.20.1.12', '']]), []],
  ['disk/failures-ignored', writeSmallDraft([comment]), []],
])('%s waits only if it is about the design', (rule, files, waiting) => {
  expect(listWaiting(files, rule)).toEqual(waiting)
})

test.each<[string, Files, readonly unknown[]]>([
  ['a capital letter in a datacenter', writeSmallDraft([['db3/', '=dc1', '=Dc1']]), ['all']],
  ['a capital letter in a rack', writeSmallDraft([['db3/', '=r3', '=R1']]), ['all']],
  ['an unfinished copy', writeSmallDraft([['db3/', /10\.20\.1\.13/g, '10.20.1.11']]), ['all']],
  ['a refused replication', writeSmallDraft([['schema', /$/, createKeyspace('logs', "'dc1': 'x'")]]), [['logs']]],
  ['a client of a keyspace that no script has', writeSmallDraft([], withDriver('gone', 'west')), ['all']],
  ['another number of tokens', writeSmallDraft([['db3/', 'tokens: 16', 'tokens: 8']]), []],
  ['too few replicas', writeWeak([]), []],
])('the other commands are told which keyspaces wait for %s', (_, files, keyspaces) => {
  const misplacements = checkDraft(files).findings.flatMap(finding => finding.misplacements ?? [])
  expect(misplacements.map(misplacement => misplacement.keyspaces)).toEqual(keyspaces)
})
