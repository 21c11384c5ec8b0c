/**
 * Which releases a cassandra.yaml may be for: a marker comment, else the lines that take every key, narrowed by the
 * names of JVM files and folders.
 */

import { memo } from '../../cache/memo.ts'
import { linesBefore, linesBetween, linesSince, parseRelease, type Release } from '../../catalog/release.ts'
import { newestStableLine, previewLines, type ReleaseLine, releaseLines } from '../../catalog/releases/release-lines.ts'
import { acceptsKey } from '../../catalog/settings-catalogue.ts'
import { withoutTemplateSuffix } from '../../source/placeholder.ts'
import { baseName } from '../../source/source-file.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { type MappingKeys, tableOf } from '../../syntax/yaml/yaml-tree.ts'

const marker = /^[ \t]*#[ \t]*foretell:[ \t]*cassandra[ \t]+([\w.-]+)[ \t]*\r?$/m

/**
 * A comment `# foretell: cassandra 4.1` in the file; undefined when there is none or it names no line that is judged.
 */
export const statedByComment: (yaml: ParsedCassandraYaml) => Release | undefined = memo(yaml => {
  const found = yaml.file.text.includes('foretell:') ? marker.exec(yaml.file.text) : null
  return found ? parseRelease(found[1]!) : undefined
})

interface Acceptance {
  readonly line: ReleaseLine
  readonly unknown: number
}

/** How many top-level keys each line does not know. */
export const unknownKeysByLine = (yaml: ParsedCassandraYaml): readonly Acceptance[] =>
  acceptanceOf(tableOf(yaml.root).keys)

const acceptanceOf = memo(({ last }: MappingKeys) => {
  const judged = [...last.keys()].filter(key => releaseLines.some(line => acceptsKey(line, key)))
  return releaseLines.map(line => ({ line, unknown: judged.filter(key => !acceptsKey(line, key)).length }))
})

/**
 * Lines that a file name speaks for: `jvm.options` 3.x, `jvm8-…` 4.x, `jvm11-…` 4.0 and later, `jvm17-…` 5.0 and later.
 */
function linesOfName(path: string): readonly ReleaseLine[] | undefined {
  const name = baseName(path).toLowerCase()
  if (/^jvm\.options$/.test(name)) return linesBefore('4.0')
  const java = /^jvm(\d+)?-(?:server|clients)\.options$/.exec(name)
  if (!java) return undefined
  if (java[1] === undefined) return linesSince('4.0')
  const version = Number(java[1])
  if (version === 8) return linesBetween('4.0', '5.0')
  if (version === 11) return linesSince('4.0')
  if (version === 17) return linesSince('5.0')
  return linesSince('6.0')
}

/**
 * The release that a file's own words and keys speak for. Total: without any evidence every line is possible and the
 * newest stable is shown.
 */
export function inferRelease(yaml: ParsedCassandraYaml | undefined, filePaths: readonly string[] = []): Release {
  const stated = yaml ? statedByComment(yaml) : undefined
  if (stated) return stated
  let candidates: readonly ReleaseLine[] = releaseLines
  if (yaml?.root) {
    const accepted = unknownKeysByLine(yaml)
    const fewest = Math.min(...accepted.map(one => one.unknown))
    candidates = accepted.filter(one => one.unknown === fewest).map(one => one.line)
  }
  for (const path of filePaths) {
    const lines = linesOfName(path)
    const narrowed = lines ? candidates.filter(line => lines.includes(line)) : candidates
    if (narrowed.length > 0) candidates = narrowed
  }
  // What the keys rule out, a name does not bring back.
  const named = yaml ? releaseInPath(yaml.file.path) : undefined
  if (named && candidates.length > 1 && candidates.includes(named.line)) return releaseOf([named.line], named.segment)
  return releaseOf(candidates)
}

const releaseName = /^(?:(?:apache[-_])?cassandra[-_@]?)?v?(\d{1,2}\.\d{1,2})(?:\.(?:\d{1,3}|x))?(?:[-_][\w.]{0,40})?$/i

/**
 * The line that a folder (the nearest first) or the file's own name speaks of: `5.0`, `4.1.10`, `v4.0`,
 * `apache-cassandra-3.11.17`, `cassandra-4.1.yaml`.
 */
export function releaseInPath(path: string): { readonly line: ReleaseLine; readonly segment: string } | undefined {
  const segments = withoutTemplateSuffix(path)
    .replace(/\.ya?ml$/i, '')
    .split('/')
  for (const segment of segments.toReversed()) {
    const numbers = releaseName.exec(segment)?.[1]
    const line = numbers === undefined ? undefined : parseRelease(numbers)?.line
    if (line !== undefined) return { line, segment }
  }
  return undefined
}

function releaseOf(candidates: readonly ReleaseLine[], namedBy?: string): Release {
  const stable = candidates.filter(line => !previewLines.includes(line))
  const line = stable.at(-1) ?? candidates.at(-1) ?? newestStableLine
  return {
    stated: false,
    line,
    candidates: candidates.length > 0 ? candidates : releaseLines,
    ...(namedBy === undefined ? {} : { namedBy }),
  }
}

/**
 * The release of nodes that share one: the lines possible for all of them, else for most. Undefined when nothing is
 * given.
 */
export function narrowRelease(releases: readonly Release[]): Release | undefined {
  if (releases.length === 0) return undefined
  const stated = releases.find(release => release.stated)
  if (stated) return stated
  const votes = releaseLines.map(line => ({
    line,
    count: releases.filter(release => release.candidates.includes(line)).length,
  }))
  const most = Math.max(...votes.map(vote => vote.count))
  const shared = releaseOf(votes.filter(vote => vote.count === most).map(vote => vote.line))
  const namedBy = releases.find(release => release.line === shared.line && release.namedBy !== undefined)?.namedBy
  return namedBy !== undefined && shared.candidates.length === 1 ? releaseOf(shared.candidates, namedBy) : shared
}

/**
 * What holds whichever candidate the release is: `judge` answers for each line with things that have a key; kept are
 * those of the shown line that every other candidate gives too. Of a stated release simply the answers of its line.
 */
export function heldInEveryCandidate<T>(
  release: Release,
  judge: (line: ReleaseLine) => Iterable<T>,
  keyOf: (one: T) => string,
): readonly T[] {
  const shown = [...judge(release.line)]
  if (release.stated || release.candidates.length < 2) return shown
  let kept = shown
  for (const line of release.candidates) {
    if (line === release.line || kept.length === 0) continue
    const keys = new Set([...judge(line)].map(keyOf))
    kept = kept.filter(one => keys.has(keyOf(one)))
  }
  return kept
}
