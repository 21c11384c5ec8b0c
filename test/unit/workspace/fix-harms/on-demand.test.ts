/** Tests that a deployment is rendered again only for the helps and fixes that are read, and in steps if prepared. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { prepareHelp } from '../../../../server/src/core/workspace/fix-harms/state-harms.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { ansibleSite, toSourceFiles } from '../../../support/ansible-site.ts'
import { wordFinding } from '../../../support/worded-finding.ts'

const writeService = (name: string): string =>
  `  ${name}:\n    image: cassandra:5.0\n    environment:\n      CASSANDRA_SEEDS: one\n      CASSANDRA_CLUSTERNAME: shop\n`

/** Returns the finding as an editor shows it, and a function that says whether a model was built since its last call. */
function check(texts: Readonly<Record<string, string>>, path: string, skipsCauses: boolean) {
  let isBuilt = false
  const workspace = createWorkspace({
    skipsCauses,
    reviseDeployment: deployment => {
      isBuilt = true
      return deployment
    },
  })
  workspace.apply({ set: toSourceFiles(texts) })
  const snapshot = workspace.snapshot()

  const wasBuilt = (): boolean => {
    const result = isBuilt
    isBuilt = false
    return result
  }
  wasBuilt()
  return { findings: snapshot.getFileFindings(path), wasBuilt }
}

test('the harm of a fix in a Compose file is found when the help is first read', () => {
  const texts = { 'compose.yaml': `services:\n${writeService('one')}${writeService('two')}` }
  const findHelp = (isPrepared: boolean): string => {
    const { findings, wasBuilt } = check(texts, 'compose.yaml', true)
    const finding = findings.find(({ headline }) => headline.includes('CASSANDRA_CLUSTERNAME'))!
    expect(wasBuilt()).toBe(false)

    if (isPrepared) runToCompletion(prepareHelp(finding))
    expect(wasBuilt()).toBe(isPrepared)
    // A copy must not lose the condition either.
    const { help } = wordFinding({ ...finding })
    expect(wasBuilt()).toBe(!isPrepared)
    return help
  }

  expect(findHelp(false)).toMatch(/only if/)
  expect(findHelp(true)).toBe(findHelp(false))
})

test('prepared fixes are the same, and need no further model', () => {
  const path = 'roles/cassandra/defaults/main.yml'
  const texts = { ...ansibleSite, [path]: 'snitch: SimpleSnitch\nreads: 1\n' }
  const [plain, prepared] = [check(texts, path, false), check(texts, path, false)]
  const listOwnFixes = ({ findings }: typeof plain) =>
    findings.flatMap(finding => listFixes(finding, 'all').map(({ title, edits }) => ({ title, edits })))

  for (const { fixes } of prepared.findings) runToCompletion(fixes({ need: 'all' }))
  expect(prepared.wasBuilt()).toBe(true)
  expect(listOwnFixes(prepared)).toEqual(listOwnFixes(plain))
  expect(listOwnFixes(prepared)).not.toEqual([])
  expect(prepared.wasBuilt()).toBe(false)
})
