/**
 * Marks the settings that a container image's scripts overwrite in cassandra.yaml.
 *
 * The file that is copied into an image is not the file that Cassandra reads. Every setting that the scripts mention is
 * unknown, whether or not the file sets it.
 */

import { listCopiedNodeFiles } from '../../model/node/non-node-files.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { copiesIntoImage, editsOnlyHomeFolder, namesFile, type ParsedImageScript } from '../../syntax/image-script.ts'
import { markSettingsUnknown } from '../../syntax/image-settings.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'

/** Returns the files, with the settings that image scripts overwrite marked as unknown in each cassandra.yaml. */
export function applyImageScripts(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const scripts = files.filter((file): file is ParsedImageScript => file.kind === 'image-script')
  if (scripts.length === 0) return files
  const copied = listCopiedNodeFiles(files)
  return files.map(file => {
    if (file.kind !== 'cassandra-yaml') return file
    const own = copied.includes(file.file.path) ? scripts.filter(({ isDockerfile }) => !isDockerfile) : scripts
    const names = new Set(findRelatedScripts(file, own).flatMap(({ settings }) => [...settings]))
    return names.size === 0 ? file : markSettingsUnknown(file, names)
  })
}

/** Finds the scripts in the file's folder, and those that go into an image with it or prepare it for one. */
function findRelatedScripts(
  { file }: ParsedCassandraYaml,
  scripts: readonly ParsedImageScript[],
): readonly ParsedImageScript[] {
  const dockerfiles = scripts.filter(script => script.isDockerfile && copiesIntoImage(script, file.path))
  return scripts.filter(script => {
    if (script.isDockerfile) return dockerfiles.includes(script)
    const { path } = script.file
    if (dirName(path) === dirName(file.path) && !editsOnlyHomeFolder(script)) return true
    return dockerfiles.some(
      dockerfile =>
        copiesIntoImage(dockerfile, path) ||
        dockerfile.file.text.includes(baseName(path)) ||
        namesFile(script, file.path),
    )
  })
}
