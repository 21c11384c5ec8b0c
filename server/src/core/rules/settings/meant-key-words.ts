/** Which setting somebody meant who wrote a key that no release has. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memo, once } from '../../cache/memo.ts'
import { type ReleaseLine, releaseLines } from '../../catalog/releases/release-lines.ts'
import {
  classShape,
  findProperty,
  linesAccepting,
  newestName,
  topClass,
  topKeys,
} from '../../catalog/settings-catalogue.ts'
import type { Node } from '../../model/node/node.ts'
import { loadRefusalsOf } from '../../model/node/settings-verdict.ts'
import { editDistance } from '../../strings/nearest-name.ts'
import type { LoadRefusal } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { impostorOf } from './impostors-table.ts'

export interface MeantKeys {
  readonly names: readonly string[]
  /** Only the spelling differs; else the written key is a part of the name. */
  readonly isCertain: boolean
}

/** The last key of a refused path, or the whole of a dotted one at the top. */
export function refusedKey({ owner, path }: LoadRefusal): string {
  return owner === topClass ? path : path.slice(path.lastIndexOf('.') + 1)
}

/** Some release takes the key in this place: it is no misspelt one. */
export function isKeyOfSomeRelease(refusal: LoadRefusal): boolean {
  return linesWithKey(refusal).length > 0
}

/** The lines that take a refused key in its place. */
export function linesWithKey(refusal: LoadRefusal): readonly ReleaseLine[] {
  const key = refusedKey(refusal)
  if (refusal.owner === topClass) return key.includes('.') ? [] : linesAccepting(key)
  return releaseLines.filter(line => keysOf(line, refusal.owner, refusal.path).includes(key))
}

const keysAtTop = once(() => new Map(releaseLines.map(line => [line, topKeys(line)])))

/** Keys of the block that a path ends in. Its class may have another name in another release. */
function keysOf(line: ReleaseLine, owner: string, path: string): readonly string[] {
  if (owner === topClass) return keysAtTop().get(line)!
  const shape = classShape(line, classOfBlock(line, path) ?? owner)
  return shape ? keysOfShape(shape) : noKeys
}

const noKeys: readonly string[] = []
const keysOfShape = memo(({ properties, replaced }: NonNullable<ReturnType<typeof classShape>>) => [
  ...Object.keys(properties),
  ...Object.keys(replaced ?? {}),
])

function classOfBlock(line: ReleaseLine, path: string): string | undefined {
  return path
    .split('.')
    .slice(0, -1)
    .reduce<string | undefined>((owner, key) => owner && findProperty(line, owner, key)?.type, topClass)
}

const nothing: MeantKeys = { names: [], isCertain: false }

/** Keys that the release has and that a refused one is likely to stand for. */
export function meantKeys(refusal: LoadRefusal, line: ReleaseLine): MeantKeys {
  const key = refusedKey(refusal)
  if (key.length > 100 || (refusal.owner === topClass && impostorOf(key))) return nothing
  return meantAmong(keysOf(line, refusal.owner, refusal.path))(key)
}

/** A slip in a template is on every host. */
const meantAmong = memo((keys: readonly string[]) => memoizeByText(50_000, key => meantBy(key, keys)))

function meantBy(key: string, keys: readonly string[]): MeantKeys {
  const near = lookAlike(key, keys)
  // Signs of a template and control characters are no slip of the hand.
  if (near !== undefined) return { names: [near], isCertain: !/[{}<>%$\0-\x1f]/.test(key) }
  const longer = new Set(keys.filter(name => isPartOf(key, name)).map(name => presentName(name, keys)))
  return longer.size === 0 || longer.size > 2 ? nothing : { names: [...longer], isCertain: false }
}

/** `inter_dc_stream_throughput` begins `inter_dc_stream_throughput_outbound` as a whole word. */
function isPartOf(key: string, name: string): boolean {
  return key.length > 3 && name.includes(key) && (name.startsWith(`${key}_`) || name.endsWith(`_${key}`))
}

function presentName(name: string, keys: readonly string[]): string {
  const newest = newestName(name)
  return keys.includes(newest) ? newest : name
}

const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[-_. ]/g, '')
const lettersOfAll = memo((names: readonly string[]) => names.map(lettersOf))

/** The same letters but for case, `-` and `_`; else at most two changes, and only one name so near. */
function lookAlike(key: string, names: readonly string[]): string | undefined {
  const wanted = lettersOf(key)
  const letters = lettersOfAll(names)
  const same = names.filter((_, i) => letters[i] === wanted)
  if (same.length === 1) return same[0]
  const lower = key.toLowerCase()
  let best: string | undefined
  let least = wanted.length < 5 ? 2 : 3
  for (const name of names) {
    const changes = editDistance(lower, name, least)
    if (changes < least) {
      best = name
      least = changes
    }
  }
  return best
}

/** A file with more unknown keys is not misspelt, but none of Cassandra's. */
const mostMisspelt = 500

/** Settings of a node that stand under a misspelt key: they are not missing. */
export const misspeltSettings: (node: Node) => ReadonlySet<string> = memo(
  node =>
    new Set(
      loadRefusalsOf(node)
        .slice(0, mostMisspelt)
        .flatMap(refusal =>
          refusal.kind === 'unknown-key' && !isKeyOfSomeRelease(refusal)
            ? meantKeys(refusal, node.release.line).names
            : [],
        ),
    ),
)
