/**
 * One cause, one finding: a typo that was rolled out to forty hosts is one fault with forty places, and so is one wrong
 * host of which all the others complain. Findings of one rule are of one cause when they say the same but for the names
 * of nodes and files; where they are about pairs of nodes, when one node is in all of the pairs.
 */

import { memo } from '../cache/memo.ts'
import type { Thing } from '../model/thing.ts'
import type { UnnamedFinding } from './finding.ts'
import type { ThingNames } from './thing-names.ts'

/** Findings of one cause, the first place first. */
export interface OneCause {
  readonly places: readonly [UnnamedFinding, ...UnnamedFinding[]]
  /** The node that is in all of the pairs. */
  readonly oddOneOut: Thing | undefined
}

/**
 * In the order of the first places. `neverTogether` gives findings that have to stay apart different answers: in files
 * that are judged alone, or under different foretell.yaml.
 */
export function onePerCause(
  findings: readonly UnnamedFinding[],
  names: ThingNames,
  neverTogether: (path: string) => string,
): readonly OneCause[] {
  const apart = (finding: UnnamedFinding) =>
    [finding.rule, finding.effect, finding.certainty, clusterOf(finding, names), neverTogether(finding.span.file.path)]
      .map(part => part ?? '')
      .join('\n')
  const causesOf = findings.map(finding => {
    const outer = apart(finding)
    return possibleCauses(finding).map(({ words, oddOneOut }) => ({ key: `${outer}\n${words}`, oddOneOut }))
  })
  const counts = new Map<string, number>()
  for (const causes of causesOf) for (const { key } of causes) counts.set(key, (counts.get(key) ?? 0) + 1)
  const groups = new Map<string, OpenGroup>()
  for (const [i, finding] of findings.entries()) {
    const cause = causesOf[i]!.reduce((best, one) => (counts.get(one.key)! > counts.get(best.key)! ? one : best))
    const there = groups.get(cause.key)
    const place = placeKey(finding)
    if (!there) groups.set(cause.key, { places: [finding], taken: new Set([place]), oddOneOut: cause.oddOneOut })
    else if (!there.taken.has(place)) {
      there.taken.add(place)
      there.places.push(finding)
    }
  }
  return [...groups.values()].map(({ places, oddOneOut }) =>
    places.length > 1 ? { places, oddOneOut } : { places, oddOneOut: undefined },
  )
}

/** Nodes that are made from one line have one place. */
interface OpenGroup {
  readonly places: [UnnamedFinding, ...UnnamedFinding[]]
  readonly taken: Set<string>
  readonly oddOneOut: Thing | undefined
}

function placeKey({ span: { file, start, end } }: UnnamedFinding): string {
  return `${start} ${end} ${file.path}`
}

function clusterOf({ about, concerns }: UnnamedFinding, names: ThingNames): string | undefined {
  for (const thing of [...about, ...concerns]) {
    const cluster = names.clusterOf(thing)
    if (cluster) return cluster.name
  }
  return undefined
}

interface PossibleCause {
  /** What the finding says without the names that do not matter. */
  readonly words: string
  readonly oddOneOut: Thing | undefined
}

/** More names than these are a list, of which no single one is the cause. */
const mostNames = 4

/** The same for a finding that moved with its file: it is about the same things in the same words. */
function possibleCauses(finding: UnnamedFinding): readonly PossibleCause[] {
  const { about, message, concerns, cause } = finding
  const known = causesOfThings(about).get(message)
  if (known && known.concerns === concerns && known.cause === cause) return known.causes
  const causes = causesIn(finding)
  causesOfThings(about).set(message, { concerns, cause, causes })
  return causes
}

interface KnownCauses {
  readonly concerns: readonly Thing[]
  readonly cause: string | undefined
  readonly causes: readonly PossibleCause[]
}

const causesOfThings = memo((_about: readonly Thing[]) => new Map<string, KnownCauses>())

/** With one name in the words what is left is the cause; of several names each may be the one that it is about. */
function causesIn(finding: UnnamedFinding): readonly PossibleCause[] {
  if (finding.cause !== undefined) return [{ words: finding.cause, oddOneOut: undefined }]
  const named = [...namedThings(finding)].filter(([name]) => withoutName(finding.message, name) !== finding.message)
  const own = new Set(finding.about.flatMap(thing => nameOf(thing) ?? []))
  if (named.length <= 1 || named.length > mostNames)
    return [
      {
        words: withoutNames(finding.message, [...own, ...named.slice(0, 1).map(([name]) => name)]),
        oddOneOut: undefined,
      },
    ]
  return named.map(([kept, oddOneOut]) => {
    const others = named.flatMap(([name]) => (name === kept ? [] : [name]))
    return { words: `${kept}\n${withoutNames(finding.message, others)}`, oddOneOut }
  })
}

/** Nodes, hosts and files that a finding is about or touches, by the name that its words give them. */
function namedThings({ about, concerns }: UnnamedFinding): ReadonlyMap<string, Thing> {
  const found = new Map<string, Thing>()
  for (const thing of [...about, ...concerns])
    for (const one of thing.kind === 'tunnel' ? thing.ends : [thing]) {
      const name = nameOf(one)
      if (name !== undefined && !found.has(name)) found.set(name, one)
    }
  return found
}

function nameOf(thing: Thing): string | undefined {
  if (thing.kind === 'node' || thing.kind === 'host') return thing.name
  return thing.kind === 'file' ? thing.file.path : undefined
}

/** Paths of files go with the names: each host has its own. */
function withoutNames(message: string, names: readonly string[]): string {
  return names.reduce(withoutName, message).replace(/[\w./-]+/g, word => {
    const slash = word.lastIndexOf('/')
    const file = slash < 1 ? null : /^[\w-]+\.[a-z]+(?!\w)/.exec(word.slice(slash + 1))
    return file ? `·${word.slice(slash + 1 + file[0].length)}` : word
  })
}

/** Without a name where it stands as a whole word. */
function withoutName(message: string, name: string): string {
  if (name === '') return message
  let without = ''
  let from = 0
  for (let at = message.indexOf(name); at >= 0; at = message.indexOf(name, at + name.length)) {
    const end = at + name.length
    if (/[\w./-]/.test(message[at - 1] ?? '') || /[\w/-]/.test(message[end] ?? '')) continue
    without += `${message.slice(from, at)}·`
    from = end
  }
  return without + message.slice(from)
}
