/** Makes the settings of a cassandra.yaml unknown that an entry point or a script overwrites. */

import { memoizeByKey } from '../cache/memoize.ts'
import { getLatestSettingName } from '../catalog/settings-catalog.ts'
import type { ParsedCassandraYaml } from './parsed-file.ts'
import type { YamlEntry } from './yaml/yaml-tree.ts'

/** `names` are the latest names. Returns the same object for the same file and names. */
export const markSettingsUnknown = (yaml: ParsedCassandraYaml, names: Iterable<string>): ParsedCassandraYaml =>
  markSettings(yaml, [...new Set([...names, ...(yaml.keysSetByImage ?? [])])].sort().join(' '))

const markSettings = memoizeByKey((yaml: ParsedCassandraYaml, names: string): ParsedCassandraYaml => {
  const keysSetByImage = new Set(names.split(' '))
  const markEntry = (entry: YamlEntry): YamlEntry => {
    if (!keysSetByImage.has(getLatestSettingName(entry.key.text))) return entry
    const { file } = yaml
    const { start, end } = entry.value?.span ?? { start: entry.span.end, end: entry.span.end }
    const text = file.text.slice(start, end)
    return { ...entry, value: { kind: 'scalar', text, style: 'plain', placeholder: true, span: { file, start, end } } }
  }
  const root = yaml.root && { ...yaml.root, entries: yaml.root.entries.map(markEntry) }
  return { ...yaml, root, keysSetByImage }
})
