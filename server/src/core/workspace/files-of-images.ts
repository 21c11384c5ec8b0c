/**
 * A cassandra.yaml that goes into a container image is not what Cassandra gets: the image's scripts write into it. The
 * settings that they name are unknown, whether the file has them or not.
 */

import { memoizeByKey } from '../cache/memo.ts'
import { getLatestSettingName } from '../catalog/settings-catalogue.ts'
import { dirName, isInFolder } from '../source/source-file.ts'
import { copiesIntoImage, type ParsedImageScript } from '../syntax/image-script.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlEntry } from '../syntax/yaml/yaml-tree.ts'

/** The files, each cassandra.yaml of an image with what its scripts leave of it. */
export function applyImageScripts(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const scripts = files.filter((file): file is ParsedImageScript => file.kind === 'image-script')
  if (scripts.length === 0) return files
  return files.map(file => {
    if (file.kind !== 'cassandra-yaml') return file
    const names = new Set(findRelatedScripts(file, scripts).flatMap(({ settings }) => [...settings]))
    return names.size === 0 ? file : markSettingsUnknown(file, [...names].sort().join(' '))
  })
}

/** Those that lie beside the file, and those of the image that it goes into. */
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
