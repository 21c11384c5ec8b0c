/**
 * Parser for the files that build or start a container image: Dockerfiles, and scripts that modify a cassandra.yaml.
 *
 * Only the names of the settings they mention are collected. For those settings, the value in cassandra.yaml is not the
 * one that Cassandra receives.
 */

import { getLatestSettingName, listSeriesWithSetting } from '../catalog/settings-catalog.ts'
import { unique } from '../collections/lists.ts'
import { inputLimits } from '../source/limits.ts'
import { baseName, dirName, joinPath, listAncestorFolders, type SourceFile } from '../source/source-file.ts'

export interface ParsedImageScript {
  readonly kind: 'image-script'
  readonly file: SourceFile
  readonly isDockerfile: boolean
  /** The latest names of the settings that the script mentions. Empty if it does not modify cassandra.yaml. */
  readonly settings: ReadonlySet<string>
  /** The source paths that a Dockerfile copies into the image, as written. */
  readonly sources: readonly string[]
  /** The words of a script that may be paths, as written. */
  readonly paths: readonly string[]
  readonly problems: readonly never[]
}

/** Matches `Dockerfile`, `Dockerfile.db`, `Dockerfile_db`, `db.dockerfile` and `cassandra-Dockerfile`. */
export const isDockerfileName = (name: string): boolean =>
  /(?:^|[._-])(?:docker|container)file(?:[._-]|$)|(?:docker|container)file$/i.test(name) &&
  !/\.(?:dockerignore|md|rst|html|json|ya?ml|sh|go|java|[jt]s)$/i.test(name)

/** Returns whether a file may be an image script, based only on its name. */
export const mayBeImageScript = (name: string): boolean => isDockerfileName(name) || /\.(?:sh|bash)$/i.test(name)

/** The settings that the entry point of the official image can write at every start. */
export const officialImageSettings: readonly string[] =
  `rpc_address listen_address broadcast_address broadcast_rpc_address
  seed_provider cluster_name endpoint_snitch num_tokens start_rpc`.split(/\s+/)
const officialImagePattern =
  /^[ \t]*FROM[ \t]+(?:--platform=\S{1,40}[ \t]+)?(?:docker\.io\/)?(?:library\/)?cassandra(?::|@|[ \t\r]|$)/im

