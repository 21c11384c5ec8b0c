/** Names in foretell.yaml that stand for nothing. */

import { existsIn, type NamedThing, namedIn, namesOf } from '../../assertions/things-of-a-promise.ts'
import { sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import { parseAssertion } from '../../model/project-config/assertion.ts'
import type { Declared } from '../../model/project-config/declared.ts'
import { missingIn } from '../../model/thing.ts'
import { textAt } from '../../source/span.ts'
import { nearestName } from '../../strings/nearest-name.ts'
import { type Fix, rule } from '../rule.ts'

export default rule({
  id: 'assertions/names-nothing',
  scope: 'foretell',
  effects: ['breaks-promise', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'name in foretell.yaml that stands for nothing',
  why: 'A promise or a workload about a keyspace, datacenter, rack or node that does not exist is never checked: a mistyped name looks like a kept promise. A promise about something that is nowhere is broken; of a workload it is a warning.',
  remedy: 'Use the name as the files have it; case counts.',
  sources: ['Foretell: names of foretell.yaml are those of the files'],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc-1 survives any 1 rack
#                          ^^^^ 💡 error[assertions/names-nothing]: dc1
`,
  alsoBad: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
workloads:
  - { keyspace: shop, read: ONE, write: ONE, clients: [dc-1] }
#                                                      ^^^^ 💡 warning[assertions/names-nothing]: dc1 is meant
`,
  ],
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc1 survives any 1 rack
`,
  *check({ declared, clusters }) {
    if (clusters.length === 0) return
    const said = new Set<string>()
    const named = [
      ...namedInAssertions(declared).map(thing => ({ thing, isPromise: true })),
      ...namedElsewhere(declared).map(thing => ({ thing, isPromise: false })),
    ]
    for (const { thing, isPromise } of named) {
      const { unit, name, span } = thing
      const isNowhere = clusters.every(cluster => existsIn(cluster, unit, name) === 'no')
      if (!isNowhere || said.has(`${span.start} ${name}`)) continue
      said.add(`${span.start} ${name}`)
      const names = [...new Set(clusters.flatMap(cluster => namesOf(cluster, unit)))]
      const nearest = nearestName(
        name,
        names.filter(each => !isAnother(name, each)),
      )
      yield {
        at: span,
        message: sentences(
          `There is no ${unit} "${name}"${whatThereIs(nearest, names)}.`,
          isPromise ? 'The promise is not kept.' : 'What is said of it has no effect.',
        ),
        effect: isPromise ? 'breaks-promise' : 'breaks-later',
        about: [missingIn(clusters[0]!, unit === 'datacenter or node' ? 'datacenter' : unit, name)],
        concerns: clusters,
        fixes: () => (nearest === undefined ? [] : writeInstead(thing, nearest)),
      }
    }
  },
})

function whatThereIs(nearest: string | undefined, names: readonly string[]): string {
  if (nearest !== undefined) return `; ${nearest} is meant, it seems`
  return names.length > 0 && names.length <= 12 ? ` (known: ${list(names, 12)})` : ''
}

function writeInstead({ name, span }: NamedThing, nearest: string): readonly Fix[] {
  const text = textAt(span)
  if (text !== name && text !== `"${name}"`) return []
  const newText = text === name ? nearest : `"${nearest}"`
  return [{ title: `Write ${nearest}`, safe: false, edits: [{ at: span, newText }] }]
}

/** `dc3` is no misspelt `dc1`. */
function isAnother(name: string, other: string): boolean {
  const digits = (text: string) => text.replace(/\D+/g, ' ').trim()
  return name.replace(/\d+/g, '') === other.replace(/\d+/g, '') && digits(name) !== digits(other)
}

function namedInAssertions({ assertions }: Declared): readonly NamedThing[] {
  return assertions.flatMap(declared => {
    const assertion = parseAssertion(declared)
    return assertion.kind === 'unreadable' ? [] : namedIn(assertion)
  })
}

/**
 * Names in workloads, links, repair windows and the settings of datacenters. What is declared as new or joining need
 * not be here yet.
 */
function namedElsewhere(declared: Declared): readonly NamedThing[] {
  const things: NamedThing[] = []
  const soon = new Set([...declared.datacenters].flatMap(([name, { state }]) => (state ? [name] : [])))
  const datacenter = (name: string, span: NamedThing['span'] | undefined) => {
    if (span && !soon.has(name)) things.push({ unit: 'datacenter', name, span })
  }
  for (const [name, { span }] of declared.datacenters) datacenter(name, span)
  for (const workload of declared.workloads) {
    things.push({ unit: 'keyspace', name: workload.keyspace, span: workload.places.get('keyspace') ?? workload.span })
    for (const key of ['clients', 'failover'] as const)
      for (const [at, name] of workload[key].entries())
        datacenter(name, workload.places.get(`${key}[${at}]`) ?? workload.places.get(key) ?? workload.span)
  }
  for (const { between, ends } of declared.links) for (const [at, name] of between.entries()) datacenter(name, ends[at])
  for (const [name, { span }] of declared.repairWindows) datacenter(name, span)
  return things
}
