/** The names of clusters whose files give none: the default name of Cassandra, and those that Foretell makes up. */

import type { ProjectConfig } from '../../project-config/project-config.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'

export const defaultClusterName = 'Test Cluster'

/** The name of a cluster whose `cluster_name` is not known, or of which the files have only a schema. */
export const unnamedClusterName = 'unnamed'

/** The name of a cluster that only foretell.yaml describes. */
export const statedClusterName = 'foretell.yaml'

/** A stored foretell.yaml may call such a cluster by its `former` name. */
const placeholders = {
  unknown: { name: unnamedClusterName, former: 'name-unknown' },
  schema: { name: unnamedClusterName, former: 'sketch' },
  stated: { name: statedClusterName, former: 'stated' },
} as const

/** What baselines and suppressions have in place of a name. They have no name for a cluster without nodes. */
const storedStems = new Map<string, string>([
  [placeholders.unknown.name, defaultClusterName],
  [placeholders.unknown.former, defaultClusterName],
  [placeholders.stated.name, placeholders.stated.former],
])

/** The stem of `orders (staging)` is `orders`. */
const getStem = (name: string): string => name.split(' (', 1)[0]!

/** Names a cluster whose files give no name. It keeps a former name that foretell.yaml has, so those entries apply. */
export function choosePlaceholderName(kind: keyof typeof placeholders, { clusters, nodes }: ProjectConfig): string {
  const { name, former } = placeholders[kind]
  const used = [...clusters.keys(), ...[...nodes.values()].flatMap(({ cluster }) => cluster ?? [])]
  return used.some(other => getStem(other) === former) ? former : name
}

/** Returns a name for a heading, or undefined if Foretell has made it up. */
export function chooseClusterTitle(name: string, all: readonly string[]): string | undefined {
  return [unnamedClusterName, statedClusterName].includes(getStem(name)) ? undefined : shortenClusterName(name, all)
}

/**
 * Of a path that tells namesakes apart, keeps only what differs: `orders (overlays/staging/db)` becomes
 * `orders (staging)`. The result is unique among `all` names and their short forms.
 */
export function shortenClusterName(name: string, all: readonly string[]): string {
  const stem = getStem(name)
  const namesakes = all.filter(other => getStem(other) === stem && other.endsWith(')'))
  const paths = namesakes.map(other => other.slice(stem.length + 2, -1).split('/'))
  const count = (folder: string) => paths.filter(path => path.includes(folder)).length

  // One folder is enough if each namesake has one of its own, and best if it names an environment.
  const own = paths.map(path => path.filter(folder => count(folder) === 1))
  const details = own.every(({ length }) => length > 0)
    ? own.map(folders => folders.find(folder => detectEnvironment(folder)) ?? folders[0]!)
    : paths.map(path => path.filter(folder => count(folder) < paths.length).join('/'))

  const short = details.map((detail, index) => (detail === '' ? namesakes[index]! : `${stem} (${detail})`))
  const isTaken = (text: string, index: number) =>
    short.indexOf(text) !== index || (text !== namesakes[index] && namesakes.includes(text))
  return (namesakes.length > 1 && !short.some(isTaken) && short[namesakes.indexOf(name)]) || name
}

/** Returns a cluster's name in baselines and suppressions, whose spelling must not change. */
export function toStoredClusterName(name: string): string {
  const stem = getStem(name)
  return (storedStems.get(stem) ?? stem) + name.slice(stem.length)
}

/** Returns the node's cluster name, or undefined if the name is the default or unknown. */
export function findCustomClusterName({ clusterName }: Node): string | undefined {
  const name = knownValue(clusterName)
  return name === defaultClusterName ? undefined : name
}
