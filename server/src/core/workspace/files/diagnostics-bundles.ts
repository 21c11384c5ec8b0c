/**
 * Finds the parts of a diagnostics bundle that were not read. A collector saves metrics and the state of the host
 * beside the output that Foretell reads, and a report on the bundle would look as if it covered those too.
 */
import { unique } from '../../collections/lists.ts'
import { formatList } from '../../format/text-format.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { listSavedOutputPaths, type Snapshot } from '../snapshot.ts'

/** The commands of nodetool that collectors run, and whose output has only metrics. */
const metricsPattern = /(?:tp|cf|table|compaction|net|gc)stats|(?:proxy|table|cf)histograms|compactionhistory/

/** `seenPaths` are the files that the search came across, whether it read them or not. */
export function listUnreadBundleParts(
  snapshot: Snapshot,
  seenPaths: readonly string[],
  isExcluded: (path: string) => boolean,
): readonly NotAnalyzed[] {
  const outputFolders = new Set(listSavedOutputPaths(snapshot.clusters).map(dirName))
  const metrics = seenPaths.filter(path => outputFolders.has(dirName(path)) && metricsPattern.test(baseName(path)))
  if (metrics.length === 0) return []
  const hostFolders = new Set(
    metrics.map(dirName).map(folder => (baseName(folder) === 'nodetool' ? dirName(folder) : folder)),
  )
  const findHostFolder = (path: string): string | undefined => {
    if (path === '') return undefined
    return hostFolders.has(dirName(path)) ? dirName(path) : findHostFolder(dirName(path))
  }
  const isUnread = (path: string): boolean =>
    (snapshot.parsed.get(path)?.kind ?? 'unrecognised') === 'unrecognised' && !isExcluded(path)
  const parts = seenPaths.filter(isUnread).flatMap(path => {
    const folder = findHostFolder(path)
    return folder === undefined ? [] : path.slice(folder === '' ? 0 : folder.length + 1)
  })
  if (!metrics.some(isUnread)) return []
  // The commands of nodetool are named, and any other folder stands for its files.
  const names = unique(parts.map(part => (part.startsWith('nodetool/') ? part : part.replace(/\/.*/s, '/')))).sort()
  const reason = `Foretell reads no metrics, host state or log messages in a diagnostics bundle. It skipped ${formatList(names, 12)}. For a log, use \`foretell explain FILE\`.`
  return [{ file: metrics.find(isUnread)!, reason, affects: ['settings'] }]
}
