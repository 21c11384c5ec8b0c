/** Checks the form of every finding in the samples, and that headlines stay short. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { readFolder } from '../support/read-corpus.ts'
import { wordFinding } from '../support/worded-finding.ts'
import { listWordingProblems } from './finding-wording.ts'

const listFolders = (parent: string): string[] =>
  readdirSync(parent, { withFileTypes: true }).flatMap(entry => (entry.isDirectory() ? join(parent, entry.name) : []))

const samplesFolder = join(import.meta.dirname, '../../samples')
const courseFolder = join(samplesFolder, 'course')
const folders = [...listFolders(samplesFolder).filter(folder => folder !== courseFolder), ...listFolders(courseFolder)]
const findings = folders.flatMap(folder => {
  const workspace = createWorkspace({})
  workspace.apply({ set: readFolder(folder).filter(({ path }) => path !== 'expected.txt') })
  return workspace.snapshot().findings
})

test('every finding has a plain headline and a help line', () => {
  const problems = findings
    .flatMap(({ occurrences }) => occurrences)
    .flatMap(finding => listWordingProblems(finding).map(problem => `${finding.rule}: ${problem}`))
  expect([...new Set(problems)]).toEqual([])
  expect(
    findings
      .map(wordFinding)
      .filter(({ help }) => help === '')
      .map(({ rule }) => rule),
  ).toEqual([])
})

test('headlines have a median of at most 14 words, and 95 % have at most 20', () => {
  const headlines = [...new Set(findings.map(({ headline }) => headline))]
  const lengths = headlines.map(headline => headline.split(' ').length).sort((a, b) => a - b)
  expect(lengths.length).toBeGreaterThan(20)
  expect(lengths[Math.floor(lengths.length / 2)]).toBeLessThanOrEqual(14)
  expect(lengths[Math.ceil(lengths.length * 0.95) - 1]).toBeLessThanOrEqual(20)
})
