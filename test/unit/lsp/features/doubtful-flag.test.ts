/** A line with which a node will probably not start is to be corrected, and not deployed. */

import { expect, test } from 'vitest'
import { listOrdersFiles } from '../../../support/orders-cluster.ts'
import { startPlanSession } from '../plans/plan-session.ts'

test('a misspelled flag has no lens, and its restart starts with the correction', async () => {
  const path = 'hosts/fra-db1/jvm-server.options'
  const { 'schema.cql': schema, ...hosts } = listOrdersFiles()
  const editor = await startPlanSession({
    ...hosts,
    'schema.cql': schema!.replaceAll(': 2', ': 3'),
    [path]: '-Xss256k\n',
  })
  await editor.type(path, '-Xss512k\n-XX:+AlwaysPretouch\n')

  const lenses = JSON.stringify((await editor.compare()).lenses)
  expect(lenses.match(/Takes effect at the next restart/g)).toHaveLength(1)
  expect(lenses).not.toContain('"line":1')

  const { steps } = (await editor.plan({ name: 'edit' })).page!
  expect(steps).toHaveLength(1)
  expect(steps[0]!.lines[0]).toMatchObject({
    label: 'Before',
    text: expect.stringMatching(/^Correct hosts.fra-db1.jvm-server.options:2 first\. .*AlwaysPretouch/),
  })
  await editor.end()
})
