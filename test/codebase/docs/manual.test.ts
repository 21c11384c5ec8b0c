/** Tests that the examples in the manual work, and that its reference pages cover every command and key. */
import { describe, expect, test } from 'vitest'
import { cliCommands } from '../../../server/src/cli/arguments/command-names.ts'
import { commandTable } from '../../../server/src/cli/arguments/command-table.ts'
import { getForetellSchema } from '../../../server/src/core/help/foretell-schema.ts'
import { listSourceFiles, readSource } from '../../support/source-files.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const samplePath = 'samples/two-datacenters'
const sampleFiles = new Map(
  listSourceFiles(samplePath, /./).map(path => [path.slice(samplePath.length + 1), readSource(path)]),
)

function listCodeBlocks(page: string, language: string): string[] {
  const blocks = [...readSource(page).matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)]
  return blocks.filter(block => block[1] === language).map(block => block[2]!)
}

/** These findings are about the sample: any failover can read stale data, and a suppression has nothing to hide. */
const expectedRules = new Set(['consistency/stale-after-failover', 'suppressions/needless'])

describe.each(['docs/configuration.md', 'docs/nodes.md', 'client/README.md'])('foretell.yaml in %s', page => {
  const examples = listCodeBlocks(page, 'yaml').filter(block => block.startsWith('# foretell.yaml\n'))

  test('has examples', () => expect(examples).not.toEqual([]))

  test.each(examples.map((text, index) => [index + 1, text]))('example %i is valid', async (_, text) => {
    const baseline = ['.foretell-baseline.json', '{"version": 2, "findings": []}'] as const
    const files = [...sampleFiles, baseline, ['foretell.yaml', text] as const]
    const { output } = await runCommand(['check', '--format', 'json'], files)
    const findings = JSON.parse(output).findings as readonly { file: string; rule: string }[]
    const rules = findings.filter(({ file }) => file === 'foretell.yaml').map(({ rule }) => rule)
    expect(rules.filter(rule => !expectedRules.has(rule))).toEqual([])
  })
})

describe('the reference of the command line', () => {
  const page = readSource('docs/cli.md')

  test('names every command', () => {
    expect(cliCommands.filter(command => !page.includes(`\`${command}\``))).toEqual([])
  })

  test('names no option that Foretell lacks, except one of git', () => {
    const options = new Set(Object.values(commandTable).flatMap(({ options }) => Object.keys(options)))
    const text = ['cli', 'findings', 'errors', 'json'].map(name => readSource(`docs/${name}.md`)).join('')
    const named = [...text.matchAll(/[ `]--([a-z][a-z-]+)/g)].map(([, name]) => name!)
    expect(named.filter(name => name !== 'help' && !options.has(name))).toEqual(['unidiff-zero'])
  })

  test.each(['check', 'nodes', 'simulate --lose db1', 'resilience', 'plan rolling-restart --node db3'])(
    'lists the JSON fields of %s',
    async command => {
      const argv = command.split(' ')
      const sections = readSource('docs/json.md').split(/^## /m)
      const section = sections.find(text => text.startsWith(`${argv[0]} JSON`))!
      const documented = new Set(section.match(/\w+/g))
      const { coverage: _, ...report } = JSON.parse(
        (await runCommand([...argv, '--format', 'json'], sampleFiles)).output,
      )
      expect(listFieldNames(report, 3).filter(name => !documented.has(name))).toEqual([])
    },
  )
})

/** Lists the field names of a JSON value, down to a depth. Deeper objects are keyed by data, or only summarized. */
function listFieldNames(value: unknown, depth: number): string[] {
  if (typeof value !== 'object' || value === null || depth === 0) return []
  if (Array.isArray(value)) return [...new Set(value.flatMap(item => listFieldNames(item, depth)))]
  return Object.entries(value).flatMap(([name, field]) => [name, ...listFieldNames(field, depth - 1)])
}

/** Lists the property names at every depth of a JSON Schema. */
function listPropertyNames(schema: unknown): string[] {
  if (typeof schema !== 'object' || schema === null) return []
  const { properties = {} } = schema as { properties?: object }
  return [...Object.keys(properties), ...Object.values(schema).flatMap(listPropertyNames)]
}

test('docs/configuration.md describes every key of foretell.yaml', () => {
  const codeSpans = readSource('docs/configuration.md').match(/`[\w.]+`/g) ?? []
  const documented = new Set(codeSpans.flatMap(span => span.slice(1, -1).split('.')))
  const keys = listPropertyNames(getForetellSchema())
  expect(keys).toContain('meanWriteSize')
  expect(keys.filter(key => !documented.has(key))).toEqual([])
})
