/** Tests the order and the commands of the procedures that change versions, settings and tunnels. */
import { describe, expect, test } from 'vitest'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import type { PlanClusterState, PlanRequest } from '../../../../server/src/core/plans/procedure.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { createClusterState, loadTwoDatacenters, readSampleFiles, requestPlan } from '../plan-fixtures.ts'

/** Lists the steps of a procedure as they apply to the initial state. This skips the simulation, which is slow. */
function outline(name: string, request: Partial<PlanRequest>, state: PlanClusterState) {
  const procedure = allProcedures.find(candidate => candidate.name === name)!
  return unwrap(procedure.plan({ hosts: [], ...request }, state)).steps.map(step => {
    const actions = step.actions?.(state) ?? []
    return {
      title: step.title,
      actions,
      commands: actions.flatMap(action => (action.kind === 'run' ? action.command : [])),
      batches: actions.flatMap(action => (action.kind === 'restart' ? action.batches : [])),
      getPreconditions: () => step.preconditions?.(state) ?? [],
      getEdits: () => Object.fromEntries(step.edit?.(state) ?? []),
    }
  })
}

/** Loads the two-datacenter sample with the text of each file passed through `edit`. */
const loadEdited = (edit: (text: string, path: string) => string) =>
  createClusterState(readSampleFiles('two-datacenters').map(({ path, text }) => ({ path, text: edit(text, path) })))

const sample = loadTwoDatacenters()
const withoutMode = [['storage_compatibility_mode: NONE', '']] as const
const on41 = loadTwoDatacenters('4.1', withoutMode)

describe('upgrade', () => {
  test('takes a snapshot, and then upgrades a canary and one datacenter at a time', () => {
    const steps = outline('upgrade', { to: '5.0' }, on41)
    expect(steps[0]!.commands).toEqual(['nodetool snapshot -t before-5-0'])
    expect(steps.slice(1, 4).map(({ batches }) => batches.flat())).toEqual([
      ['db1'],
      ['db2', 'db3'],
      ['db4', 'db5', 'db6'],
    ])
    expect(steps.at(-1)!.commands).toEqual(['nodetool upgradesstables', 'nodetool clearsnapshot -t before-5-0'])
  })

  test.each([
    ['', undefined],
    ['java: 8\n', false],
  ])('asks for a Java version that 5.0 supports, given %j', (java, isMet) => {
    const state = loadEdited(text => text.replace('cassandra: "5.0"\n', `cassandra: "4.1"\n${java}`))
    const preconditions = outline('upgrade', { to: '5.0' }, state)[0]!.getPreconditions()
    const check = preconditions.find(({ verifyWith }) => verifyWith === 'java -version')
    expect(check?.description).toContain('Java 11 or 17')
    expect(check?.isMet).toBe(isMet)
  })

  test.each([
    ['4.0', 'enable_legacy_ssl_storage_port'],
    ['4.1', 'legacy_ssl_storage_port_enabled'],
  ])('opens the legacy TLS port for 3.11 nodes, and closes it last: %s', (to, key) => {
    const state = loadTwoDatacenters('3.11', [
      ['num_tokens', 'server_encryption_options: { internode_encryption: all }\nnum_tokens'],
    ])
    const steps = outline('upgrade', { to }, state)
    expect(steps[1]!.getEdits()['amsterdam/db1/cassandra.yaml']).toContain(`${key}: true`)
    expect(JSON.stringify(steps[1]!.actions[0]!.undo)).toMatch(/Then restore the snapshot.*snapshots\/before-4/)
    expect(steps.at(-2)!.title).toBe('Close the legacy TLS port')
  })

  test('gives the metadata service of 6.0 more members before any further restart', () => {
    const steps = outline('upgrade', { to: '6.0' }, sample)
    const index = steps.findIndex(({ commands }) => commands.includes('nodetool cms initialize'))
    expect(steps[index]!.commands[1]).toBe('nodetool cms reconfigure amsterdam:3 frankfurt:3')
    expect(steps[index]!.getPreconditions()[0]!.description).toContain('decided not to roll back')
    expect(steps[index + 1]!.title).toContain('UPGRADING')
  })

  test('keeps mode CASSANDRA_4 for a 5.0 node that is still in that mode', () => {
    const [, canary] = outline('upgrade', { to: '6.0' }, loadTwoDatacenters('5.0', withoutMode))
    expect(canary!.getEdits()['amsterdam/db1/cassandra.yaml']).toContain('storage_compatibility_mode: CASSANDRA_4')
  })

  test('reports a table that keeps the new version from starting', () => {
    const table =
      "CREATE TABLE shop.log (id int PRIMARY KEY) WITH compaction = {'class': 'DateTieredCompactionStrategy'};"
    const state = loadEdited((text, path) =>
      path === 'schema.cql' ? `${text}\n${table}` : text.replace('"5.0"', '"4.1"'),
    )
    expect(outline('upgrade', { to: '5.0' }, state)[0]!.getPreconditions()).toContainEqual({
      description: expect.stringContaining('will not start after the upgrade'),
      isMet: false,
    })
  })

  test('changes only the version in a patch upgrade', () => {
    const steps = outline('upgrade', { to: '5.0.9' }, loadTwoDatacenters('5.0.4', withoutMode))
    expect(new Set(steps.flatMap(step => Object.keys(step.getEdits())))).toEqual(new Set(['foretell.yaml']))
    expect(steps.flatMap(({ commands }) => commands)).toEqual([
      'nodetool snapshot -t before-5-0-9',
      'nodetool clearsnapshot -t before-5-0-9',
    ])
  })

  test.each([
    ['4.1.3', 'does not downgrade'],
    ['4.1.8', 'already runs'],
    ['4.1', 'full version number'],
  ])('declines --to %s on 4.1.8', (to, error) => {
    expect(requestPlan('upgrade', { to }, loadTwoDatacenters('4.1.8', withoutMode))).toEqual({
      ok: false,
      error: expect.stringContaining(error),
    })
  })
})