/** Parses a Dockerfile or script. Returns undefined if the file is unrelated to cassandra.yaml. */
export function parseImageScript(file: SourceFile): ParsedImageScript | undefined {
  const isDockerfile = isDockerfileName(baseName(file.path))
  const text = file.text.slice(0, inputLimits.scriptLength.max).replace(/^[ \t]*#.*$/gm, '')
  if (!/cassandra/i.test(text)) return undefined
  const settings = new Set(findSettingsWrittenByScript(text))
  if (isDockerfile && officialImagePattern.test(text) && !/^[ \t]*ENTRYPOINT\b/im.test(text))
    for (const name of officialImageSettings) settings.add(name)
  if (!isDockerfile && settings.size === 0) return undefined
  return {
    kind: 'image-script',
    file,
    isDockerfile,
    settings,
    sources: isDockerfile ? listCopySources(text) : [],
    paths: unique(text.replace(/["']/g, '').split(/[\s=:,;|<>]+/)).filter(word => /\/|\.ya?ml$/.test(word)),
    problems: [],
  }
}

/** Returns the latest names of the cassandra.yaml settings that a script writes. */
export function findSettingsWrittenByScript(script: string): ReadonlySet<string> {
  return new Set(writesYaml(script) ? findMentionedSettings(script) : [])
}

/** Returns whether a script mentions cassandra.yaml and also uses a text editing tool or `CASSANDRA_` variables. */
function writesYaml(text: string): boolean {
  return (
    /cassandra\.ya?ml|CASSANDRA_(?:YAML|CONF|CONFIG)\b/i.test(text) &&
    /\b(?:sed|awk|perl|yq|tee|envsubst|crudini|augtool)\b|>>|\bCASSANDRA_[A-Z]/.test(text)
  )
}

/**
 * Yields the settings that a text mentions, by name or through variables such as `CASSANDRA_NUM_TOKENS`. All names
 * related to seeds count as `seed_provider`.
 */
function* findMentionedSettings(text: string): Generator<string> {
  for (const word of new Set(text.match(/[A-Za-z][A-Za-z0-9_]{2,99}/g))) {
    const name = word.replace(/^CASSANDRA_/, '').toLowerCase()
    if (/^(?:seeds?|seed_provider|class_name)$/.test(name)) yield 'seed_provider'
    else if (name.includes('_') && listSeriesWithSetting(name).length > 0) yield getLatestSettingName(name)
  }
}

/** Returns the sources of COPY and ADD instructions, in shell or JSON form. The last argument is the destination. */
function listCopySources(text: string): readonly string[] {
  const unwrapped = text.replace(/\\\r?\n/g, ' ')
  return [...unwrapped.matchAll(/^[ \t]*(?:COPY|ADD)[ \t]+(.+)$/gim)].flatMap(match => {
    const args = (match[1]!.match(/[^\s[\],"]+/g) ?? []).filter(arg => !arg.startsWith('--'))
    return /--from=/.test(match[1]!) ? [] : args.slice(0, -1)
  })
}

/** Matches a path in an installation on the machine that runs a script, which is no folder of the workspace. */
const installationPattern = /^(?:~|\$\{?(?:HOME\b|\w{0,40}CASSANDRA))/

/**
 * Checks whether a script names a file or its folder. A path is relative to the script's folder or to one above it. A
 * variable at its start stands for that folder, and elsewhere for any name.
 */
export function namesFile({ file, paths }: ParsedImageScript, path: string): boolean {
  const folders = listAncestorFolders(file.path)
  return paths.some(written => {
    if (installationPattern.test(written)) return false
    const relative = written.replace(/^(?:\$[^/]{1,99}|\/vagrant)\//, '')
    if (relative.startsWith('/')) return false
    return folders.some(folder => {
      const pattern = joinPath(folder, relative).split('/')
      const matches = (target: readonly string[]) =>
        target.length === pattern.length &&
        pattern.some((part, i) => part === target[i]) &&
        pattern.every((part, i) => part === target[i] || /[$*]/.test(part))
      return matches(path.split('/')) || matches(dirName(path).split('/'))
    })
  })
}

/** Checks whether every cassandra.yaml that a script names is in the home folder of whoever runs it. */
export function editsOnlyHomeFolder({ paths }: ParsedImageScript): boolean {
  const yamls = paths.filter(path => /cassandra\.ya?ml$/.test(path))
  return yamls.length > 0 && yamls.every(path => /^(?:~|\$\{?HOME\b)/.test(path))
}

/**
 * Returns whether a Dockerfile copies a file into its image.
 *
 * The build context may be the Dockerfile's directory or any ancestor. With an ancestor, the source must be a specific
 * path, not the whole context.
 */
export function copiesIntoImage({ file, sources }: ParsedImageScript, path: string): boolean {
  const dockerfileFolder = dirName(file.path)
  for (let context = dockerfileFolder; ; context = dirName(context)) {
    for (const source of sources) {
      const sourcePath = joinPath(context, source.replace(/^\/+/, ''))
      if (sourcePath === context && context !== dockerfileFolder) continue
      if (matchesSource(path, sourcePath)) return true
    }
    if (context === '') return false
  }
}

/**
 * Returns whether a path matches a source: the same path, a parent directory, or a pattern with `*` in its last
 * segment.
 */
function matchesSource(path: string, sourcePath: string): boolean {
  if (sourcePath === '' || path === sourcePath || path.startsWith(`${sourcePath}/`)) return true
  const star = sourcePath.indexOf('*')
  if (star < 0) return false
  const rest = sourcePath.slice(star + 1)
  return path.startsWith(sourcePath.slice(0, star)) && (rest.includes('*') || path.endsWith(rest))
}
