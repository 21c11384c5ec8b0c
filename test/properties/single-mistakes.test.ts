/**
 * Makes one mistake at a time in healthy clusters. Whatever errors and warnings it brings must fold into one finding on
 * the edited line, whose first fix undoes the mistake.
 */

import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, test } from 'vitest'
import { isErrorOrWarning, listFixes } from '../../server/src/core/findings/finding.ts'
import { foldConsequences } from '../../server/src/core/findings/views/consequences.ts'
import { offsetToPosition } from '../../server/src/core/source/line-index.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { share } from '../support/test-size.ts'
import { generateFiles } from '../unit/new-cluster/generate.ts'

function readSample(name: string): ReadonlyMap<string, string> {
  const root = join(import.meta.dirname, '../../samples', name)
  const paths = readdirSync(root, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
    .map(entry => join(entry.parentPath, entry.name))
  return new Map(paths.sort().map(path => [relative(root, path).replaceAll('\\', '/'), readFileSync(path, 'utf8')]))
}

const workspaces: Readonly<Record<string, () => ReadonlyMap<string, string>>> = {
  'samples/two-datacenters': () => readSample('two-datacenters'),
  'samples/site-gateways': () => readSample('site-gateways'),
  'foretell new': () => generateFiles(),
}

/** None of these knows a setting. Each is applied to every line that it changes. */
const mistakes: Readonly<Record<string, (line: string) => string>> = {
  'a letter of the key is lost': line => line.replace(/^([A-Za-z]{3})[a-z](?=\w* ?[:=])/, '$1'),
  'a letter of the value is lost': line => line.replace(/([:=] ?['"]?[A-Za-z]{2})[a-z](?=[A-Za-z][\w ]*['"]?$)/, '$1'),
  'a digit of an address is added': line => line.replace(/(\d\.\d{1,3}\.\d{1,3}\.)(\d\d)\b/, '$11$2'),
  'a unit is lost': line => line.replace(/(\d)(?:m?s|h|G|MiB)$/, '$1'),
}

describe.each(Object.entries(workspaces))('%s', (_, read) => {
  test.each(Object.entries(mistakes))('%s', (_, mistake) => {
    const files = read()
    const workspace = createWorkspace({ today: '2026-06-01' })
    workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
    const known = new Set(
      workspace
        .snapshot()
        .findings.filter(isErrorOrWarning)
        .map(({ rule }) => rule),
    )
    // The files of one host stand for those of all.
    const byName = new Map([...files].map(([path, text]) => [path.split('/').at(-1)!, { path, text }]))
    const edits = [...byName]
      .filter(([name]) => /^(?:cassandra|jvm|wg0)/.test(name))
      .flatMap(([, { path, text }]) =>
        text
          .split('\n')
          .flatMap((line, index, lines) =>
            line.startsWith('#') || mistake(line) === line
              ? []
              : { path, text, index, edited: lines.with(index, mistake(line)) },
          ),
      )
    expect(edits.length).toBeGreaterThan(0)
    const problems = share(edits).flatMap(({ path, text, index, edited }) => {
      const file = { path, text: edited.join('\n') }
      workspace.apply({ set: [file] })
      const added = foldConsequences(workspace.snapshot().findings).filter(
        finding => isErrorOrWarning(finding) && !known.has(finding.rule),
      )
      const actual = added.map(({ rule, span, fixes }) => {
        const isOnLine = span.file.path === path && offsetToPosition(span.file, span.start).line === index
        return isOnLine && applyEdits(file, listFixes({ fixes })[0]?.edits ?? []) === text ? 'restored' : rule
      })
      workspace.apply({ set: [{ path, text }] })
      return actual.length === 0 || actual.join() === 'restored'
        ? []
        : `${path}: ${edited[index]} gives ${actual.join(', ')}`
    })
    expect(problems).toEqual([])
  })
})
