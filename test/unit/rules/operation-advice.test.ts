/** The steps that a help gives for a running cluster depend on the case. */
import { expect, test } from 'vitest'
import { createKeyspace, listHelps, topology } from './first-fix.ts'

const schema = `#- 001.cql\n${createKeyspace(`${topology}, 'dc1': 3`)}CREATE TABLE shop.orders (id int PRIMARY KEY);\n`
const resize = (from: number, to: number) =>
  `#- cluster: 1x${from}\n${schema}#- edit\n#- removed: dc1\n#- cluster: 1x${to}`
const setGrace = (seconds: number) =>
  `#- cluster: 1x3\n${schema}#- edit\n#- 002.cql\nALTER TABLE shop.orders WITH gc_grace_seconds = ${seconds};`
const expectOutage = (duration: string) => `#- cluster: 1x3\n${schema}#- foretell.yaml\nlongestOutage: ${duration}`

test.each([
  ['change/node-joining', 'one node', resize(3, 4), /^When the node has joined, run `nodetool cleanup`/],
  ['change/node-joining', 'two nodes', resize(3, 5), /^Start the nodes one at a time/],
  ['change/nodes-removed', 'a spare node', resize(4, 3), /^Run `nodetool decommission` on db4 before/],
  ['change/nodes-removed', 'two spare nodes', resize(5, 3), /^Run `nodetool decommission` on one node at a time/],
  ['change/nodes-removed', 'a needed node', resize(3, 2), /^Run `nodetool repair .*, and then `nodetool decommission/],
  ['change/gc-grace-lowered', 'a day', setGrace(86400), /^Right before this change, run `[^`]* shop orders`/],
  ['change/gc-grace-lowered', 'zero', setGrace(0), /^Use 0 only if clients never delete/],
  ['hints/outlived-by-outage', 'hours', expectOutage('6h'), /^Raise max_hint_window, or run .* on a node that/],
  ['hints/outlived-by-outage', 'weeks', expectOutage('14d'), /^Raise gc_grace_seconds above longestOutage/],
])('%s for %s', (rule, _, fixture, help) => {
  expect(listHelps(rule, fixture)).toEqual([expect.stringMatching(help)])
})
