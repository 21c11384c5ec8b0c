/**
 * A cassandra.yaml that goes into a container image is not what Cassandra gets: the image's scripts write into it. The
 * settings that they name are unknown, whether the file has them or not.
 */

import { memoByKey } from '../cache/memo.ts'
import { newestName } from '../catalog/settings-catalogue.ts'
import { folderOf, isInFolder } from '../source/source-file.ts'
import { type ParsedImageScript, putsIntoImage } from '../syntax/image-script.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../syntax/parsed-file.ts'
import type { YamlEntry } from '../syntax/yaml/yaml-tree.ts'

/** The files, each cassandra.yaml of an image with what its scripts leave of it. */
export function withImageScripts(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const scripts = files.filter((file): file is ParsedImageScript => file.kind === 'image-script')
  if (scripts.length === 0) return files
  return files.map(file => {
    if (file.kind !== 'cassandra-yaml') return file
    const names = new Set(scriptsOf(file, scripts).flatMap(({ settings }) => [...settings]))
    return names.size === 0 ? file : rewritten(file, [...names].sort().join(' '))
  })
}

/** Those that lie beside the file, and those of the image that it goes into. */
function scriptsOf({ file }: ParsedCassandraYaml, scripts: readonly ParsedImageScript[]): readonly ParsedImageScript[] {
  const images = scripts.filter(script => script.isDockerfile && putsIntoImage(script, file.path))
  return scripts.filter(script => {
    if (script.isDockerfile) return images.includes(script)
    const { path } = script.file
    if (folderOf(path) === folderOf(file.path)) return true
    return images.some(image => isInFolder(path, folderOf(image.file.path)) || putsIntoImage(image, path))
  })
}

const rewritten = memoByKey((yaml: ParsedCassandraYaml, names: string): ParsedCassandraYaml => {
  const keysElsewhere = new Set(names.split(' '))
  const unknownEntry = (entry: YamlEntry): YamlEntry => {
    if (!keysElsewhere.has(newestName(entry.key.text))) return entry
    const { file } = yaml
    const { start, end } = entry.value?.span ?? { start: entry.span.end, end: entry.span.end }
    const text = file.text.slice(start, end)
    return { ...entry, value: { kind: 'scalar', text, style: 'plain', placeholder: true, span: { file, start, end } } }
  }
  const root = yaml.root && { ...yaml.root, entries: yaml.root.entries.map(unknownEntry) }
  return { ...yaml, root, keysElsewhere }
})
