/** Tests which lines and mutants the mutation runner chooses. */
import { expect, test } from 'vitest'
import { drawMutants, listAddedLines, listRanges } from './draw-mutants.ts'

const lines = (from: number, to: number) => ({ start: { line: from - 1, column: 0 }, end: { line: to, column: 0 } })

test('only the lines that a patch adds to TypeScript files are mutated', () => {
  const patch = `diff --git a.ts a.ts
--- a.ts
+++ a.ts
@@ -3 +3,2 @@
-old
+new
+newer
@@ -9,2 +9,0 @@
-gone
-gone too
@@ -20,0 +20 @@
+last
diff --git shorter.ts shorter.ts
--- shorter.ts
+++ shorter.ts
@@ -2 +1,0 @@
-gone
diff --git notes.md notes.md
--- notes.md
+++ notes.md
@@ -1 +1 @@
-old
+new
`
  expect([...listAddedLines(patch)]).toEqual([['a.ts', [lines(3, 4), lines(20, 20)]]])
  expect(listAddedLines('').size).toBe(0)
})

const createMutant = (fileName: string, line: number) => ({
  fileName,
  location: { start: { line, column: 2 }, end: { line, column: 9 } },
  replacement: 'true',
})

test('a sample depends on the seed, and not on the order of the mutants', () => {
  const mutants = Array.from({ length: 200 }, (_, line) => createMutant('a.ts', line))
  const sample = drawMutants(mutants, 10, '7')

  expect(new Set(sample).size).toBe(10)
  expect(drawMutants(mutants.toReversed(), 10, '7')).toEqual(sample)
  expect(drawMutants(mutants, 10, '8')).not.toEqual(sample)
  expect(drawMutants(mutants, 500, '7')).toHaveLength(200)
})

test('Stryker gets one range of lines around the mutants of each file', () => {
  const mutants = [createMutant('a.ts', 30), createMutant('b.ts', 0), createMutant('a.ts', 4)]
  expect(listRanges(mutants)).toEqual(['a.ts:5-31', 'b.ts:1-1'])
})
