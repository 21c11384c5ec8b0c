/** Every `foretell` command in the help of a finding, in a remedy or in `explain` runs as printed. */

import { describe, expect, test } from 'vitest'
import { formatPlanCommand } from '../../server/src/core/format/plan-link.ts'
import { renderText } from '../../server/src/core/format/text.ts'
import { knownErrors } from '../../server/src/core/help/errors/tables/all-errors.ts'
import { renderRulePage } from '../../server/src/core/help/rule-page.ts'
import type { Cluster } from '../../server/src/core/model/cluster/cluster.ts'
import { allProcedures } from '../../server/src/core/plans/all-procedures.ts'
import { addRemedies } from '../../server/src/core/remedies/finding-remedies.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { analyzeFixture } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'
import { runOnFixture } from '../support/run-fixture.ts'
import { sampleNames } from '../support/sample-names.ts'
import { share } from '../support/test-size.ts'
import { wordFinding } from '../support/worded-finding.ts'
import { runCommand } from '../unit/cli/run-command.ts'
import { readSampleFiles } from '../unit/plans/plan-fixtures.ts'

type Files = ReadonlyMap<string, string>

const readSample = (name: string): Files => new Map(readSampleFiles(name).map(({ path, text }) => [path, text]))

const listCommands = (text: string): readonly string[] => [
  ...new Set(
    [...text.matchAll(/(?<=`foretell )[^`]+(?=`)|(?<=^ {2}foretell ).+/gm)].map(([command]) =>
      command.replace(/\s+/g, ' '),
    ),
  ),
]

function findCluster(files: Files): Cluster | undefined {
  const workspace = createWorkspace()
  workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
  return workspace.snapshot().clusters[0]
}

/** Replaces the words in capitals, as the user would. No example or sample has an address in 10.213.0.0/24. */
function toArguments(command: string, cluster: Cluster | undefined): readonly string[] {
  const datacenters = cluster?.datacenters.map(({ name }) => name) ?? []
  const values: Readonly<Record<string, string | undefined>> = {
    KEYSPACE: cluster?.keyspaces[0]?.name,
    DATACENTER: command.includes('add-datacenter') ? 'new' : datacenters[0],
    OTHER_DATACENTER: datacenters[1],
    NODE: cluster?.nodes.at(-1)?.name,
    RACK: cluster?.datacenters[0]?.racks[0]?.name,
    RF: '5',
    RULE: allRules[0]!.id,
    VERSION: '5.0',
    ADDRESS: '10.213.0.1',
    NAME: datacenters[0],
    MTU: '1380',
    PORT: '9142',
    DURATION: '1h',
  }
  return command
    .replace(/NAME(\d*)=ADDRESS\d*/g, (_, number) => `new${number}=10.213.0.${number || 1}`)
    .replace(/\b[A-Z][A-Z_]+\b/g, word => values[word] ?? word)
    .match(/'[^']*'|\S+/g)!
    .map(word => word.replaceAll("'", ''))
}

/** Lists the commands that end with a usage error. Status 1 reports findings or an outage. */
async function listRejected(commands: readonly string[], files: Files, options: readonly string[] = []) {
  const cluster = commands.some(command => /[A-Z]{2}/.test(command)) ? findCluster(files) : undefined
  const rejected: string[] = []
  for (const command of commands) {
    const args = toArguments(command, cluster)
    const { status, errorOutput } = await runCommand([...args, ...(args[0] === 'plan' ? options : [])], files)
    if (status > 1) rejected.push(`foretell ${command}: ${errorOutput}`)
  }
  return rejected
}

describe('on the samples', () => {
  const errors = ['Cannot achieve consistency level LOCAL_QUORUM', 'Cannot achieve consistency level QUORUM']
  const runs = [['check'], ['resilience'], ...errors.map(message => ['explain', message])]

  test.each(share(sampleNames))('%s', { timeout: 120_000 }, async sample => {
    const files = readSample(sample)
    let text = ''
    for (const args of runs) {
      const isCheck = args[0] === 'check'
      const { output } = await runCommand(isCheck ? ['check', '--format', 'json'] : args, files, { columns: 1000 })
      const findings: { help: string }[] = isCheck ? JSON.parse(output).findings : [{ help: output }]
      text += findings.map(({ help }) => help).join('\n')
    }
    // The help of a rule cannot name the cluster, so `plan` asks for it.
    const rejected = await listRejected(listCommands(text), files)
    expect(rejected.filter(message => !message.includes('Choose one with --cluster'))).toEqual([])
  })
})

describe('on the examples of the rules', () => {
  test.each(share(allRules).map(rule => [rule.id, rule] as const))('%s', { timeout: 120_000 }, async (id, rule) => {
    for (const example of [rule.invalid, ...(rule.moreInvalid ?? [])]) {
      const fixture = parseFixture(example)
      const helps = analyzeFixture(fixture)
        .findings.filter(finding => finding.rule === id)
        .map(addRemedies)
        .map(wordFinding)
        .flatMap(({ help, remedies = [] }) => [help, ...remedies.map(remedy => remedy.help)])
      // A named plan starts from the files before the edit, and the plan of the edit needs both revisions.
      const readable = (fixture.before ?? fixture.files).filter(({ readError }) => !readError)
      const files = new Map(readable.map(({ path, text }) => [path, text]))
      const options = fixture.version ? ['--cassandra', fixture.version.series] : []
      const commands = listCommands(helps.join('\n'))
      expect(
        await listRejected(
          commands.filter(command => command !== 'plan'),
          files,
          options,
        ),
      ).toEqual([])
      if (commands.includes('plan')) {
        const { status, output } = await runOnFixture(['plan --base base new', ...options].join(' '), example)
        expect(status, output).toBe(0)
      }
    }
  })
})

describe('in texts that know no cluster', () => {
  const files = readSample('two-datacenters')
  /** The sample may have nothing for a plan to do, but the command must not lack an option. */
  const isUsageError = (message: string): boolean => /needs --|Unknown|Invalid/.test(message)

  test('the pages of the rules and the causes of errors', { timeout: 120_000 }, async () => {
    const steps = knownErrors.flatMap(({ causes }) => causes.map(({ next }) => renderText(next)))
    const commands = listCommands(
      [...allRules.map(rule => renderRulePage(rule)), JSON.stringify(knownErrors), ...steps].join('\n'),
    )
    // Without options, the text names a command instead of giving one.
    const rejected = await listRejected(
      commands.filter(command => /^\w+ \S/.test(command)),
      files,
    )
    expect(rejected.filter(isUsageError)).toEqual([])
  })

  test('a plan without options has a placeholder for each that it needs', { timeout: 120_000 }, async () => {
    const linked = share(allProcedures).map(({ name }) => name)
    const commands = listCommands(
      linked.map(procedure => `\`${formatPlanCommand({ procedure, options: {} })}\``).join(),
    )
    expect((await listRejected(commands, files)).filter(isUsageError)).toEqual([])
  })
})
