/** Tests that other files get the findings that hold for both sides of a merge conflict, and no others. */
import { expect, test } from 'vitest'
import { resolveConflicts } from '../../server/src/core/syntax/merge-conflict.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../support/fixture.ts'

const { files } = parseFixture(`
#- cluster: 2x2
#- mesh: 4
#- dc2/db4/cassandra.yaml (patch)
auto_snapshot: false
#- schema.cql
CREATE TABLE fleet.boats (id int, PRIMARY KEY (hull));
#- foretell.yaml
cassandra: "5.0"
rules:
  disk/auto-snapshot-off: "off"
`)
const read = (path: string) => files.find(file => file.path === path)!.text

function open(path?: string, edit = (text: string) => text) {
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  const text = path && `<<<<<<< HEAD\n${read(path)}\n=======\n${edit(read(path))}\n>>>>>>> feature\n`
  if (text) workspace.apply({ set: [{ path, text }] })
  return { workspace, rules: workspace.snapshot().findings.map(({ rule }) => rule) }
}

const known = open().rules

test.each(['dc1/db2/wg0.conf', 'dc1/db2/cassandra.yaml', 'dc1/db2/cassandra-rackdc.properties', 'foretell.yaml'])(
  'a conflict about all of %s adds one finding, and excuses no unrelated mistake',
  path => {
    const { rules } = open(path)
    expect(rules.filter(rule => !known.includes(rule))).toEqual(['syntax/merge-conflict'])
    expect(rules).toContain('cql/invalid-primary-key')
  },
)

test('what only one side shows waits until the conflict is resolved, also after a keystroke', () => {
  const { workspace, rules } = open('foretell.yaml', text => text.replace('"off"', 'warning'))
  expect(rules).not.toContain('disk/auto-snapshot-off')
  const path = 'dc2/db4/cassandra.yaml'
  workspace.apply({ set: [{ path, text: `\n${read(path)}` }] })
  expect(workspace.checkEdits()).toBeUndefined()
})

test.each(['\n', '\r\n', '\r'])('a side has neither the base nor a marker, with the line break %j', lineBreak => {
  const lines = ['=======', 'a', '<<<<<<< HEAD', 'b', '||||||| base', 'c', '=======', 'd', '>>>>>>> feature', 'e']
  expect(resolveConflicts(lines.join(lineBreak), 'ours')).toBe('a\nb\ne')
  expect(resolveConflicts(lines.join(lineBreak), 'theirs')).toBe('a\nd\ne')
})
