/** In every sample, each kind of failure has one answer in the picker, the panel, the command and the assertions. */

import { expect, test } from 'vitest'
import { groupBy } from '../../../server/src/core/collections/group-by.ts'
import type { FailureTargetItem } from '../../../server/src/lsp/protocol/custom-requests.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { sampleNames } from '../../support/sample-names.ts'
import { share } from '../../support/test-size.ts'
import { openEditor } from './open-editor.ts'
import { expectAssertionsToAgree, expectCommandToAgree, expectRowToAgree } from './question-laws.ts'

const lessons = readFolder('samples/course').flatMap(({ path }) => (path.includes('/') ? path.split('/')[0]! : []))
const folders = [...sampleNames.filter(name => name !== 'course'), ...new Set(lessons.map(name => `course/${name}`))]

test.each(share(folders))('in %s, the row, the badge, the command and the assertions agree', async folder => {
  const files = Object.fromEntries(readFolder(`samples/${folder}`).map(({ path, text }) => [path, text]))
  const editor = await openEditor(files)
  const targets = await editor.getServer().request<readonly FailureTargetItem[]>('foretell/losableThings', {})
  expect(targets).not.toEqual([])

  for (const [target] of groupBy(targets, ({ cluster, kind }) => `${cluster} ${kind}`).values()) {
    const { cluster, kind, name } = target!
    const rows = await editor.type(`${cluster} ${kind} ${name}`)
    expect(rows).toEqual([expect.stringContaining(name)])
    await editor.pressEnter()

    expectRowToAgree(editor, rows[0]!)
    expect(await expectCommandToAgree(editor)).toContain('foretell simulate')
    if (!(await expectAssertionsToAgree(editor))) continue

    const changed = [...editor.getServer().disk].filter(([path, text]) => files[path] !== text)
    await editor.write(Object.fromEntries(changed.map(([path]) => [path, files[path]])))
  }
})
