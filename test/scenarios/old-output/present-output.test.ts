/** Output that is named or just saved shows the cluster now. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { capture, createHosts, edit, kiel, listProblems, open, run, writeFiles } from './history.ts'

const gate = ['simulate', '--lose', 'kiel1', '--fail-on-outage']
const grown = createHosts('kiel', 1, 7)

function commit(files: Record<string, string>) {
  const folder = createTempFolder(files)
  folder.git('init', '--quiet')
  folder.git('add', '--all')
  folder.git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message=Start')
  return { ...folder, save: (text: string) => writeFileSync(join(folder.path, 'status.txt'), text) }
}

describe('a job that saves output into its checkout', () => {
  test.each([
    ['a new file', {}],
    ['a modified file', { 'status.txt': capture(kiel) }],
  ])('fails check for a running node that the tunnels lack, with %s', async (_, saved) => {
    const checkout = commit({ ...writeFiles(kiel), ...saved })
    checkout.save(capture(grown))
    expect((await checkout.foretell('check')).status).toBe(1)

    checkout.git('add', '--all')
    expect((await checkout.foretell('check')).status).toBe(1)
  })

  test('passes the gate beside an edit that is not deployed yet', async () => {
    const checkout = commit({ ...writeFiles(kiel, { kiel: 5 }), 'status.txt': capture(kiel) })
    expect((await checkout.foretell(...gate, 'status.txt')).status).toBe(1)

    checkout.save(capture(kiel).replaceAll('1.5 GiB', '1.6 GiB'))
    expect((await checkout.foretell(...gate, 'status.txt')).status).toBe(0)
  })

  test('does not take other line ends for a new capture', async () => {
    const checkout = commit({ ...writeFiles(kiel, { kiel: 5 }), 'status.txt': capture(kiel) })
    checkout.save(capture(kiel).replaceAll('\n', '\r\n'))
    expect((await checkout.foretell(...gate, 'status.txt')).status).toBe(1)
  })

  test('gives the committed replication its own time', async () => {
    const [status, description] = capture(kiel).split(/(?=Cluster Information)/) as [string, string]
    const checkout = commit({ ...writeFiles(kiel, { kiel: 5 }), 'cluster.txt': description })
    checkout.save(status)
    expect((await checkout.foretell(...gate, 'status.txt')).output).toContain('cluster.txt does not match your files')
  })
})

describe('a named capture', () => {
  const stale = { ...writeFiles(kiel), 'status.txt': capture(edit(kiel, 'kiel2', { state: 'DN' }).slice(0, 5)) }
  const outside = { 'capture.txt': capture(kiel) }

  test.each(['check .', 'check', 'nodes', 'resilience', 'plan rolling-restart', gate.join(' ')])(
    'replaces found output in %s',
    async command => {
      const capturePath = join(createTempFolder(outside).path, 'capture.txt')
      const { status, output } = await commit(stale).foretell(...command.split(' '), capturePath)
      expect(status).toBe(0)
      expect(output).not.toMatch(/does not match|already down|nodes-down/)
    },
  )

  test('in the folder above does not bring the cluster a second time', async () => {
    const { output } = await run('check . ../capture.txt', { ...stale, '../capture.txt': capture(kiel) })
    expect(output).toContain('Checked 6 nodes')
  })

  test('brings its own folder if the files of its cluster are there', async () => {
    const { output } = await run('nodes ../base/capture.txt', { 'README.md': '' }, { ...writeFiles(kiel), ...outside })
    expect(output).toContain('kiel6')
  })

  test('reports a difference as drift in the library, and offers saving again', () => {
    const files = { ...stale, 'capture.txt': capture(kiel.slice(0, 5)) }
    expect(listProblems(files, ['capture.txt'])).toEqual(['warning live/drift-node-not-in-ring'])
    const finding = open(files, ['capture.txt']).check.findings.find(
      ({ rule }) => rule === 'live/drift-node-not-in-ring',
    )
    expect(finding!.message).toMatch(/kiel6 is not a member.*save the output again/)
    expect(() => open(files, ['capture.text'])).toThrow(RangeError)
  })
})

test('a member without files is reported once', () => {
  const files = { ...writeFiles(kiel, undefined, false), 'now.txt': capture(grown) }
  const findings = open(files, ['now.txt']).check.findings.filter(
    ({ rule }) => rule === 'live/drift-node-without-files',
  )
  expect(findings.map(({ places }) => places)).toEqual([undefined])
})

test('a review does not blame the edit for a node that is down in the output of both revisions', async () => {
  const saved = { 'status.txt': capture(edit(kiel, 'kiel6', { state: 'DN' })) }
  const [now, base] = [kiel.slice(0, 5), kiel].map(hosts => ({ ...writeFiles(hosts), ...saved }))
  const { findings } = JSON.parse((await run('diff --base ../base --format json', now!, base)).output)
  expect([...findings.new, ...findings.fixed].map(({ rule }) => rule)).not.toContain('live/nodes-down')
})

test('a node that moves into a new mesh is not taken for another machine', async () => {
  const moved = writeFiles(edit(kiel, 'kiel6', { address: '10.7.1.16' }))
  const { output } = await run('diff --base ../base', moved, writeFiles(kiel, undefined, false))
  expect(output).toContain('kiel6')
  expect(output).not.toContain('replace_address')
})
