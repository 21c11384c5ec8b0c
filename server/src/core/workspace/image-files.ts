/**
 * Marks the settings that a container image's scripts overwrite in cassandra.yaml.
 *
 * The file that is copied into an image is not the file that Cassandra reads. Every setting that the scripts mention is
 * unknown, whether or not the file sets it.
 */

import { memoizeByKey } from '../cache/memoize.ts'
import { getLatestSettingName } from '../catalog/settings-catalog.ts'
import { dirName, isInFolder } from '../source/source-file.ts'
import { copiesIntoImage, type ParsedImageScript } from '../syntax/image-script.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlEntry } from '../syntax/yaml/yaml-tree.ts'

/** Returns the files, with the settings that image scripts overwrite marked as unknown in each cassandra.yaml. */
export function applyImageScripts(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const scripts = files.filter((file): file is ParsedImageScript => file.kind === 'image-script')
  if (scripts.length === 0) return files
  return files.map(file => {
    if (file.kind !== 'cassandra-yaml') return file
    const names = new Set(findRelatedScripts(file, scripts).flatMap(({ settings }) => [...settings]))
    return names.size === 0 ? file : markSettingsUnknown(file, [...names].sort().join(' '))
  })
}

/** Finds the scripts that are in the file's folder or belong to an image that the file is copied into. */
function findRelatedScripts(
  { file }: ParsedCassandraYaml,
  scripts: readonly ParsedImageScript[],
): readonly ParsedImageScript[] {
  const dockerfiles = scripts.filter(script => script.isDockerfile && copiesIntoImage(script, file.path))
  return scripts.filter(script => {
    if (script.isDockerfile) return dockerfiles.includes(script)
    const { path } = script.file
    if (dirName(path) === dirName(file.path)) return true
    return dockerfiles.some(
      dockerfile => isInFolder(path, dirName(dockerfile.file.path)) || copiesIntoImage(dockerfile, path),
    )
  })
}

const markSettingsUnknown = memoizeByKey((yaml: ParsedCassandraYaml, names: string): ParsedCassandraYaml => {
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
