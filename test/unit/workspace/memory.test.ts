/**
 * Tests that old file versions are released, because a language server runs for weeks, and that hosts share the text
 * that their files have in common.
 */

import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, test, vi } from 'vitest'
import { memoize } from '../../../server/src/core/cache/memoize.ts'
import { createFileInterner } from '../../../server/src/core/source/file-interner.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { baseName, type SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { ansibleSite, templatePath, toSourceFiles } from '../../support/ansible-site.ts'
import { healthyCluster, parseFixture } from '../../support/fixture.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { share } from '../../support/test-size.ts'

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

function measureHeap(): number {
  collectGarbage()
  return process.memoryUsage().heapUsed
}

const editCount = 40
/**
 * The last few versions may still be cached, and the parse results of the first are reused while its lines are
 * unchanged.
 */
const shouldBeReleased = (edit: number) => edit >= 5 && edit < 20

/** Applies a series of edits, and expects that none of the old, replaced files stays reachable. */
async function expectReleasedFiles(getFiles: (edit: number) => readonly SourceFile[]): Promise<void> {
  const workspace = createWorkspace({}, true)
  const watched: WeakRef<SourceFile>[] = []
  let previousFiles: readonly SourceFile[] = []
  for (let edit = 0; edit < editCount; edit++) {
    const files = getFiles(edit)
    const set = files.filter(file => !previousFiles.includes(file))
    const remove = previousFiles.map(({ path }) => path).filter(path => !files.some(file => file.path === path))
    // Each edit is typed in two keys, and the second abandons the build of the first.
    const halfTyped = set.map(file => ({ ...file, text: `${file.text}\n` }))
    workspace.apply({ set: halfTyped, remove })
    const abandoned = workspace.build()
    for (let step = 0; step < edit; step++) abandoned.next()
    workspace.apply({ set })
    workspace.checkEdits()
    Array.from(workspace.check())
    for (const file of set) offsetToPosition(file, 0)
    if (shouldBeReleased(edit)) watched.push(...[...halfTyped, ...set].map(file => new WeakRef(file)))
    previousFiles = files
  }

  const listRetained = () => {
    collectGarbage()
    return watched.flatMap(file => (previousFiles.includes(file.deref()!) ? [] : (file.deref()?.path ?? [])))
  }
  // A WeakRef keeps its target alive until the current task ends, and the JIT compiler retains what it is working on,
  // which takes long on a busy machine. The timeout only ends the wait for a real leak.
  await expect.poll(listRetained, { interval: 1, timeout: 30_000 }).toEqual([])
  expect(workspace.snapshot().parsed.size).toBeGreaterThan(0)
}

