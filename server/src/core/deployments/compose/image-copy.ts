/** Resolves the COPY and ADD instructions of a Dockerfile to the layers that they add. */
import { findMappedSpan, type MappedText } from '../../source/mapped-text.ts'
import { baseName, dirName, joinPath } from '../../source/source-file.ts'
import type { ContainerMount } from '../image/container-mount.ts'
import { type ComposeWorkspaceFiles, readFolderFiles } from './tracked-sources.ts'

/** The configuration folders, which exist in the base image. A file that is copied to a folder goes into it. */
const configFolderPattern = /^\/etc\/cassandra$|\/cassandra\/conf$|\$\{\w+\}$/
const configFilePattern = /^(?:cassandra|jvm)[\w.-]{0,40}\.(?:ya?ml|properties|sh|options)$/

export function resolveImageCopy(
  sources: ComposeWorkspaceFiles,
  { context, workdir }: { readonly context: string; readonly workdir: string },
  words: readonly MappedText[],
): readonly ContainerMount[] {
  const paths = words.filter(({ text }) => text !== '' && !text.startsWith('--'))
  const last = paths.at(-1)
  if (!last || paths.length < 2) return []

  // The last path is the target. It is a folder if there are several sources, or if its name shows it.
  const target = joinPath(workdir, last.text)
  const isFromContext = !words.some(({ text }) => text.startsWith('--from='))
  const isFolderTarget = paths.length > 2 || /(?:\/|^\.)$/.test(last.text) || configFolderPattern.test(target)

  return paths.slice(0, -1).flatMap((source): ContainerMount[] => {
    const layer = { isLayer: true, isReadOnly: false, span: findMappedSpan(source)! }
    const path = joinPath(context, source.text.replace(/^(?:\/+|<<-?)/, ''))
    const name = baseName(path)
    const fileTarget = isFolderTarget ? joinPath(target, name) : target

    // A here-document, as in `COPY <<EOF /etc/app.conf`, is not read.
    if (source.text.startsWith('<<')) return [{ ...layer, target: fileTarget, content: 'unknown' }]

    const file = isFromContext ? sources.byPath.get(path) : undefined
    if (file) return [{ ...layer, target: fileTarget, content: file }]
    const files = isFromContext ? readSourceFiles(sources, path) : undefined
    if (files?.size) return [{ ...layer, target, content: files }]

    // Hosts only read the files that may matter, so a missing source counts only if it can hold configuration.
    const mayBeConfigFolder =
      configFolderPattern.test(target) && /^[^.]*$|^[^.]*\*$|\*\.(?:ya?ml|properties)$/.test(name)
    return [{ ...layer, target: mayBeConfigFolder ? target : fileTarget, content: 'unknown' }]
  })
}

/** Reads a folder, or the files that match a name with one wildcard. */
function readSourceFiles(sources: ComposeWorkspaceFiles, path: string): ReturnType<typeof readFolderFiles> | undefined {
  const [prefix = '', suffix, ...rest] = baseName(path).split('*')
  if (suffix === undefined) return readFolderFiles(sources, path)
  if (rest.length > 0) return undefined
  const matches = (name: string) => !name.includes('/') && name.startsWith(prefix) && name.endsWith(suffix)
  return new Map([...readFolderFiles(sources, dirName(path))].filter(([name]) => matches(name)))
}

/** Checks whether a layer that was not read may replace a configuration file. */
export const mayHideConfig = ({ target, content }: ContainerMount): boolean =>
  content === 'unknown' && (configFolderPattern.test(target) || configFilePattern.test(baseName(target)))

/** Checks whether a layer has configuration files, but its destination depends on a variable of the base image. */
export function hasUnknownConfigTarget({ target, content }: ContainerMount): boolean {
  const names: readonly string[] = content instanceof Map ? [...content.keys()] : [baseName(target)]
  return target.includes('$') && names.some(name => configFilePattern.test(name))
}
