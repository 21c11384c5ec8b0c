/** A cluster has the same members and verdicts, however its files are laid out. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { designCluster, layouts, sharedLayouts, summarize } from '../support/cluster-layouts.ts'
import { shareOfRuns } from '../support/test-size.ts'

const designs = fc.record({
  sizes: fc.array(fc.integer({ min: 2, max: 4 }), { minLength: 2, maxLength: 3 }),
  racks: fc.integer({ min: 1, max: 3 }),
  rf: fc.integer({ min: 2, max: 3 }),
  hasStaleSeed: fc.boolean(),
})
const tooSmall = [true, false].map(hasStaleSeed => [{ sizes: [3, 2], racks: 2, rf: 3, hasStaleSeed }])

test.each(Object.entries({ ...layouts, ...sharedLayouts }).slice(1))('%s', (name, write) => {
  const property = fc.property(designs, options => {
    const design = designCluster(options)
    const reference = designCluster({ ...options, hasStaleSeed: options.hasStaleSeed && name in layouts })
    const found = summarize({ ...write(design), 'mail.cql': design.schema })
    expect(found).toEqual(summarize({ ...layouts.folders(reference), 'mail.cql': design.schema }))
    expect(found.members.flat()).toHaveLength(design.hosts.length)
    if (options.sizes.includes(2)) expect(found.verdicts.node).not.toBe('ok')
  })
  fc.assert(property, { seed: 7, numRuns: tooSmall.length + shareOfRuns(6), examples: tooSmall })
})
