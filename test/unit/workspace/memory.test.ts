/**
 * Tests that old file versions are released, because a language server runs for weeks, and that hosts share the text
 * that their files have in common.
 */
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { memoize } from '../../../server/src/core/cache/memoize.ts'
import { createFileInterner } from '../../../server/src/core/source/file-interner.ts'
import { offsetToPosition } from '../../../server/src/core/source/line-index.ts'
import { baseName, type SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { healthyCluster } from '../../support/fixture.ts'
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

/** Applies a series of edits, and returns the paths of the old, replaced files that are still reachable. */
async function findRetainedFiles(getFiles: (edit: number) => readonly SourceFile[]): Promise<readonly string[]> {
  const workspace = createWorkspace({}, true)
  const watched: WeakRef<SourceFile>[] = []
  let previousFiles: readonly SourceFile[] = []
  for (let edit = 0; edit < editCount; edit++) {
    const files = getFiles(edit)
    const set = files.filter(file => !previousFiles.includes(file))
    const remove = previousFiles.map(({ path }) => path).filter(path => !files.some(file => file.path === path))
    workspace.apply({ set, remove })
    workspace.checkEdits()
    Array.from(workspace.check())
    for (const file of set) offsetToPosition(file, 0)
    if (shouldBeReleased(edit)) watched.push(...set.map(file => new WeakRef(file)))
    previousFiles = files
  }
  const listRetained = () => watched.flatMap(file => file.deref()?.path ?? [])
  // A WeakRef keeps its target alive until the current task ends, and the JIT compiler retains what it is working on.
  for (let attempt = 0; attempt < 10 && listRetained().length > 0; attempt++) {
    await setImmediate()
    collectGarbage()
  }
  expect(workspace.snapshot().parsed.size).toBeGreaterThan(0)
  return listRetained()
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
      expect(await findRetainedFiles(edit => files.map(other => (other === file ? editFile(edit) : other)))).toEqual([])
    })

    test('releases files whose folder was moved', async () => {
      expect(
        await findRetainedFiles(edit => files.map(({ path, text }) => ({ path: `take${edit}/${path}`, text }))),
      ).toEqual([])
    })
  },
)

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
    const size = measureHeap() - before
    expect(workspace.snapshot().nodes).toHaveLength(hostCount)
    return size
  }

  // The first workspace also loads the catalog, and compiles code.
  const [, plain, commented] = ['', '', comments].map(measureWorkspace)
  expect(commented! - plain!).toBeLessThan((hostCount * comments.length) / 2)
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
