/** An excerpt of code shows the contact points, and no other string. */

import { expect, test } from 'vitest'
import { redactQuotedLine } from '../../../../server/src/core/workspace/quoting/quoted-lines.ts'

test.each([
  ['Cluster(["db1", "db2"]).connect("shop")', 'Cluster(["db1", "db2"]).connect("••••")'],
  ['log("pw"); Cluster(["db1"]); log("pw")', 'log("••"); Cluster(["db1"]); log("••")'],
  ['Cluster(["me:pw@db1", "db2"])', 'Cluster(["•••••••••", "db2"])'],
  ['Cluster(["db1/pw"])', 'Cluster(["••••••"])'],
])('%s', (line, shown) => {
  const file = { path: 'app.py', text: `from cassandra.cluster import Cluster\n${line}\n` }
  expect(redactQuotedLine(file, 1)).toBe(shown)
})
