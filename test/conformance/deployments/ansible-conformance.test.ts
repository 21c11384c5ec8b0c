/**
 * Conformance test for random inventories and templates, against recorded output of ansible-core 2.19.
 *
 * Compares every character and checks which parts are unknown. `UPDATE=1 npm run conformance -- deployments ansible`
 * records the output again.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findJinjaFilter } from '../../../server/src/core/deployments/ansible/jinja/filters.ts'
import { findJinjaTest } from '../../../server/src/core/deployments/ansible/jinja/tests.ts'
import { readDeployments } from '../../unit/deployments/deployment-case.ts'
import { compareSite, type RecordedSite } from './ansible/compare-site.ts'
import { expressions, expressionVariables, type RecordedExpressions } from './ansible/expressions.ts'
import { createProject, tokensFrom } from './ansible/playbook-project.ts'

const recordings: Readonly<Record<string, RecordedSite>> = JSON.parse(
  readFileSync('test/conformance/deployments/ansible.json', 'utf8'),
)

test('renders templates as Ansible does', () => {
  const comparisons = Object.entries(recordings).map(([seed, recorded]) => compareSite(Number(seed), recorded))
  expect(comparisons.flatMap(({ wrong }) => wrong)).toEqual([])
  expect(comparisons.reduce((total, { texts }) => total + texts, 0)).toBeGreaterThan(200)
})

const engine: RecordedExpressions = JSON.parse(
  readFileSync('test/conformance/deployments/ansible-expressions.json', 'utf8'),
)

test.each(expressions)('evaluates %s as Ansible does', expression => {
  const files = createProject({ ...tokensFrom(`(${expression}) | string`), 'group_vars/all.yml': expressionVariables })
  const [node] = readDeployments(files).flatMap(({ nodes }) => nodes)
  expect(node!.cassandraYaml!.text).toBe(`cluster_name: shop\nnum_tokens: ${engine.results[expression]}\n`)
})

const listWords = (...lines: readonly string[]) => lines.flatMap(line => line.split(' ')).sort()

test('lacks only these filters of Ansible', () => {
  const dependOnRun = 'expanduser expandvars fileglob random realpath relpath shuffle strftime to_datetime'
  const forSecrets = 'b64decode b64encode checksum hash md5 password_hash sha1 to_uuid unvault vault'
  const forOtherFormats =
    'center e escape forceescape pprint striptags tojson truncate urldecode urlencode urlize urlsplit wordcount wordwrap xmlattr win_basename win_dirname win_splitdrive'
  const rare =
    'attr combinations commonpath filesizeformat from_json from_yaml_all human_readable human_to_bytes log normpath permutations rekey_on_member root slice splitext subelements symmetric_difference to_nice_json type_debug zip_longest'
  expect(engine.filters.filter(name => !findJinjaFilter(name))).toEqual(
    listWords(dependOnRun, forSecrets, forOtherFormats, rare),
  )
})

test('lacks only these tests of Ansible', () => {
  const ofFiles = 'directory exists file is_dir is_file is_link is_mount is_same_file link link_exists mount same_file'
  const ofTaskResults =
    'change changed failed failure finished reachable skip skipped started succeeded success successful timedout unreachable'
  const rare = 'abs callable escaped filter is_abs isnan nan test uri url urn vault_encrypted vaulted_file'
  expect(engine.tests.filter(name => !findJinjaTest(name))).toEqual(listWords(ofFiles, ofTaskResults, rare))
})
