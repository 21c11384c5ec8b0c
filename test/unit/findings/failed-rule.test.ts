/**
 * Tests error isolation: a rule, parser or fix that throws loses only its own results, and the CLI and the editor
 * report the error.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as esbuild from 'esbuild'
import { expect, test } from 'vitest'
import { repositoryRoot } from '../../support/source-files.ts'

const crash = (type: string) => `() => { throw new ${type}('hunter2 of a file') }`
const failingRules = `
  const failing = scope =>
    ({ ...allRules[0], id: 'broken/' + scope, scope, versions: 'all', checkFile: undefined, check: ${crash('TypeError')} })
  allRules.unshift(...['file', 'node', 'datacenter', 'cluster', 'keyspace', 'mesh', 'foretell'].map(failing), {
    ...failing('file'),
    id: 'broken/fix',
    *check({ parsed: { kind, file } }) {
      const [span, fixes] = [{ file, start: 0, end: 1 }, ${crash('TypeError')}]
      if (kind === 'cassandra-yaml') yield { span, headline: 'This one cannot be fixed', help: 'Edit it', fixes }
    },
  })`

/** The code that is appended to a module of the core to break it. */
const faults = {
  'rules/all-rules.ts': failingRules,
  'syntax/cql/parser.ts': `parseCql = ${crash('RangeError')}`,
  'deployments/ansible/ansible-deployments.ts': `readAnsibleDeployments = ${crash('RangeError')}`,
}

// A bundle takes a second to build. With `vi.mock`, the runner would transform every source file instead.
const outfile = join(repositoryRoot, '.cache/compiled/with-faults.mjs')
await esbuild.build({
  stdin: {
    contents: "export * from '../cli/run-command.ts'; export * from '../lsp/lsp-session.ts'",
    resolveDir: import.meta.dirname,
  },
  outfile,
  bundle: true,
  format: 'esm',
  platform: 'node',
  packages: 'external',
  logLevel: 'error',
  plugins: Object.entries(faults).map(([module, fault]) => ({
    name: module,
    setup: ({ onLoad }) =>
      onLoad({ filter: new RegExp(`core.${module.replaceAll('/', '.')}$`) }, ({ path }) => ({
        contents: `${readFileSync(path, 'utf8')}\n;${fault}`,
        loader: 'ts',
      })),
  })),
})
const { runCommand, startLspSession }: typeof import('../cli/run-command.ts') & typeof import('../lsp/lsp-session.ts') =
  await import(pathToFileURL(outfile).href)

const yaml = 'cluster_name: prod\nnum_tokens: 16\nnothing_known: 1\n'
const wireguard = '[Interface]\nAddress = 10.0.0.1/24\n'
const files = {
  'db1/cassandra.yaml': yaml,
  'db2/cassandra.yaml': yaml,
  'db1/wg0.conf': wireguard,
  'foretell.yaml': 'cassandra: "5.0"\n',
  'schema.cql': "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};\n",
}

test('check reports each failed rule once, shows the other findings and exits with 2', async () => {
  const argv = ['check', '--format', 'concise', '--fail-on', 'never', '.']
  const { output, errorOutput, status } = await runCommand(argv, Object.entries(files))
  expect(output.match(/The rule broken\/\w+/g)?.sort()).toEqual(
    [...new Set(output.match(/The rule broken\/\w+/g))].sort(),
  )
  for (const scope of ['file', 'node', 'cluster', 'foretell'])
    expect(output).toContain(`internal/rule-failed The rule broken/${scope} failed here (TypeError)`)
  expect(output).toContain('nothing_known')
  expect(output + errorOutput).not.toContain('hunter2')
  expect(status).toBe(2)
})

test('--select does not hide a failed rule', async () => {
  const argv = ['check', '--select', 'settings', '--fail-on', 'never', '.']
  const { errorOutput, status } = await runCommand(argv, Object.entries(files))
  expect(errorOutput).toMatch(/internal\/rule-failed: .*rule broken\/file/)
  expect(status).toBe(2)
})

test('the editor receives all other findings', async () => {
  const editor = await startLspSession(files)
  const codes = [...editor.published.values()].flat().map(({ code }) => code)
  expect(codes).toContain('internal/rule-failed')
  expect(codes.filter(code => code !== 'internal/rule-failed').length).toBeGreaterThan(2)
  expect(editor.errors.join()).toContain('the rule broken/file')
  await editor.end()
})

test('a parser that throws is reported for its file', async () => {
  const argv = ['check', '--format', 'concise', '--fail-on', 'never', '.']
  const { output, errorOutput, status } = await runCommand(argv, Object.entries(files))
  expect(output).toContain(
    'schema.cql:1:1: info internal/rule-failed The reader of schema.cql failed here (RangeError)',
  )
  expect(output).toContain('The reader of inventories failed here (RangeError)')
  expect(output + errorOutput).not.toContain('hunter2')
  expect(status).toBe(2)
})

test('a fix that throws is reported once, and its finding and other code actions remain', async () => {
  const argv = ['check', '--fail-on', 'never', '.']
  const { output, errorOutput } = await runCommand(argv, Object.entries(files))
  expect(output).toContain('This one cannot be fixed')
  expect(errorOutput.match(/The fixes of these rules crashed: broken\/fix/g)).toHaveLength(1)
  expect(output + errorOutput).not.toContain('hunter2')
  const editor = await startLspSession(files)
  const textDocument = { uri: editor.uri('db1/cassandra.yaml') }
  const range = { start: { line: 0, character: 0 }, end: { line: 9, character: 0 } }
  const actions = await editor.request<unknown[]>('textDocument/codeAction', {
    textDocument,
    range,
    context: { diagnostics: [] },
  })
  expect(actions.length).toBeGreaterThan(0)
  expect(editor.errors.join()).toContain('the fixes of broken/fix')
  await editor.end()
})

test.each(['nodes', 'resilience'])('%s reports that a deployment reader failed', async command => {
  const { errorOutput, status } = await runCommand([command], Object.entries(files))
  expect(errorOutput).toContain('The reader of inventories failed')
  expect(status).toBe(2)
})
