/** The extension does not install the command line, so its messages name its own commands and views. */

import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { renderChangeMarkdown } from '../../server/src/core/change-review/change-markdown.ts'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { renderFindingHovers, renderWholeFinding } from '../../server/src/core/editor/finding-hover.ts'
import type { Finding } from '../../server/src/core/findings/finding.ts'
import { formatMessage, listFixes } from '../../server/src/core/findings/finding.ts'
import { nameCommand } from '../../server/src/core/format/commands.ts'
import { adaptToSketch, namePlan, renderOn, renderText, text } from '../../server/src/core/format/text.ts'
import { knownErrors } from '../../server/src/core/help/errors/tables/all-errors.ts'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import { generatePlan } from '../../server/src/core/plans/generate-plan.ts'
import { buildPlanPage } from '../../server/src/core/plans/output/plan-page.ts'
import { describePlanError } from '../../server/src/core/plans/plan-error.ts'
import { explainText } from '../../server/src/core/reports/diagnosis/diagnosis-document.ts'
import { askWhatIf } from '../../server/src/core/reports/what-if/ask-what-if.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { buildClusterTree } from '../../server/src/lsp/commands/cluster-tree-handler.ts'
import { handleSimulate } from '../../server/src/lsp/commands/simulate-handler.ts'
import { load } from '../support/ask-panel.ts'
import { buildSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'
import { sampleNames } from '../support/sample-names.ts'
import { share } from '../support/test-size.ts'
import { readSampleFiles } from '../unit/plans/plan-fixtures.ts'

/** The extension has nothing in place of these. */
const onlyInTerminal = ['check --update-baseline', 'schema', 'tokens', '--fail-on-outage']

const listCommands = (shown: unknown): readonly string[] =>
  (JSON.stringify(shown).match(/`foretell [a-z][^`]*/g) ?? []).filter(
    command => !onlyInTerminal.some(words => command.includes(words)),
  )

/** All that the editor shows of a finding. */
function showFinding(snapshot: Snapshot, finding: Finding): unknown {
  return [
    finding.headline,
    finding.related.map(({ message }) => message),
    listFixes(finding).map(({ title }) => title),
    formatMessage(finding, 'editor'),
    renderFindingHovers(snapshot, [finding], undefined, title => `[${title}]`),
    renderWholeFinding(snapshot, finding),
  ]
}

test('the advice of the rules and for errors names only what the extension has', () => {
  const steps = knownErrors.flatMap(({ causes }) => causes.flatMap(({ text, next }) => [text, next]))
  const shown = [...allRules.map(({ remedy }) => remedy), ...steps].map(wording => renderOn('editor', wording))
  expect(listCommands(shown)).toEqual([])

  const { commands, views } = JSON.parse(readFileSync('package.json', 'utf8')).contributes
  const titles = JSON.stringify([commands, views, 'Problems'])
  const named = [...shown.join().matchAll(/he command "([^"]+…)"|he (Problems|Clusters|Cassandra \w+) view/g)]
  expect(named.length).toBeGreaterThan(10)
  expect(named.map(([, command, view]) => command ?? view!).filter(name => !titles.includes(`"${name}`))).toEqual([])
})

test.each(share(allRules).map(rule => [rule.id, rule] as const))('the examples of %s', (id, rule) => {
  for (const fixture of [rule.invalid, ...(rule.moreInvalid ?? [])].map(parseFixture)) {
    const snapshot = buildSnapshot(fixture)
    const before = fixture.before && buildSnapshot({ ...fixture, files: fixture.before })
    const report = before && buildChangeReport(before, snapshot, fixture.today)
    const own = (report?.added ?? snapshot.findings).filter(finding => finding.rule === id)
    const page = report && renderChangeMarkdown(report, String, 'editor')
    expect(listCommands([page, own.map(finding => showFinding(snapshot, finding))])).toEqual([])
  }
})

describe.each(share(sampleNames))('the sample %s', sample => {
  test('in hovers, the sidebar, the panel and its pages', { timeout: 120_000 }, () => {
    const snapshot = load(readSampleFiles(sample))
    const [cluster] = snapshot.clusters
    const name = cluster?.name ?? ''
    const failures = [[], [`node:${cluster?.nodes.at(-1)?.name}`], [`dc:${cluster?.datacenters[0]?.name}`]]
    const keyspace = snapshot.keyspaces[0]?.name ?? ''

    const shown = [
      snapshot.findings.map(finding => showFinding(snapshot, finding)),
      runToCompletion(buildClusterTree(snapshot, String, [])),
      failures.map(lose => {
        const { answer, markdown, problem } = runToCompletion(askWhatIf(snapshot, { cluster: name, lose }))
        return [answer, markdown, problem]
      }),
      runToCompletion(handleSimulate(snapshot, { lose: [], keyspace })).markdown,
      explainText('Cannot achieve consistency level QUORUM', snapshot, { isEditor: true }),
    ]
    expect(listCommands(shown)).toEqual([])
  })
})

test.each(['decommission', 'remove-node'])('the %s plan names other plans, and not their commands', name => {
  const snapshot = load(readSampleFiles('two-datacenters'))
  const cluster = snapshot.clusters[0]!
  const procedure = allProcedures.find(other => other.name === name)!
  const plan = generatePlan(procedure, { node: cluster.nodes[0]!.name, hosts: [] }, { snapshot, cluster }, 'editor')
  const shown = JSON.stringify(plan.ok ? buildPlanPage(plan.value) : describePlanError(plan.error, 'answers'))
  expect(shown).toMatch(/the re\w+-node plan instead/)
  expect(listCommands(shown)).toEqual([])
})

test('the upgrade plan quotes a finding in the words of the editor', () => {
  const snapshot = buildSnapshot(
    parseFixture(
      '#- cluster: 1x3\n#- foretell.yaml\ncassandra: "4.1"\n#- dc1/db1/cassandra.yaml (patch)\nreplace_address: 10.0.0.9\n',
    ),
  )
  const upgrade = allProcedures.find(({ name }) => name === 'upgrade')!
  const plan = generatePlan(upgrade, { to: '5.0', hosts: [] }, { snapshot, cluster: snapshot.clusters[0]! }, 'editor')
  const shown = JSON.stringify(plan.ok ? plan.value.steps[0]!.preconditions : plan.error)
  expect(shown).toContain('replace a dead node with the replace-node plan')
})

test('the pages of the rules name no command', () => {
  expect(listCommands(allRules.map(({ description, rationale }) => [description, rationale]))).toEqual([])
})

test('a text about a sketch keeps the words of each surface, and gives no command for a plan', () => {
  const help = adaptToSketch(text`Run ${nameCommand('init')}, and follow ${namePlan('add-node')}`)
  expect(renderText(help)).toBe('Run `foretell init`, and follow the add-node plan')
  expect(renderOn('editor', help)).toBe('Run the command "Create foretell.yaml", and follow the add-node plan')
})

test('without a cluster, a simulation offers the command that designs one', () => {
  const { problem } = runToCompletion(handleSimulate(load([]), { lose: ['db1'] }))
  expect(problem).toContain('To design one, run the command "New Cluster…".')
})
