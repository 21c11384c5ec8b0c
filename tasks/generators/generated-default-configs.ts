/**
 * Generates `core/catalog/versions/default-files.json` from the default cassandra.yaml of each version. Comments are
 * removed, except for the commented-out settings that the entry points of container images also set.
 *
 * `shipped-comments.json` beside it has a checksum of each comment line in the default files of all releases.
 *
 * The input comes from the corpus, so this runs in `npm run catalogue -- settings` and not in `npm run generate`.
 */

import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { hashComment } from '../../server/src/core/workspace/mending/shipped-comments.ts'
import type { FileCollection } from '../../test/support/read-corpus.ts'

export const defaultConfigsPath = 'server/src/core/catalog/versions/default-files.json'
export const shippedCommentsPath = 'server/src/core/catalog/versions/shipped-comments.json'

/** The folder below `stock` in the corpus with the unmodified files of each version series. */
const stockFolderBySeries: Readonly<Record<string, string>> = {
  '3.11': '3.11.17',
  '4.0': '4.0.0',
  '4.1': '4.1.7',
  '5.0': '5.0.1',
  '6.0': 'trunk-20241002',
}

const entryPointSettingPattern = /^# (?:broadcast_address|broadcast_rpc_address|num_tokens|start_rpc|cluster_name):/

export function generateDefaultConfigsJson(corpus: FileCollection): string {
  const files = Object.entries(stockFolderBySeries).map(([series, folder]) => {
    const stock = corpus.read(`stock/${folder}`)
    return [
      series,
      {
        usual: extractSettings(stock, 'cassandra.yaml'),
        latest: extractSettings(stock, 'cassandra_latest.yaml'),
        quantities: extractQuantities(stock),
      },
    ]
  })
  return `${JSON.stringify(Object.fromEntries(files), undefined, 1)}\n`
}

export function generateShippedCommentsJson(corpus: FileCollection): string {
  const comments = corpus.read('stock').flatMap(({ text }) => [...text.matchAll(/#(.*)/g)].map(match => match[1]!))
  return `${JSON.stringify([...new Set(comments.map(hashComment))].sort().join(' '))}\n`
}

function extractQuantities(files: readonly SourceFile[]): Readonly<Record<string, string>> {
  const { text } = files.find(({ path }) => path === 'cassandra.yaml')!
  const lines = text.matchAll(/^(?:# ?)?(\w+): ([1-9]\d*(?:ms|[smhd]|(?:[KMG]i)?B(?:\/s)?))(?: +#.*)?$/gm)
  return Object.fromEntries([...lines].map(([, name, value]) => [name!, value!]))
}

/** Returns the settings of a default file, or undefined if the version has no file of that name. */
function extractSettings(files: readonly SourceFile[], name: string): string | undefined {
  return files
    .find(({ path }) => path === name)
    ?.text.split('\n')
    .filter(line => entryPointSettingPattern.test(line) || !/^\s*(?:#|$)/.test(line))
    .map(line => line.replace(/\s+#.*$/, '').trimEnd())
    .concat('')
    .join('\n')
}
