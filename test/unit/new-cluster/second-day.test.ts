/** What happens to a generated cluster after it is written: reloads, reboots, new hosts and other addresses. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { networkKinds } from '../../../server/src/core/new-cluster/design.ts'
import { redactLine } from '../../../server/src/core/source/redact-secrets.ts'
import { createClusterWriter } from '../../../server/src/entry/cluster-writer.ts'
import { requirePosixTools } from '../../support/platform.ts'
import { runCommand } from '../cli/run-command.ts'
import { createTempFolder } from '../entry/temp-folder.ts'
import { generateFiles } from './generate.ts'

beforeEach(requirePosixTools)

const mesh = generateFiles()
const keepsKey = `wg syncconf wg0 <(wg-quick strip wg0; printf '[Interface]\\nPrivateKey = %s\\n' "$(cat /etc/wireguard/wg0.key)")`

async function run(command: string, files = mesh): Promise<string> {
  const { output, errorOutput } = await runCommand(command.split(' '), files)
  expect(errorOutput).toBe('')
  return output
}

describe('the drop-ins', () => {
  const hasUnits = existsSync('/lib/systemd/system/wg-quick@.service') && !spawnSync('systemd-analyze', ['-h']).error

  test.skipIf(!hasUnits)('pass `systemd-analyze verify`, keep the key, and order Cassandra after the tunnel', () => {
    const { path } = createTempFolder({
      ...Object.fromEntries([...mesh].filter(([name]) => name.startsWith('systemd/'))),
      // The package of Cassandra has an init script, from which systemd generates such a unit.
      'systemd/cassandra.service': '[Service]\nType=forking\nExecStart=/bin/true\n',
    })
    const verify = (level: string) =>
      spawnSync('systemd-analyze', ['verify', '--man=no', 'wg-quick@wg0.service', 'cassandra.service'], {
        env: { ...process.env, SYSTEMD_UNIT_PATH: `${join(path, 'systemd')}:`, SYSTEMD_LOG_LEVEL: level },
        encoding: 'utf8',
      })
    expect(verify('warning')).toMatchObject({ status: 0, stderr: expect.not.stringMatching(/wg-quick|cassandra/) })
    const { stdout } = verify('debug')
    expect(stdout).toMatch(/^\s*After: wg-quick@wg0\.service /m)
    // The dump quotes the words for a shell. `$$` becomes `$` only when the command runs.
    const reloads = [...stdout.matchAll(/Command Line: \/bin\/bash -c (.*)/g)].map(([, word]) =>
      execFileSync('bash', ['-c', `printf %s ${word}`], { encoding: 'utf8' }).replaceAll('$$', '$'),
    )
    expect(reloads).toEqual([keepsKey])
  })

  test.each([
    ['mesh', 2],
    ['gateways', 1],
    ['none', 0],
  ] as const)('of a design with %s are %i', (network, count) => {
    expect([...generateFiles({ network }).keys()].filter(path => path.startsWith('systemd/'))).toHaveLength(count)
  })
})

describe('advice to reload a tunnel', () => {
  const explain = async (files: Iterable<readonly [string, string]>) =>
    (await runCommand(['explain', "Line unrecognized: `Address=10.1.0.11/24'"], files)).output
  const withInterface = (line: string) => [['wg0.conf', `[Interface]\nAddress = 10.1.0.11/24\n${line}\n`] as const]

  test('keeps a key that a hook sets, on every surface', async () => {
    const moved = [...mesh].map(([path, text]) => [path, text.replaceAll('51820', '51821')] as const)
    const base = [...mesh].map(([path, text]) => [`base/${path}`, text] as const)
    const both = new Map([...base, ...moved.map(([path, text]) => [`now/${path}`, text] as const)])
    const surfaces = [
      mesh.get('README.md')!,
      await explain(mesh),
      await run('plan rotate-key --node db1'),
      await run('plan replace-node --node db3'),
      await run('diff now --base base --verbose', both),
    ]
    for (const text of surfaces) {
      expect(text).toContain(keepsKey)
      expect(text).not.toContain('strip wg0)')
    }
  })

  test('follows the files, and names the risk if there are none', async () => {
    expect(await explain(withInterface('PostUp = wg set %i private-key /root/k'))).toContain('"$(cat /root/k)"')
    expect(await explain(withInterface('PostUp = wg set %i private-key <(pass wg)'))).toMatch(
      /restart\s+the\s+interface/,
    )
    expect(await explain(withInterface('PrivateKey = foretellExampleKeyOfDb1///////////////////A='))).toContain(
      '`wg syncconf wg0 <(wg-quick strip wg0)`',
    )
    expect(await explain([])).toMatch(/removes\s+it\s+and\s+stops/)
  })
})

describe('the README', () => {
  test.each(networkKinds)('of a design with %s names every setting that has an address', network => {
    const files = generateFiles({ network })
    const lines = [...files].flatMap(([path, text]) => (path === 'README.md' ? [] : text.split('\n')))
    const keys = lines.filter(line => /\b10\.\d+\.0\./.test(line)).map(line => /\w+/.exec(line)![0])
    const section = files.get('README.md')!.split('## What to replace')[1]!.split('##')[0]
    expect(keys.length).toBeGreaterThan(0)
    for (const key of new Set(keys)) expect(section).toContain(`\`${key}\``)
  })

  test.each([
    ['4.1', false],
    ['5.0', true],
  ])('of Cassandra %s names what the files leave out, and only a file that is shipped', (cassandra, isShipped) => {
    const readme = generateFiles({ cassandra }).get('README.md')!
    expect(readme).toMatch(/MAX_HEAP_SIZE.*swapoff.*Start the nodes.*nodetool snapshot/s)
    expect(readme.includes('cassandra_latest.yaml')).toBe(isShipped)
  })

  test('creates the keyspace only after the roles have a repaired replica in each datacenter', () => {
    expect(mesh.get('README.md')).toMatch(/-f system-keyspaces\.cql.*repair -full system_auth.*-f schema\.cql/s)
    expect(mesh.get('system-keyspaces.cql')).not.toContain('CREATE')
  })
})

describe('private keys', () => {
  test('are reported only if Git tracks them or would add them', async () => {
    const { path, foretell } = createTempFolder({})
    await foretell('new', '.', '--datacenters', 'east:3')
    const listReported = async (...paths: string[]) =>
      (await foretell('check', ...paths, '--format', 'concise')).output.match(/^\S+(?=:1:1: warning security)/gm)
    expect(await listReported()).toBeNull()
    execFileSync('git', ['init', '-q'], { cwd: path })
    expect(await listReported('hosts/db2/wg0.key', 'hosts/db2/wg0.conf')).toBeNull()
    execFileSync('git', ['add', '--force', 'hosts/db2/wg0.key'], { cwd: path })
    expect(await listReported()).toEqual(['hosts/db2/wg0.key'])
    expect((await foretell('check', '--verbose')).output).not.toMatch(/[A-Za-z0-9+/]{20}=/)
  })

  test('are not left behind by a signal or by a run that was killed', () => {
    const leftover = '0a1b2c3d-0000-4000-8000-000000000000/hosts/db1/wg0.key'
    const { path } = createTempFolder({ [`.foretell-a-${leftover}`]: '', [`b/.foretell-${leftover}`]: '' })
    const listeners = process.listenerCount('SIGINT')
    const file = {
      path: 'wg0.key',
      get text() {
        expect(process.listenerCount('SIGINT')).toBe(listeners + 1)
        return ''
      },
    }
    for (const folder of ['a', 'b']) expect(createClusterWriter(path).writeFolder(folder, [file])).toBeUndefined()
    expect(readdirSync(path, { recursive: true }).sort()).toEqual([
      'a',
      join('a', 'wg0.key'),
      'b',
      join('b', 'wg0.key'),
    ])
    expect(process.listenerCount('SIGINT')).toBe(listeners)
  })

  test.each([
    ['PostUp = wg set %i private-key /etc/wireguard/%i.key', true],
    ['PrivateKeyFile=/etc/systemd/network/wg0.key', true],
    ['PrivateKey = /etc/foretellExampleKeyOfDb1//////////////A=', false],
    ['PrivateKey = /shortKey/OfDb1', false],
    ['keystore_password: /etc/secret', false],
  ])('%s is shown: %s', (line, isShown) => {
    expect(redactLine(line) === line).toBe(isShown)
  })
})

describe('plans', () => {
  test.each([
    ['add-node --dc east --new db7=10.1.0.14,r1,198.51.100.7', 'db4, db5 and db6', '10.1.0.14'],
    ['add-site --dc west --new app1=10.2.0.99,,198.51.100.7', 'db1, db2 and db3', '10.2.0.99'],
    ['add-datacenter --dc north --new db7=10.3.0.11,r1,198.51.100.7', 'db1, db2, db3, db4, db5 and db6', '10.3.0.11'],
  ])('%s adds routes on %s, and enables the tunnel at boot', async (options, hosts, address) => {
    const output = await run(`plan ${options}`)
    expect(output).toMatch(new RegExp(`On hosts ${hosts}:\\s+ip route replace ${address} dev wg0`))
    expect(output).toContain('systemctl enable --now wg-quick@wg0')
    expect(output).toContain('private-key /etc/wireguard/%i.key')
  })

  test('a client of the mesh gets a tunnel and a route to a new node', async () => {
    const peer = '\n[Peer]\nPublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=\nAllowedIPs = 10.9.0.1/32\n'
    const files = new Map([...mesh].map(([path, text]) => [path, path.endsWith('wg0.conf') ? text + peer : text]))
    const db1 = /# db1\n[^#]+/.exec(mesh.get('hosts/db2/wg0.conf')!)![0]
    files.set('hosts/app1/wg0.conf', `${mesh.get('hosts/db1/wg0.conf')!.replace('10.1.0.11', '10.9.0.1')}\n${db1}`)
    const output = await run('plan add-node --dc east --new db7=10.1.0.14,r1,198.51.100.7 --format json', files)
    const [{ files: edited, actions }] = JSON.parse(output).steps
    expect(edited).toContainEqual(expect.objectContaining({ file: 'hosts/app1/wg0.conf', change: 'edited' }))
    expect(actions).toContainEqual(expect.objectContaining({ on: 'hosts app1, db4, db5 and db6' }))
  })

  test.each([
    ['5.0', 'replace-node --node db3 --to 10.1.0.33', /spare two replicas fail for up to 5 minutes.*as DN.*Otherwise/],
    ['5.0', 'replace-node --node db3', /as it was.*"Bootstrap completed".*Otherwise, empty/],
    ['6.0', 'add-node --dc east --new db7=10.1.0.14,r1', /fail until you abort.*as DN.*abortbootstrap.*empty/],
  ])(
    'in %s, the Undo of %s gives the cost of a stop and a check, and Retry refers to it',
    async (cassandra, options, pattern) => {
      const output = await run(`plan ${options} --format json`, generateFiles({ cassandra }))
      const actions: { retry?: string; undo?: string }[] = JSON.parse(output).steps.flatMap(
        (step: { actions: object[] }) => step.actions,
      )
      expect(actions.find(({ retry }) => retry?.includes('streaming'))).toMatchObject({
        retry: expect.stringContaining('the new node exits, stop it as the undo of this step says'),
        undo: expect.stringMatching(pattern),
      })
    },
  )

  test('a lower MTU needs a repair if the fault outlasted the hints', async () => {
    expect(await run('plan change-mtu --to 1340')).toMatch(/for more than 3 hours.*nodetool repair/s)
    expect(await run('plan change-mtu --to 1440')).not.toContain('nodetool repair')
  })
})
