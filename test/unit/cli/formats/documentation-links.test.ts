/** Tests the links to the documentation, with and without a `repository` in package.json. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { getRepositoryUrl, getRuleDocsPath } from '../../../../server/src/core/help/documentation-url.ts'
import { allRules } from '../../../../server/src/core/rules/all-rules.ts'
import { internalErrorRuleId } from '../../../../server/src/core/workspace/checks/internal-error-findings.ts'
import { runCommand } from '../run-command.ts'

const setRepository = (repository: string) => vi.stubGlobal('PACKAGE_REPOSITORY', repository)
afterEach(() => vi.unstubAllGlobals())

const files = new Map([['foretell.yaml', 'longestOutage: soon\n']])
const ruleId = 'syntax/foretell-unreadable'
const pagePath = 'docs/rules/syntax.md#syntaxforetell-unreadable'

async function collectOutputs() {
  const getOutput = async (...argv: string[]) => (await runCommand(argv, files)).output
  return {
    json: JSON.parse(await getOutput('check', '--format', 'json')).findings[0],
    sarif: JSON.parse(await getOutput('check', '--format', 'sarif')).runs[0].tool.driver,
    markdown: await getOutput('check', '--format', 'markdown'),
    rules: await getOutput('rules', '--format', 'markdown'),
    help: await getOutput('--help'),
    report: (await runCommand(['report', '-o', 'report.html'], files)).files.get('report.html'),
  }
}

test.each([
  ['', undefined],
  ['../elsewhere/on/disk', undefined],
  ['owner/name', 'https://github.com/owner/name'],
  ['gitlab:owner/name', 'https://gitlab.com/owner/name'],
  ['https://example.org/owner/name/', 'https://example.org/owner/name'],
  ['git+https://user:token@example.org:8443/owner/name.git', 'https://example.org:8443/owner/name'],
  ['git+ssh://git@example.org:2222/owner/name.git', 'https://example.org/owner/name'],
  ['git@example.org:owner/name.git', 'https://example.org/owner/name'],
])('the repository %j has the address %s', (repository, url) => {
  setRepository(repository)
  expect(getRepositoryUrl()).toBe(url)
})

test('without a repository, no output has a web address', async () => {
  setRepository('')
  const outputs = await collectOutputs()
  expect(JSON.stringify(outputs)).not.toMatch(/https?:\/\/|href=(?!\\"#)|helpUri|informationUri/)
  expect(outputs.json.docs).toBe(pagePath)
  expect(outputs.sarif.rules[0].help.markdown).toContain('## How to fix')
  for (const text of [outputs.sarif.rules[0].help.text, outputs.markdown, outputs.report])
    expect(text).toContain(`foretell explain ${ruleId}`)
})

test('with a repository, every output links to it', async () => {
  setRepository('git+https://example.org/owner/name.git')
  const { json, sarif, markdown, rules, help, report } = await collectOutputs()
  const base = 'https://example.org/owner/name/blob/HEAD'
  const url = `${base}/${pagePath}`
  expect(json.docs).toBe(url)
  expect(sarif).toMatchObject({ informationUri: `${base}/docs`, rules: [{ helpUri: url }] })
  for (const text of [markdown, rules]) expect(text).toContain(`[${ruleId}](${url})`)
  expect(help).toContain(`${base}/docs`)
  expect(report).toContain(`href="${url}"`)
})

test('the page and the anchor of every rule exist', () => {
  const isMissing = (id: string) => {
    const [path, anchor] = getRuleDocsPath(id).split('#')
    const headings = readFileSync(join(import.meta.dirname, '../../../..', path!), 'utf8').match(/(?<=^## ).*/gm)!
    return !headings.some(heading => heading.toLowerCase().replaceAll('/', '').replaceAll(' ', '-') === anchor)
  }
  expect([...allRules.map(({ id }) => id), internalErrorRuleId].filter(isMissing)).toEqual([])
})
