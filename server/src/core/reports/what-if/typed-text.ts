/**
 * Reads the text of the failure picker, such as `production rack b and db4 for 6h`. It takes off what `--lose` does not
 * know, and leaves the names to the parser of that option.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { parseConfigDuration } from '../../project-config/foretell-yaml-values.ts'
import { failureTargetNouns } from '../../simulation/scenario/failure-targets.ts'
import { splitList } from '../../strings/split-list.ts'
import type { FailureTarget } from '../scenarios/failure-target-list.ts'

export interface TypedText {
  /** The clusters that the text starts with, or else all. */
  readonly clusters: readonly string[]
  /** In the syntax of `--lose`. */
  readonly lose: readonly string[]
  readonly forSeconds: number | undefined
}

const durationHelp = 'After "for", write a duration such as 90s, 30m, 6h or 10d.'

export function parseTypedText(
  text: string,
  all: readonly string[],
  targets: readonly FailureTarget[],
): Result<TypedText> {
  const typed = text.trim().split(/\s+/)
  const end = typed.findLastIndex(word => word.toLowerCase() === 'for')
  const millis = end < 0 ? undefined : parseDuration(typed.slice(end + 1).join(''))
  if (end >= 0 && !millis) return err(durationHelp)

  const { clusters, rest } = takeClusters((end < 0 ? typed : typed.slice(0, end)).join(' '), all, targets)
  const own = targets.filter(({ cluster }) => clusters.includes(cluster))
  const lose = rest.split(',').flatMap(part => toTargets(splitNames(part, own), own))
  return ok({ clusters, lose, forSeconds: millis && millis / 1000 })
}

/** A row says `6 hours`, so that can be typed too. */
const parseDuration = (text: string): number | undefined =>
  parseConfigDuration(text.toLowerCase().replace(/(?:second|minute|hour|day|week)s?$/, unit => unit[0]!))

/** `production` stands for `orders-production`, unless something that can fail has that name. */
function takeClusters(text: string, all: readonly string[], targets: readonly FailureTarget[]) {
  const lower = text.toLowerCase()
  const isStart = (name: string, separators: string): boolean =>
    name !== '' && [...separators].some(separator => `${lower} `.startsWith(name.toLowerCase() + separator))
  const isTaken = targets.some(({ name }) => isStart(name, ' ,'))

  const words = all.flatMap(cluster => [cluster, ...cluster.split(/\W/)].map(word => ({ cluster, word })))
  const [longest, ...others] = words
    .filter(({ word }) => !isTaken && isStart(word, ' /'))
    .sort((a, b) => b.word.length - a.word.length)
  if (!longest) return { clusters: all, rest: text }

  const named = [longest, ...others.filter(({ word }) => word.length === longest.word.length)]
  const clusters = all.filter(cluster => named.some(other => other.cluster === cluster))
  return { clusters, rest: text.slice(longest.word.length + 1) }
}

/** A name with a space, such as `US East`, stays in one piece. */
function splitNames(text: string, targets: readonly FailureTarget[]): readonly string[] {
  const names = new Set(targets.flatMap(({ id, name }) => [id, name, name.slice(name.indexOf('/') + 1)]))
  return splitList(text, item => !item.includes(' ') || names.has(item)).filter(Boolean)
}

/** Turns `node db1` into `node:db1`, and drops `and`. */
function toTargets(words: readonly string[], targets: readonly FailureTarget[]): readonly string[] {
  const lose: string[] = []
  for (let index = 0; index < words.length; index++) {
    const [word, name] = [words[index]!, words[index + 1]]
    const kind = findKind(word.toLowerCase())
    if (kind === undefined || name === undefined) {
      if (word.toLowerCase() !== 'and') lose.push(word)
      continue
    }

    // In `dublin rack b`, the datacenter only says where the rack is.
    const isPlaced = kind === 'rack' && targets.some(({ id }) => id === `dc:${words[index - 1]}`)
    const datacenter = isPlaced ? `${lose.pop()!.replace('dc:', '')}/` : ''
    lose.push(kind === 'rack' && !isPlaced ? toRack(name, targets) : `${kind}:${datacenter}${name}`)
    index++
  }
  return lose
}

const findKind = (word: string): string | undefined =>
  Object.entries(failureTargetNouns).find(([prefix, noun]) => [prefix, noun, `${noun}s`].includes(word))?.[0]

/** Without its datacenter, a rack's name may be that of several racks. */
function toRack(name: string, targets: readonly FailureTarget[]): string {
  const racks = targets.filter(target => target.kind === 'rack')
  if (racks.some(rack => rack.name.endsWith(`/${name}`))) return name
  return `rack:${name.includes('/') ? '' : `${racks[0]?.name.split('/')[0] ?? ''}/`}${name}`
}
