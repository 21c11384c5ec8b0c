/** No plan drops, lowers or revives a datacenter because of old output. */
import { describe, expect, test } from 'vitest'
import { capture, formatMap, graz, kiel, run, writeFiles } from './history.ts'

const both = { kiel: 3, graz: 3 }

describe('a plan', () => {
  const raise = 'plan change-factor --keyspace books --dc kiel --to 4'
  const all = [...kiel, ...graz]

  test.each([
    ['drop a datacenter', writeFiles(all, both), capture(all), raise],
    ['drop a datacenter that has joined since', writeFiles(all, both), capture(kiel), raise],
    ['lower an RF elsewhere', writeFiles(all, both), capture(all, { kiel: 3, graz: 2 }), raise],
    ['lower the RF on its way up', writeFiles(kiel, { kiel: 5 }), capture(kiel), raise.replace('4', '6')],
    ['revive a datacenter', writeFiles(kiel), capture(all, both), raise],
    [
      'drop a datacenter from a keyspace without a script',
      writeFiles(all),
      capture(kiel),
      raise.replace('books', 'scratch'),
    ],
  ])('does not %s, even if the old file is named', async (_, files, output, command) => {
    for (const named of ['', ' status.txt']) {
      const result = await run(command + named, { ...files, 'status.txt': output })
      expect(result.status).toBe(2)
      expect(result.output).toContain('Save the output again')
      expect(result.output).not.toContain('ALTER KEYSPACE')
    }
  })

  test('goes on if the difference is its own change', async () => {
    const { status, output } = await run(raise, { ...writeFiles(kiel, { kiel: 4 }), 'status.txt': capture(kiel) })
    expect(status).toBe(0)
    expect(output).toContain(`ALTER KEYSPACE books WITH replication = ${formatMap({ kiel: 4 })}`)
  })

  test('keeps the replicas that only a named capture shows, also after a migration', async () => {
    const migration = {
      'raise_books.cql': `ALTER KEYSPACE books WITH replication = ${formatMap({ kiel: 3, graz: 2 })};\n`,
    }
    const files = { ...writeFiles(all, { kiel: 3, graz: 1 }), ...migration, 'now.txt': capture(all, both) }
    expect((await run(`${raise} now.txt`, files)).output).toMatch(/ALTER KEYSPACE books [^;]*'graz': 3/)
  })

  test.each([
    [raise, true],
    ['plan decommission --node kiel6', true],
    ['plan replace-node --node kiel6', true],
    ['plan rolling-restart', false],
  ])('%s ends with saving the output again: %s', async (command, expected) => {
    const { output } = await run(command, { ...writeFiles(kiel), 'status.txt': capture(kiel) })
    expect(output.includes('Save the output in status.txt again')).toBe(expected)
  })
})
