/** Answers that outlive an edit are those that would have been worked out anew. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { findingByName, isSameData, memoOfData, takePlaceOf } from '../../server/src/core/cache/lasting-answers.ts'

interface Thing {
  readonly names: readonly string[]
}
const thing = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 3 }).map((names): Thing => ({ names }))

test('a list that took the place of another one finds its own members', () => {
  const find = findingByName((one: Thing) => one.names)
  fc.assert(
    fc.property(fc.array(fc.array(thing, { maxLength: 5 }), { minLength: 1, maxLength: 5 }), drawn => {
      let before: readonly Thing[] | undefined
      for (const others of drawn) {
        // As after an edit: most members are the same.
        const list: readonly Thing[] = others.map((one, at) => (at % 2 === 0 && before?.[at]) || one)
        takePlaceOf(list, before)
        for (const name of 'abcde') expect(find(list)(name)).toEqual(list.filter(({ names }) => names.includes(name)))
        before = list
      }
    }),
  )
})

test('what comes to the same is the same object, until it comes to something else', () => {
  const ask = memoOfData((one: { readonly value: number }) => ({ all: new Map([[1, [one.value]]]) }))
  const [first, second, third] = [{ value: 1 }, { value: 1 }, { value: 2 }]
  takePlaceOf(second, first)
  takePlaceOf(third, second)
  expect(ask(second)).toBe(ask(first))
  expect(ask(third)).toEqual({ all: new Map([[1, [2]]]) })
})

test('same data is what a comparison of their texts would call the same', () => {
  const data = fc.anything({ withMap: true, withSet: true, withTypedArray: true, withBigInt: true, maxDepth: 2 })
  fc.assert(fc.property(data, one => isSameData(one, structuredClone(one))))
  for (const [a, b] of [
    [
      [1, 2],
      [1, 3],
    ],
    [new Set([1]), new Set([2])],
    [new Map([[1, 'a']]), new Map([[1, 'b']])],
    [{ a: undefined }, { b: undefined }],
    [Int32Array.of(1), Int32Array.of(2)],
    [[], {}],
  ])
    expect(isSameData(a, b)).toBe(false)
})