describe('rolling-restart', () => {
  test.each([
    [{}, ['db1', 'db2', 'db3', 'db4', 'db5', 'db6']],
    [{ datacenter: 'frankfurt' }, ['db4', 'db5', 'db6']],
    [{ node: 'db2' }, ['db2']],
  ])('restarts the selected nodes once: %j', (request, names) => {
    const steps = outline('rolling-restart', request, sample)
    expect(steps.flatMap(({ batches }) => batches)).toEqual(names.map(name => [name]))
    expect(steps[0]!.actions[0]!.verify).toContain('nodetool tpstats')
  })

  test('warns only in the datacenter that cannot spare a node', () => {
    const state = loadEdited(text => text.replace(/(shop[^;]*'frankfurt': )3/, '$12'))
    const isBlocked = (datacenter: string) =>
      outline('rolling-restart', { datacenter }, state)[1]!
        .getPreconditions()
        .some(({ isMet }) => isMet === false)
    expect([isBlocked('amsterdam'), isBlocked('frankfurt')]).toEqual([false, true])
  })
})

test.each([
  ['absent', ''],
  [
    'SimpleStrategy',
    "ALTER KEYSPACE system_auth WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
  ],
])('login replicates and repairs system_auth if it is %s in the files', (_, statement) => {
  const state = loadEdited(text =>
    text
      .replace(/ALTER KEYSPACE system_auth[^;]*;/, statement)
      .replace(/PasswordAuthenticator|CassandraAuthorizer/g, name => `AllowAll${name.slice(name.indexOf('Auth'))}`),
  )
  const [step] = outline('login', {}, state)
  expect(Object.values(step!.getEdits())).toEqual([expect.stringContaining('ALTER KEYSPACE system_auth')])
  expect(step!.actions).toMatchObject([
    { statement: expect.stringContaining("'NetworkTopologyStrategy', 'amsterdam': 3, 'frankfurt': 3") },
    { command: 'nodetool repair -full system_auth', data: { kind: 'repair', keyspaces: ['system_auth'] } },
  ])
})

test('internode-encryption accepts unencrypted connections before it narrows `all` to `dc`', () => {
  const state = loadTwoDatacenters('5.0', [
    ['num_tokens', 'server_encryption_options: { internode_encryption: all, optional: false }\nnum_tokens'],
  ])
  const [first] = outline('internode-encryption', { to: 'dc' }, state)
  expect(first!.getEdits()['amsterdam/db1/cassandra.yaml']).toContain('internode_encryption: all, optional: true')
})

describe('change-address', () => {
  const request = { node: 'db3', to: '10.20.1.33' }

  test('takes the interface down before its file changes, and up afterward', () => {
    const [stop, start] = outline('change-address', request, sample)
    expect([stop!.commands, stop!.getEdits()]).toEqual([['nodetool drain', 'wg-quick down wg0'], {}])
    expect(start!.commands).toEqual([expect.stringMatching(/^wg syncconf /), 'wg-quick up wg0'])
  })

  test('adds a route on peers whose own network does not contain the new address', () => {
    const state = loadEdited(text => text.replace(/^(Address = .*)\/16$/m, '$1/32'))
    expect(outline('change-address', request, state)[1]!.commands).toContain('ip route replace 10.20.1.33 dev wg0')
  })
})

describe('rotate-key', () => {
  test('switches the key only after the peers have their files', () => {
    const [generate, rollout, change] = outline('rotate-key', { node: 'db3' }, sample)
    expect(generate!.commands).toEqual([expect.stringContaining('wg genkey >/etc/wireguard/wg0.key.new')])
    expect([rollout!.commands, Object.keys(rollout!.getEdits()).length]).toEqual([[], 5])
    expect(change!.commands.slice(0, 2)).toEqual([
      'nodetool disablebinary',
      'wg set wg0 private-key /etc/wireguard/wg0.key.new',
    ])
  })

  test("keeps a gateway's key in a section that also routes the host's address", () => {
    // db4 reaches db3 through db1.
    const state = loadEdited((text, path) =>
      path.endsWith('db4/wg0.conf')
        ? text
            .split('\n\n')
            .filter(section => !section.includes('# db3'))
            .join('\n\n')
            .replace('10.20.1.11/32', '10.20.1.13/32, 10.20.1.11/32')
        : text,
    )
    const editsDb4 = (node: string) =>
      Object.keys(outline('rotate-key', { node }, state)[1]!.getEdits()).some(path => path.includes('db4/'))
    expect([editsDb4('db3'), editsDb4('db1')]).toEqual([false, true])
  })

  test('does not treat a pipe as the key file', () => {
    const state = loadEdited(text => text.replace('private-key /etc/wireguard/%i.key', 'private-key /dev/stdin'))
    const commands = outline('rotate-key', { node: 'db3' }, state).flatMap(step => step.commands)
    expect(commands.join('\n')).not.toContain('/dev/stdin')
  })
})
