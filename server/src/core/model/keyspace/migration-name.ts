/** Reads the place of a CQL script in a history of migrations from its path. */

import { LruCache } from '../../cache/lru-cache.ts'
import { type MigrationToolName, migrationToolNames, migrationTools } from '../../catalog/migration-tools.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'

export interface MigrationName {
  /** The folder of the history. */
  readonly folder: string
  /** Equal for equal versions: `V01_2_0__x.cql` and `V1.2__y.cql` both have `1.2`. */
  readonly version: string
  /** The version is one small number, so it shows whether scripts are missing. Timestamps and `1.2` do not. */
  readonly isConsecutive: boolean
  readonly description: string
  /** The tool whose naming scheme the path follows. Each of them refuses two scripts with one version. */
  readonly tool: MigrationToolName | undefined
}

/** Each pattern captures the version. A tool without a scheme of its own is known by its folder. */
const namingSchemes: readonly {
  readonly tool?: MigrationToolName
  readonly pattern: RegExp
  readonly folder?: string
}[] = [
  ...migrationToolNames.map(tool => {
    const { ownNamePattern, namePattern, defaultFolder = '' } = migrationTools[tool]
    return { tool, pattern: ownNamePattern ?? namePattern, folder: defaultFolder }
  }),
  { pattern: /^v?(\d{1,40}(?:[._-]\d{1,40}(?![a-z\d])){0,9})/i },
]

/**
 * Temporal and Cadence keep the scripts of a version in `versioned/v1.4/`, and other tools in `migrations/004_name/`.
 */
const historyFolderPattern = /migrat|^versioned$/i

/** A date such as 240131 is the smallest timestamp. */
const maxConsecutiveNumber = 99_999

export function normalizeVersion(digits: string): string {
  const parts = digits.split(/[._-]/).map(part => part.replace(/^0+/, '') || '0')
  return parts.slice(0, Math.max(1, parts.findLastIndex(part => part !== '0') + 1)).join('.')
}

function parseMigrationName(path: string): MigrationName | undefined {
  const name = baseName(path)
  for (const { tool, pattern, folder = '' } of namingSchemes) {
    const digits = pattern.exec(name)?.[1]
    if (digits === undefined || !dirName(path).endsWith(folder)) continue
    return {
      folder: dirName(path),
      version: normalizeVersion(digits),
      isConsecutive: /^\d+$/.test(digits) && Number(digits) <= maxConsecutiveNumber,
      description: name.slice(name.indexOf(digits) + digits.length),
      tool,
    }
  }
  return undefined
}

const names = new LruCache<string, MigrationName | false>(50_000)

/** Returns undefined for a script without a version in its name or in that of its folder. */
export function findMigrationName(path: string): MigrationName | undefined {
  let name = names.get(path)
  if (name === undefined) {
    const isInHistory = historyFolderPattern.test(baseName(dirName(dirName(path))))
    const byFolder = isInHistory ? parseMigrationName(dirName(path)) : undefined
    name = parseMigrationName(path) ?? (byFolder ? { ...byFolder, tool: undefined } : false)
    names.set(path, name)
  }
  return name || undefined
}

/** Only the scripts of one history have a known order. Any other script is a sequence of its own. */
export function getSequence(path: string): string {
  const name = findMigrationName(path)
  return name ? `${name.folder}/` : path
}

/** Orders scripts by path, and those of one history by version. */
export function compareScriptPaths(a: string, b: string): number {
  if (a === b) return 0

  const getVersion = (path: string) => findMigrationName(path)?.version ?? ''
  const [first, second] = [getSequence(a), getSequence(b)]
  if (first !== second) return compareNaturally(first, second)
  return compareNaturally(getVersion(a), getVersion(b)) || compareNaturally(a, b)
}

/** Checks whether the name shows a tool that stores a checksum of the script. */
export function hasChecksum(path: string): boolean {
  const tool = findMigrationName(path)?.tool
  return tool !== undefined && migrationTools[tool].repairCommand !== undefined
}

/** Flyway runs a script such as `R__views.cql` again whenever its checksum changes. */
export const isRepeatableScript = (path: string): boolean => baseName(path).startsWith('R__')
