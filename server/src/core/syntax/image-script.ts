/**
 * What builds or starts a container image: Dockerfiles, and scripts that write into a cassandra.yaml. Only the settings
 * that they name count: what the file says of those is not what Cassandra gets.
 */
import { linesAccepting, newestName } from '../catalog/settings-catalogue.ts'
import { baseName, folderOf, joinPath, type SourceFile } from '../source/source-file.ts'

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
const farEnough = 200_000

/** What the official image's entry point writes at every start. */
const officialSettings = `rpc_address listen_address broadcast_address broadcast_rpc_address seed_provider
  cluster_name endpoint_snitch num_tokens start_rpc`.split(/\s+/)
const officialImage =
  /^[ \t]*FROM[ \t]+(?:--platform=\S{1,40}[ \t]+)?(?:docker\.io\/)?(?:library\/)?cassandra(?::|@|[ \t\r]|$)/im

/** Undefined when it has nothing to do with a cassandra.yaml. */
export function parseImageScript(file: SourceFile): ParsedImageScript | undefined {
  const isDockerfile = /dockerfile|containerfile/i.test(baseName(file.path))
  const text = file.text.slice(0, farEnough).replace(/^[ \t]*#.*$/gm, '')
  if (!/cassandra/i.test(text)) return undefined
  const settings = new Set(settingsWrittenBy(text))
  if (isDockerfile && officialImage.test(text) && !/^[ \t]*ENTRYPOINT\b/im.test(text))
    for (const name of officialSettings) settings.add(name)
  if (!isDockerfile && settings.size === 0) return undefined
  return {
    kind: 'image-script',
    file,
    isDockerfile,
    settings,
    sources: isDockerfile ? sourcesOf(text) : [],
    problems: [],
  }
}

/** Newest names of the settings of a cassandra.yaml that a script writes. */
export function settingsWrittenBy(script: string): ReadonlySet<string> {
  return new Set(writesYaml(script) ? settingsNamedIn(script) : [])
}

/** It names the file and has a tool that changes text, or variables that are meant for it. */
function writesYaml(text: string): boolean {
  return (
    /cassandra\.ya?ml|CASSANDRA_(?:YAML|CONF|CONFIG)\b/i.test(text) &&
    /\b(?:sed|awk|perl|yq|tee|envsubst|crudini|augtool)\b|>>|\bCASSANDRA_[A-Z]/.test(text)
  )
}

/** Settings by their own names, by variables such as `CASSANDRA_NUM_TOKENS`, and the seeds by any of theirs. */
function* settingsNamedIn(text: string): Generator<string> {
  for (const word of new Set(text.match(/[A-Za-z][A-Za-z0-9_]{2,99}/g))) {
    const name = word.replace(/^CASSANDRA_/, '').toLowerCase()
    if (/^(?:seeds?|seed_provider|class_name)$/.test(name)) yield 'seed_provider'
    else if (name.includes('_') && linesAccepting(name).length > 0) yield newestName(name)
  }
}

/** The first words of COPY and ADD, in both forms; the last one is where they go. */
function sourcesOf(text: string): readonly string[] {
  const whole = text.replace(/\\\r?\n/g, ' ')
  return [...whole.matchAll(/^[ \t]*(?:COPY|ADD)[ \t]+(.+)$/gim)].flatMap(match => {
    const words = (match[1]!.match(/[^\s[\],"]+/g) ?? []).filter(word => !word.startsWith('--'))
    return /--from=/.test(match[1]!) ? [] : words.slice(0, -1)
  })
}

/**
 * Whether a Dockerfile puts a file into its image. The folder that is built from is its own or one above; from there a
 * path must be named, not just everything.
 */
export function putsIntoImage({ file, sources }: ParsedImageScript, path: string): boolean {
  const own = folderOf(file.path)
  for (let context = own; ; context = folderOf(context)) {
    for (const source of sources) {
      const from = joinPath(context, source.replace(/^\/+/, ''))
      if (from === context && context !== own) continue
      if (isCovered(path, from)) return true
    }
    if (context === '') return false
  }
}

/** By its own path, that of a folder above it, or a pattern with `*` in its last part. */
function isCovered(path: string, from: string): boolean {
  if (from === '' || path === from || path.startsWith(`${from}/`)) return true
  const star = from.indexOf('*')
  if (star < 0) return false
  const rest = from.slice(star + 1)
  return path.startsWith(from.slice(0, star)) && (rest.includes('*') || path.endsWith(rest))
}
