/** Tests repairs that start together, and schedules that go through a script or a systemd timer. */
import { describe, expect, test } from 'vitest'
import { checkFixture, runOnFixture } from '../../support/run-fixture.ts'

const createCluster = (size: string, factors = "'dc1': 3") => `#- cluster: ${size}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};
CREATE TABLE shop.carts (id int PRIMARY KEY);
CREATE TABLE shop.users (id int PRIMARY KEY);
`
const cluster = createCluster('1x3')
const onNodes = (name: string, ...texts: readonly string[]) =>
  [0, 1, 2].map(i => `#- dc1/db${i + 1}/${name}\n${texts[i] ?? texts[0]}\n`).join('')
const atTwo = (...commands: readonly string[]) => onNodes('crontab', ...commands.map(text => `0 2 * * * ${text}`))

async function describeRepairs(fixture: string): Promise<string> {
  const { findings, coverage } = await checkFixture(fixture)
  return [
    ...findings.filter(({ rule }) => rule.startsWith('repair/')).map(({ rule, headline }) => `${rule}: ${headline}`),
    ...coverage.notAnalyzed.map(({ file, affects }) => `not analyzed: ${file} (${affects})`),
  ].join('\n')
}

const createTimer = (settings: string, command = '/usr/bin/nodetool repair -full', folder = 'ops') =>
  `#- ${folder}/upkeep.timer\n[Timer]\n${settings}\n#- ${folder}/upkeep.service\n[Service]\nExecStart=${command}\n`

describe('repairs that start together', () => {
  const timers = (settings: string) =>
    [1, 2, 3].map(n => createTimer(settings, 'nodetool repair', `dc1/db${n}`)).join('')

  test.each([
    ['equal lines', atTwo('nodetool repair'), '3 nodes .* at 02:00'],
    ['a user and wrappers', atTwo('cassandra nice -n 10 /usr/bin/nodetool repair shop >> /tmp/out'), '3 nodes'],
    ['a keyspace and all keyspaces', atTwo('nodetool repair shop', 'nodetool repair', 'true'), '2 nodes'],
    ['-local in one datacenter', atTwo('nodetool repair -local'), '3 nodes'],
    [
      'schedules that meet once a week',
      onNodes('crontab', '30 2 * * * nodetool repair', '30 2 * * 0 nodetool repair', '0 9 * * * nodetool repair'),
      '2 nodes .* at 02:30',
    ],
    ['one script', `${atTwo('/opt/nightly.sh')}#- bin/nightly.sh\nset -e\nnodetool repair\n`, '3 nodes'],
    ['timers', timers('OnCalendar=Sat 03:15'), '3 nodes .* at 03:15'],
  ])('warns about %s', async (_, files, pattern) => {
    expect(await describeRepairs(cluster + files)).toMatch(new RegExp(`^repair/incremental-at-same-time: ${pattern}`))
  })

  test.each([
    ['other times', onNodes('crontab', ...[1, 3, 5].map(hour => `0 ${hour} * * * nodetool repair`))],
    ['other days', onNodes('crontab', ...[1, 3, 5].map(day => `0 2 * * ${day} nodetool repair`))],
    ['full repairs', atTwo('nodetool repair --full')],
    ['primary ranges', atTwo('nodetool repair -pr')],
    ['a sleep', atTwo('sleep $((RANDOM / 4)) && nodetool repair')],
    ['a lock', atTwo('flock /mnt/shared/lock nodetool repair')],
    ['an unknown command first', atTwo('/opt/take-turn && nodetool repair')],
    ['a sleep in the script', `${atTwo('/opt/nightly.sh')}#- bin/nightly.sh\nsleep "$DELAY"\nnodetool repair\n`],
    ['a random delay of cron', onNodes('crontab', 'RANDOM_DELAY=240\n0 2 * * * nodetool repair')],
    ['a random delay of systemd', timers('OnCalendar=daily\nRandomizedDelaySec=6h')],
    ['other tables', atTwo('nodetool repair shop carts', 'nodetool repair shop users', 'true')],
    ['other keyspaces', atTwo('nodetool repair shop', 'nodetool repair billing', 'nodetool repair events')],
    ['one crontab for unknown hosts', '#- dc1/crontab\n0 2 * * * nodetool repair\n'],
    ['Cassandra 3.11', `${atTwo('nodetool repair')}#- foretell.yaml\ncassandra: "3.11"\n`],
  ])('accepts %s', async (_, files) => {
    expect(await describeRepairs(cluster + files)).not.toMatch(/same-time|overlap/)
  })

  test.each([
    ['nodetool repair -full', "'dc1': 3, 'dc2': 3", /^repair\/windows-overlap: Datacenters dc1 and dc2 .* 02:00$/],
    ['nodetool repair', "'dc1': 3, 'dc2': 3", /^repair\/incremental-at-same-time[^\n]*$/],
    ['nodetool repair', "'dc1': 3", /^$/],
    ['nodetool repair -local', "'dc1': 3, 'dc2': 3", /^repair\/ranges-left-out[^\n]*$/],
  ])('judges %s in two datacenters, with %s', async (command, factors, pattern) => {
    const crontabs = ['dc1/db1', 'dc2/db4'].map(node => `#- ${node}/crontab\n0 2 * * * ${command}\n`).join('')
    expect(await describeRepairs(createCluster('2x3', factors) + crontabs)).toMatch(pattern)
  })

  test('accepts two nodes with one token each that may share no replica', async () => {
    const tokens = '#- dc1/*/cassandra.yaml (patch)\nnum_tokens: 1\n'
    const files = createCluster('1x8') + tokens + atTwo('nodetool repair', 'nodetool repair', 'true')
    expect(await describeRepairs(files)).not.toContain('same-time')
  })
})

