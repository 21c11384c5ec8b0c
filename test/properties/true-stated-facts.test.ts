/** True stated facts only add answers, and the printed block asks for all that is missing. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  type Design,
  designCluster,
  type Files,
  layouts,
  open,
  sharedLayouts,
  summarize,
  toFixture,
  writeSettings,
} from '../support/cluster-layouts.ts'
import { printOnFixture } from '../support/run-fixture.ts'
import { shareOfRuns } from '../support/test-size.ts'

const designs = fc
  .record({
    sizes: fc.array(fc.integer({ min: 3, max: 5 }), { minLength: 2, maxLength: 3 }),
    racks: fc.integer({ min: 1, max: 3 }),
    rf: fc.integer({ min: 2, max: 3 }),
  })
  .map(designCluster)
const withSchema = (write: (design: Design) => Files) => (design: Design) => ({
  ...write(design),
  'mail.cql': design.schema,
})
const whole = withSchema(layouts.folders)
const parts = {
  schema: withSchema(() => ({})),
  'one host': withSchema(design => layouts.folders({ ...design, hosts: design.hosts.slice(0, 1) })),
  'a shared file': withSchema(design => ({ 'conf/cassandra.yaml': writeSettings(design) })),
  'a start script': withSchema(() => ({ 'up.sh': 'docker run -d cassandra:5.0\n' })),
  'a computed RF': (design: Design) => ({ 'mail.cql': design.schema.replace(/: \d/g, ': ${RF}') }),
}
function listRacks({ hosts }: Design, site: string) {
  const own = hosts.filter(host => host.site === site)
  return Object.fromEntries(own.map(({ rack }) => [rack, own.flatMap(host => (host.rack === rack ? host.name : []))]))
}

test.each(Object.entries({ ...parts, whole, 'rack files': withSchema(sharedLayouts.shared) }))(
  'true stated facts beside %s change no answer',
  (_, write) => {
    const forms = fc.array(fc.constantFrom('none', 'count', 'counts', 'names'), { minLength: 3, maxLength: 3 })
    const property = fc.property(designs, forms, fc.subarray([0, 1, 2]), (design, chosen, further) => {
      const datacenters = design.sites.map((site, i) => {
        const racks = listRacks(design, site)
        const nodes = Object.values(racks).flat().length
        return [
          site,
          { none: {}, count: { nodes }, counts: { nodes, racks: Object.keys(racks).length }, names: { racks } }[
            chosen[i]!
          ],
        ]
      })
      const others = [
        { keyspaces: { mail: { replication: Object.fromEntries(design.sites.map(site => [site, design.rf])) } } },
        { authentication: false },
        { workloads: [{ keyspace: 'mail', read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM' }] },
      ]
      const stated = {
        'foretell.yaml': JSON.stringify(
          Object.assign({ datacenters: Object.fromEntries(datacenters) }, ...further.map(i => others[i])),
        ),
      }
      const [truth, before, after] = [whole(design), write(design), { ...write(design), ...stated }].map(
        files => summarize(files).verdicts,
      )
      for (const [failure, result] of Object.entries(truth!))
        expect(before![failure] === result ? [result] : [result, 'unknown', undefined], failure).toContain(
          after![failure],
        )
      expect(
        open({ ...write(design), ...stated }).check.findings.filter(({ rule }) =>
          /^(assertions.(contradicts|names)|syntax|internal)/.test(rule),
        ),
      ).toEqual([])
    })
    fc.assert(property, { seed: 11, numRuns: shareOfRuns(10) })
  },
)

test.each(Object.entries(parts))(
  'the block under a refused name gives the answer in one step, beside %s',
  async (_, write) => {
    const property = fc.asyncProperty(designs, async design => {
      const lose = ['gent-db1', 'gent-db2']
      const ask = (files: Files) => open(files).simulate({ lose }).clusters[0]!.result
      const refusal = await Promise.resolve(write(design)).then(ask).catch(String)
      const filled = refusal
        .split('\n\n')
        .at(-1)!
        .replace(/(\w+): \{ racks: .*/g, (__, site) => `${site}: { racks: ${JSON.stringify(listRacks(design, site))} }`)
        .replaceAll('<RF>', `${design.rf}`)
        .replaceAll('<LEVEL>', 'LOCAL_QUORUM')
        .replace('<DATACENTER>', `${design.sites}`)
      const files = { ...write(design), 'foretell.yaml': filled }
      expect(ask(files)).toBe(ask(whole(design)))
      expect(summarize(files).members).toEqual(summarize(whole(design)).members)
      expect(await printOnFixture(`simulate --lose ${lose}`, toFixture(files))).not.toContain(
        'To get a definite answer',
      )
    })
    await fc.assert(property, { seed: 11, numRuns: shareOfRuns(5) })
  },
)
