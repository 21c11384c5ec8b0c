/** A value that a template fills in is unknown, and rules do not guess it. */
import { expect, test } from 'vitest'
import { snapshotOf } from '../check.ts'
import { type Fixture, healthyCluster, parseFixture } from '../fixture.ts'

const [first, ...others] = [...healthyCluster(2, 3)].map(([path, text]) => ({ path, text }))
const settingLines = first!.text.split('\n').filter(line => /^[a-z_]+: \S/.test(line))
const findingsOf = (files: Fixture['files']) => snapshotOf({ ...parseFixture('#- cluster: 1x1\n'), files }).findings

test.each(settingLines)('a placeholder in "%s" causes no error or warning', line => {
  const knownRules = new Set(findingsOf([first!, ...others]).map(({ rule }) => rule))
  const text = first!.text.replace(line, line.replace(/: .*/, ': {{ some.value }}'))
  const added = findingsOf([{ path: first!.path, text }, ...others]).filter(
    ({ rule, severity }) => !knownRules.has(rule) && (severity === 'error' || severity === 'warning'),
  )
  expect(added.map(({ rule, message }) => `${rule}: ${message}`)).toEqual([])
})