describe('a script that cron calls', () => {
  const call = (script: string, name = 'upkeep.sh') =>
    `${cluster}#- ops/cron.d/jobs\n0 2 1 * * root /usr/local/bin/${name} > /dev/null\n#- ops/bin/upkeep.sh\n${script}\n`
  const unread = 'not analyzed: ops/cron.d/jobs (settings)'

  test.each([
    ['set -eu\n# If it fails, cron sends mail.\nnodetool repair -full || exit 1', /every 31 days/],
    ['nodetool repair -pr -dc dc1', /^repair\/command-rejected/],
    ['# nodetool repair is left to Reaper\nnodetool cleanup', /^$/],
  ])('reads %j', async (script, pattern) => {
    expect(await describeRepairs(call(script))).toMatch(pattern)
  })

  test.each([
    'for keyspace in shop; do nodetool repair shop; done',
    'if [ "$(date +%m)" = 01 ]; then\n  nodetool repair\nfi',
    '[ -f /etc/leader ] || exit 0\nnodetool repair',
    'run() {\n  nodetool repair\n}',
    'nodetool repair "$1"',
  ])('lists %j as not analyzed', async script => {
    expect(await describeRepairs(call(script))).toBe(unread)
  })

  test('lists a script that is missing or ambiguous, unless the interval is stated', async () => {
    expect(await describeRepairs(call('true', 'repair-node.sh'))).toBe(unread)
    expect(await describeRepairs(`${call('nodetool repair')}#- old/upkeep.sh\nnodetool repair -pr\n`)).toBe(unread)
    expect(await describeRepairs(`${call('true', 'repair-node.sh')}#- foretell.yaml\nrepair: { interval: 7d }\n`)).toBe(
      '',
    )
    expect(await describeRepairs(call('nodetool repair', 'backup.sh'))).toBe('')
  })

  test('changes no outage verdict', async () => {
    const { status } = await runOnFixture(
      'simulate --lose db1 --fail-on-outage --all-up',
      call('true', 'repair-node.sh'),
    )
    expect(status).toBe(0)
  })

  test.each([
    call('nodetool -u admin -pw s3cr3tpass repair -pr -dc dc1'),
    call('nodetool repair "$2"', 'upkeep.sh s3cr3tpass'),
    cluster + createTimer('OnCalendar=weekly', '/usr/bin/env JMX=s3cr3tpass nodetool repair -pr -dc dc1'),
    call('JMX=s3cr3tpass $NODETOOL -pw s3cr3tpass repair -pr -dc dc1'),
  ])('prints no password of case %#', async files => {
    const { output } = await runOnFixture('check --verbose', files)
    expect(output).toMatch(/command-rejected|may run repairs/)
    expect(output).not.toContain('s3cr3t')
  })
})

describe('a systemd timer', () => {
  test.each([
    ['OnCalendar=monthly', /every 31 days/],
    ['OnCalendar=*-*-15 02:00:00', /every 31 days/],
    ['OnCalendar=weekly', /^$/],
    ['OnCalendar=Monday..Friday *-*-* 02:00', /^$/],
    ['OnCalendar=*-*-01 02:00\nOnCalendar=Sun 02:00', /^$/],
    ['OnCalendar=Sat *-*-01 02:00', /^not analyzed: ops\/upkeep.timer/],
    ['OnCalendar=quarterly', /^not analyzed/],
    ['OnCalendar=monthly\nOnUnitActiveSec=1d', /^not analyzed/],
  ])('reads %j', async (settings, pattern) => {
    expect(await describeRepairs(cluster + createTimer(settings))).toMatch(pattern)
  })

  test('follows Unit and a script, and ignores other timers', async () => {
    const other = '#- ops/night.timer\n[Timer]\nOnCalendar=monthly\nUnit=upkeep.service\n'
    const service = '#- ops/upkeep.service\n[Service]\nExecStart=-/bin/sh /opt/run.sh\n#- bin/run.sh\nnodetool repair\n'
    expect(await describeRepairs(cluster + other + service)).toMatch(/every 31 days/)
    expect(await describeRepairs(cluster + createTimer('OnBootSec=1h', '/opt/backup.sh'))).toBe('')
    expect(await describeRepairs(`${cluster}#- ops/repair.timer\n[Timer]\nOnCalendar=daily\n`)).toMatch(/^not analyzed/)
  })
})
