/**
 * Generates `core/catalog/versions/default-files.json` from the default cassandra.yaml of each version. Comments are
 * removed, except for the commented-out settings that the entry points of container images also set.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * The folder in test/corpus/stock with the unmodified files of each version series. Paths are relative to the
 * repository root, where commands run.
 */
const stockFolderBySeries: Readonly<Record<string, string>> = {
  '3.11': '3.11.17',
  '4.0': '4.0.0',
  '4.1': '4.1.7',
  '5.0': '5.0.1',
  '6.0': 'trunk-20241002',
}

const entryPointSettingPattern = /^# (?:broadcast_address|broadcast_rpc_address|num_tokens|start_rpc|cluster_name):/

export function generateDefaultConfigsJson(): string {
  const files = Object.entries(stockFolderBySeries).map(([series, folder]) => [
    series,
    { usual: readSettings(folder, 'cassandra.yaml'), latest: readSettings(folder, 'cassandra_latest.yaml') },
  ])
  return `${JSON.stringify(Object.fromEntries(files), undefined, 1)}\n`
}

/** Returns the settings of a default file, or undefined if the version has no file of that name. */
function readSettings(folder: string, name: string): string | undefined {
  const text = readOptionalFile(join('test/corpus/stock', folder, name))
  return text
    ?.split('\n')
    .filter(line => entryPointSettingPattern.test(line) || !/^\s*(?:#|$)/.test(line))
    .map(line => line.replace(/\s+#.*$/, '').trimEnd())
    .concat('')
    .join('\n')
}

function readOptionalFile(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined
  }
}
