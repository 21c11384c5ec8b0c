/** Saying that a cluster has never run hides no error, and leaves no step for a running cluster in a help. */

import { expect, test } from 'vitest'
import type { Finding } from '../../server/src/core/findings/finding.ts'
import { addRemedies } from '../../server/src/core/remedies/finding-remedies.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { getSpanKey } from '../../server/src/core/source/span.ts'
import { stateUndeployed } from '../../server/src/core/workspace/first-start/undeployed-scope.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../support/fixture.ts'
import { share } from '../support/test-size.ts'
import { wordFinding } from '../support/worded-finding.ts'

const listErrors = (findings: readonly Finding[]): readonly string[] =>
  findings
    .flatMap(({ severity, occurrences }) => (severity === 'error' ? occurrences : []))
    .map(({ rule, span }) => `${rule} ${getSpanKey(span)}`)

/** Only system_auth has data to repair in a new cluster, and an upgrade is no first start. */
const stepsPattern =
  /foretell plan (?!upgrade)|nodetool (?:rebuild|cleanup|decommission)|repair -full(?! system_auth)|Switch reads|data director(?:y is|ies are) empty|not deployed|(?:has|with) data/
/** These are about running the cluster later, or about a datacenter that foretell.yaml says is joining one. */
const isAboutOperation = (rule: string, example: string): boolean =>
  /^(?:hints|repair)\/|stale-after-failover/.test(rule) || example.includes('joining')

const examples = allRules
  .filter(({ scope }) => scope !== 'change')
  .flatMap(({ id, invalid, moreInvalid = [] }) => [invalid, ...moreInvalid].map(example => [id, example] as const))

test.each(share(examples))('the option keeps the errors of an example of %s', (_id, example) => {
  const { files, version } = parseFixture(example)
  const options = { today: '2026-06-01', ...(version && { versionOverride: version }) }
  const workspace = createWorkspace(options)
  workspace.apply({ set: files })
  const deployed = workspace.snapshot()

  const name = deployed.clusters.find(({ nodes }) => nodes.length > 0)?.name
  const scope = stateUndeployed(deployed, name)
  workspace.apply({ options: { ...options, ...(scope.ok && { undeployed: scope.value }) } })
  const { findings } = workspace.snapshot()
  expect(listErrors(findings)).toEqual(expect.arrayContaining([...listErrors(deployed.findings)]))

  const own = findings.filter(({ isUndeployed, rule }) => isUndeployed && !isAboutOperation(rule, example))
  const helps = own
    .map(addRemedies)
    .map(wordFinding)
    .map(({ rule, help }) => `${rule}: ${help}`)
  expect(helps.filter(help => stepsPattern.test(help))).toEqual([])
})
