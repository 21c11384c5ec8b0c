/** Distinguishes custom cluster names from the default name, which unrelated clusters share. */
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'

export const defaultClusterName = 'Test Cluster'
/** The identifier of a cluster whose `cluster_name` is not known, in JSON and for `--cluster`. */
export const unknownClusterName = 'name-unknown'

/** The identifiers of a cluster of which the files have only a schema, and of one that only foretell.yaml describes. */
export const schemaClusterName = 'sketch'
export const statedClusterName = 'stated'

/** What people read for the names that Foretell gives. */
const shownNames = [
  [unknownClusterName, 'unnamed'],
  [schemaClusterName, 'unnamed'],
  [statedClusterName, 'in foretell.yaml'],
] as const

const isUnknownName = (name: string): boolean =>
  name === unknownClusterName || name.startsWith(`${unknownClusterName} (`)

/**
 * Returns a cluster's name as people read it after the word "cluster" or in a list: `orders`, `(unnamed)`, or
 * `(unnamed, staging)` if a folder or node tells it from others.
 */
export function formatClusterName(name: string): string {
  for (const [identifier, shown] of shownNames) {
    if (name === identifier) return `(${shown})`
    if (name.startsWith(`${identifier} (`)) return name.replace(`${identifier} (`, `(${shown}, `)
  }
  return name
}

/**
 * Returns a name for a heading, or undefined if Foretell has made it up. Of a path that tells namesakes apart, only the
 * folders that differ stay: `orders (overlays/staging/db)` becomes `orders (staging)`.
 */
export function chooseClusterTitle(name: string, all: readonly string[]): string | undefined {
  if (formatClusterName(name) !== name) return undefined

  const split = (text: string) => {
    const open = text.endsWith(')') ? text.indexOf(' (') : -1
    if (open < 0) return { stem: text, folders: [''] }
    return { stem: text.slice(0, open), folders: text.slice(open + 2, -1).split('/') }
  }
  const { stem, folders } = split(name)
  const namesakes = all.map(split).filter(other => other.stem === stem)
  const own = folders.filter(folder => !namesakes.every(other => other.folders.includes(folder)))
  return own.length > 0 && folders.length > 1 ? `${stem} (${own.join('/')})` : name
}

/** Returns a cluster's name in baselines and suppressions, which store an unknown name as the default one. */
export function toStoredClusterName(name: string): string {
  return isUnknownName(name) ? name.replace(unknownClusterName, defaultClusterName) : name
}

/** Returns the node's cluster name, or undefined if the name is the default or unknown. */
export function findCustomClusterName({ clusterName }: Node): string | undefined {
  const name = knownValue(clusterName)
  return name === defaultClusterName ? undefined : name
}
