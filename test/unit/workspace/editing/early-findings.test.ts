/** An early finding must be one that the whole workspace has too. */
import { expect, test } from 'vitest'
import type { FindingAtOccurrence } from '../../../../server/src/core/findings/finding.ts'
import { allRules } from '../../../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import {
  listEarlyFindings,
  listProjectConfigPaths,
  mayDeployFiles,
  takeEarlySnapshot,
} from '../../../../server/src/core/workspace/editing/early-findings.ts'
import { createWorkspace } from '../../../../server/src/core/workspace/workspace.ts'
import { healthyCluster, parseFixture } from '../../../support/fixture.ts'
import { share } from '../../../support/test-size.ts'

const locate = ({ rule, span }: FindingAtOccurrence): string => `${span.file.path} ${span.start} ${rule}`

/** Returns the rules of the early findings, after comparing those with the findings of all files. */
function checkEarly(files: readonly SourceFile[], label?: string): readonly string[] {
  const mayBeDeployed = files.some(mayDeployFiles)
  const early = files.flatMap(({ path }) => {
    const paths = [path, ...listProjectConfigPaths(path)]
    return listEarlyFindings(takeEarlySnapshot(files.filter(file => paths.includes(file.path))), path, mayBeDeployed)
  })
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  for (const finding of early)
    expect(workspace.snapshot().getFileFindings(finding.span.file.path).map(locate), label).toContain(locate(finding))
  return early.map(({ rule }) => rule)
}

test('the examples of the rules have no false early finding', () => {
  const rules = allRules.filter(({ id }) => /^(?:syntax|settings|wireguard|migration|deploy|suppressions)\//.test(id))
  for (const { id, valid, invalid, moreInvalid = [] } of share(rules))
    for (const example of [valid, invalid, ...moreInvalid]) checkEarly(parseFixture(example).files, id)
}, 120_000)

const [nodePath, nodeText] = [...healthyCluster(1, 1)].find(([path]) => path.endsWith('cassandra.yaml'))!
const mistaken = `${nodeText}concurrent_reads: READS\n`
const toFiles = (texts: Readonly<Record<string, string>>) =>
  Object.entries(texts).map(([path, text]) => ({ path, text }))

test('a value that no version accepts is reported early', () => {
  expect(checkEarly(toFiles({ [nodePath]: mistaken, 'ci.yml': 'jobs: {}\n' }))).toEqual(['settings/wrong-type'])
})

test.each<[string, Readonly<Record<string, string>>]>([
  ['a script fills the value in', { 'setup.sh': `sed -i "s/READS/$1/" ${nodePath}\n` }],
  [
    'a Compose file is named like a cassandra.yaml',
    { 'cassandra.yml': 'services:\n  db:\n    image: cassandra:4.1\n' },
  ],
  ['the file is excluded', { 'foretell.yaml': 'exclude: [dc1]\n' }],
  ['the rule is off', { 'foretell.yaml': 'rules:\n  settings/wrong-type: off\n' }],
  ['a suppression may name the node', { 'foretell.yaml': 'suppress: [{ rule: settings/*, entity: x, reason: y }]\n' }],
  ['there is a baseline', { 'foretell.yaml': 'baseline: baseline.json\n' }],
  ['the file may be a retired copy', { [nodePath]: nodeText, 'dc1/retired/cassandra.yaml': mistaken }],
  ['only some versions reject the key', { [nodePath]: `${nodeText}start_rpc: true\n` }],
])('a setting waits for the workspace if %s', (_, others) => {
  expect(checkEarly(toFiles({ [nodePath]: mistaken, ...others }))).toEqual([])
})

test('a syntax error does not wait for deployments', () => {
  const files = { [nodePath]: `${nodeText}a: [\n`, 'compose.yaml': 'services:\n  db:\n    image: cassandra:4.1\n' }
  expect(checkEarly(toFiles(files))).toEqual(['syntax/yaml-unreadable'])
})

const compose = { 'compose.yaml': 'services:\n  web:\n    image: nginx\n' }

test.each([
  ['concurent_compactors: 2', ['settings/unknown-key']],
  ['cache_load_timeout: 30 s', ['settings/wrong-unit']],
  ['column_index_size: 64KB', ['settings/wrong-unit']],
  ['line_for_our_script: 2', []],
  ['cache_load_timeout: TIMEOUT', []],
  ['concurrent_compactors: many', []],
])('beside a deployment, `%s` gives the early findings %j', (line, rules) => {
  expect(checkEarly(toFiles({ [nodePath]: `${nodeText}${line}\n`, ...compose }))).toEqual(rules)
})

test.each(['baseline: baseline.json', 'suppress: [{ rule: settings/*, entity: x, reason: y }]', 'exclude: [dc1]'])(
  'typing errors wait for the workspace under `%s`',
  config => {
    const text = `${nodeText}concurent_compactors: 2\ncache_load_timeout: 30 s\n`
    expect(checkEarly(toFiles({ [nodePath]: text, 'foretell.yaml': `${config}\n`, ...compose }))).toEqual([])
  },
)
