/** Tests that rules treat a value from a template as unknown and do not guess it. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { type Fixture, healthyCluster, parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'

const [firstFile, ...otherFiles] = [...healthyCluster(2, 3)].map(([path, text]) => ({ path, text }))
const settingLines = firstFile!.text.split('\n').filter(line => /^[a-z_]+: \S/.test(line))
const getAllFindings = (files: Fixture['files']) =>
  buildSnapshot({ ...parseFixture('#- cluster: 1x1\n'), files }).findings

test.each(settingLines)('a placeholder in "%s" causes no error or warning', line => {
  const knownRules = new Set(getAllFindings([firstFile!, ...otherFiles]).map(({ rule }) => rule))
  const text = firstFile!.text.replace(line, line.replace(/: .*/, ': {{ some.value }}'))
  const added = getAllFindings([{ path: firstFile!.path, text }, ...otherFiles]).filter(
    ({ rule, severity }) => !knownRules.has(rule) && (severity === 'error' || severity === 'warning'),
  )
  expect(added.map(wordFinding).map(({ rule, message }) => `${rule}: ${message}`)).toEqual([])
})
