/**
 * What builds or starts a container image: Dockerfiles, and scripts that write into a cassandra.yaml. Only the settings
 * that they name count: what the file says of those is not what Cassandra gets.
 */
import { getLatestSettingName, listSeriesWithSetting } from '../catalog/settings-catalogue.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../source/source-file.ts'

export interface ParsedImageScript {
  readonly kind: 'image-script'
  readonly file: SourceFile
  readonly isDockerfile: boolean
  /** Newest names of the settings that it names; none when it leaves cassandra.yaml alone. */
  readonly settings: ReadonlySet<string>
  /** What a Dockerfile puts into the image, as written. */
  readonly sources: readonly string[]
  readonly problems: readonly never[]
}

/** By name only: whether a file may be one. */
export function mayBeImageScript(name: string): boolean {
  return /^(?:dockerfile|containerfile)(?:[.-][\w.-]+)?$|\.dockerfile$|\.(?:sh|bash)$/i.test(name)
}

/** Scripts are small; of anything bigger only the beginning is read. */
const maxScanLength = 200_000

/** What the official image's entry point writes at every start. */
const officialImageSettings = `rpc_address listen_address broadcast_address broadcast_rpc_address seed_provider
  cluster_name endpoint_snitch num_tokens start_rpc`.split(/\s+/)
const officialImagePattern =
  /^[ \t]*FROM[ \t]+(?:--platform=\S{1,40}[ \t]+)?(?:docker\.io\/)?(?:library\/)?cassandra(?::|@|[ \t\r]|$)/im

/** Undefined when it has nothing to do with a cassandra.yaml. */
export function parseImageScript(file: SourceFile): ParsedImageScript | undefined {
  const isDockerfile = /dockerfile|containerfile/i.test(baseName(file.path))
  const text = file.text.slice(0, maxScanLength).replace(/^[ \t]*#.*$/gm, '')
  if (!/cassandra/i.test(text)) return undefined
  const settings = new Set(findWrittenSettings(text))
  if (isDockerfile && officialImagePattern.test(text) && !/^[ \t]*ENTRYPOINT\b/im.test(text))
    for (const name of officialImageSettings) settings.add(name)
  if (!isDockerfile && settings.size === 0) return undefined
  return {
    kind: 'image-script',
    file,
    isDockerfile,
    settings,
    sources: isDockerfile ? listCopySources(text) : [],
    problems: [],
  }
}

/** Newest names of the settings of a cassandra.yaml that a script writes. */
export function findWrittenSettings(script: string): ReadonlySet<string> {
  return new Set(writesYaml(script) ? findMentionedSettings(script) : [])
}

/** It names the file and has a tool that changes text, or variables that are meant for it. */
function writesYaml(text: string): boolean {
  return (
    /cassandra\.ya?ml|CASSANDRA_(?:YAML|CONF|CONFIG)\b/i.test(text) &&
    /\b(?:sed|awk|perl|yq|tee|envsubst|crudini|augtool)\b|>>|\bCASSANDRA_[A-Z]/.test(text)
  )
}

/** Settings by their own names, by variables such as `CASSANDRA_NUM_TOKENS`, and the seeds by any of theirs. */
function* findMentionedSettings(text: string): Generator<string> {
  for (const word of new Set(text.match(/[A-Za-z][A-Za-z0-9_]{2,99}/g))) {
    const name = word.replace(/^CASSANDRA_/, '').toLowerCase()
    if (/^(?:seeds?|seed_provider|class_name)$/.test(name)) yield 'seed_provider'
    else if (name.includes('_') && listSeriesWithSetting(name).length > 0) yield getLatestSettingName(name)
  }
}

/** The first words of COPY and ADD, in both forms; the last one is where they go. */
function listCopySources(text: string): readonly string[] {
  const unwrapped = text.replace(/\\\r?\n/g, ' ')
  return [...unwrapped.matchAll(/^[ \t]*(?:COPY|ADD)[ \t]+(.+)$/gim)].flatMap(match => {
    const args = (match[1]!.match(/[^\s[\],"]+/g) ?? []).filter(arg => !arg.startsWith('--'))
    return /--from=/.test(match[1]!) ? [] : args.slice(0, -1)
  })
}

/**
 * Whether a Dockerfile puts a file into its image. The folder that is built from is its own or one above; from there a
 * path must be named, not just everything.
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

/** By its own path, that of a folder above it, or a pattern with `*` in its last part. */
function matchesSource(path: string, sourcePath: string): boolean {
  if (sourcePath === '' || path === sourcePath || path.startsWith(`${sourcePath}/`)) return true
  const star = sourcePath.indexOf('*')
  if (star < 0) return false
  const rest = sourcePath.slice(star + 1)
  return path.startsWith(sourcePath.slice(0, star)) && (rest.includes('*') || path.endsWith(rest))
}