const namePattern = /(?<=cluster_?name["']?[:=] ?["']?|^dc=|KEYSPACE (?!IF)|\bname: )\w+/gim

describe.each(share(['two-datacenters', 'compose-two-datacenters', 'k8ssandra-two-datacenters', 'ansible-mesh']))(
  '%s',
  name => {
    const files = readFolder(`samples/${name}`).filter(({ path }) => !/\.md$|expected/.test(path))
    const filePerBaseName = [...new Map(files.map(file => [baseName(file.path), file])).values()]

    test.each(share(filePerBaseName))('releases old versions of $path after its names are edited', async file => {
      const editFile = (edit: number) => ({
        ...file,
        text: file.text.replace(namePattern, `$&${edit}`) + '\n'.repeat(edit),
      })
      await expectReleasedFiles(edit => files.map(other => (other === file ? editFile(edit) : other)))
    })

    test('releases files whose folder was moved', async () => {
      await expectReleasedFiles(edit => files.map(({ path, text }) => ({ path: `take${edit}/${path}`, text })))
    })
  },
)

test('a playbook run that is kept holds no file that it has not read', async () => {
  // Each playbook changes once, so the kept runs are from as many versions of the repository.
  const site = toSourceFiles(ansibleSite).filter(({ path }) => path !== templatePath)
  const createPlaybooks = (role: string) =>
    Array.from({ length: editCount }, (_, i) => ({ path: `app${i}.yml`, text: `- hosts: web\n  roles: [${role}]\n` }))
  const [before, after] = [createPlaybooks('web'), createPlaybooks('mail')]
  await expectReleasedFiles(edit => [
    ...site,
    ...after.slice(0, edit),
    ...before.slice(edit),
    { path: templatePath, text: `${ansibleSite[templatePath]}# Edit ${edit}\n` },
  ])
})

test('the files of many hosts keep no copy of the comments that they share', () => {
  const hostCount = 200
  // The check of a renamed setting looks for template tags around it.
  const oldSetting = '\nread_request_timeout_in_ms: 5000\n'
  const comments = Array.from({ length: 2000 }, (_, i) => `# Comment ${i} is the same on every host.\n\n`).join('')
  const measureWorkspace = (start: string) => {
    const before = measureHeap()
    const workspace = createWorkspace({}, true)
    const intern = createFileInterner()
    for (const [path, text] of healthyCluster(1, hostCount))
      workspace.apply({
        set: [intern({ path, text: baseName(path) === 'cassandra.yaml' ? start + text + oldSetting : text })],
      })
    Array.from(workspace.check())
    return { workspace, size: measureHeap() - before }
  }

  // The first workspace also loads the catalog, and compiles code.
  const measured = ['', '', comments].map(measureWorkspace)
  const [, plain, commented] = measured
  expect(commented!.size - plain!.size).toBeLessThan((hostCount * comments.length) / 2)

  // All workspaces live until here. One that was released during the next measurement would be subtracted from it.
  for (const { workspace } of measured) expect(workspace.snapshot().nodes).toHaveLength(hostCount)
})

test('memoized functions keep no room for keys that are gone', () => {
  const [functionCount, keyCount] = [200, 2000]
  const functions = Array.from({ length: functionCount }, (_, index) => memoize((_key: object) => index))
  const callAll = () => {
    const keys = Array.from({ length: keyCount }, () => ({}))
    for (const memoized of functions) keys.forEach(memoized)
  }

  const before = measureHeap()
  callAll()
  // An empty slot for each call would take 16 bytes.
  expect(measureHeap() - before).toBeLessThan(functionCount * keyCount * 4)
  expect(functions[7]!({})).toBe(7)
})

test('a key keeps no result of a memoized function that is gone', () => {
  const [functionCount, resultLength] = [100, 10_000]
  const key = {}
  const callAll = () => {
    for (let i = 0; i < functionCount; i++) memoize((_key: object) => new Array(resultLength).fill(i))(key)
  }

  const before = measureHeap()
  callAll()
  // Each element of a result takes 8 bytes.
  expect(measureHeap() - before).toBeLessThan(functionCount * resultLength * 2)
  expect(memoize((same: object) => same)(key)).toBe(key)
})

test('a pass after an edit joins the text of no other file', () => {
  const intern = createFileInterner()
  const comments = `${'# A remark of the operators.\n'.repeat(50)}# phi_convict_threshold: 8\n`
  const files = parseFixture('#- cluster: 2x12').files.map(({ path, text }) =>
    intern({ path, text: path.endsWith('cassandra.yaml') ? text + comments : text }),
  )
  const [edited, ...others] = files.filter(({ path }) => path.endsWith('cassandra.yaml'))
  const workspace = createWorkspace({}, true)
  const checkAfter = (set: SourceFile[]) => {
    workspace.apply({ set })
    Array.from(workspace.check())
    return workspace.snapshot().findings
  }
  expect(checkAfter(files).length).toBeGreaterThan(0)

  const reads = others.map(file => vi.spyOn(file, 'text', 'get'))
  checkAfter([{ ...edited!, text: `\n${edited!.text}` }])
  expect(reads.filter(read => read.mock.calls.length > 0)).toHaveLength(0)
})
