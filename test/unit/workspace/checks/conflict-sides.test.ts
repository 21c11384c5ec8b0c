/** Tests that other files get the findings that hold for both sides of a merge conflict, and no others. */
import { expect, test } from 'vitest'
import { resolveConflicts } from '../../../../server/src/core/syntax/merge-conflict.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { generateFiles } from '../../new-cluster/generate.ts'

const plain = parseFixture(`
#- cluster: 2x3
#- dc2/db4/cassandra.yaml (patch)
auto_snapshot: false
#- schema.cql
CREATE TABLE fleet.boats (id int, PRIMARY KEY (hull));
#- foretell.yaml
cassandra: "5.0"
rules:
  disk/auto-snapshot-off: "off"
`).files
const mesh = [...generateFiles()].map(([path, text]) => ({ path, text }))

function open(files: typeof plain, conflictPath?: string, edit = (text: string) => text) {
  const workspace = createWorkspace()
  const addConflict = (text: string) => `<<<<<<< HEAD\n${text}\n=======\n${edit(text)}\n>>>>>>> feature\n`
  workspace.apply({
    set: files.map(({ path, text }) => ({ path, text: path === conflictPath ? addConflict(text) : text })),
  })
  return { workspace, rules: workspace.snapshot().findings.map(({ rule }) => rule) }
}

test.each([
  ['hosts/db2/wg0.conf', mesh],
  ['dc1/db2/cassandra.yaml', plain],
  ['dc1/db2/cassandra-rackdc.properties', plain],
  ['foretell.yaml', plain],
])('a conflict about all of %s blames no other file', (path, files) => {
  const known = [...open(files).rules, 'assertions/undecidable']
  expect(open(files, path).rules.filter(rule => !known.includes(rule))).toEqual(['syntax/merge-conflict'])
})

test('a conflict excuses no unrelated mistake', () => {
  expect(open(plain, 'foretell.yaml').rules).toContain('cql/invalid-primary-key')
})

test('what only one side shows waits until the conflict is resolved, also after a keystroke', () => {
  const { workspace, rules } = open(plain, 'foretell.yaml', text => text.replace('"off"', 'warning'))
  expect(rules).not.toContain('disk/auto-snapshot-off')
  const path = 'dc2/db4/cassandra.yaml'
  workspace.apply({ set: [{ path, text: `\n${plain.find(file => file.path === path)!.text}` }] })
  expect(workspace.checkEdits()).toBeUndefined()
})

test.each(['\n', '\r\n', '\r'])('a side has neither the base nor a marker, with the line break %j', lineBreak => {
  const lines = ['=======', 'a', '<<<<<<< HEAD', 'b', '||||||| base', 'c', '=======', 'd', '>>>>>>> feature', 'e']
  expect(resolveConflicts(lines.join(lineBreak), 'ours')).toBe('a\nb\ne')
  expect(resolveConflicts(lines.join(lineBreak), 'theirs')).toBe('a\nd\ne')
})
