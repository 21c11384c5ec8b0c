/**
 * Generates full-size default configuration files for tests and benchmarks.
 *
 * The settings come from the catalog. Cassandra's own files consist mostly of comments, so filler comments bring each
 * file to the exact number of lines and characters of the original.
 */
import { defaultRackdcText, getDefaultYamlFiles } from '../../server/src/core/catalog/default-config-files.ts'
import { getSettingsCatalog, rootConfigClass } from '../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'

/** The default configuration files of one Cassandra version. */
export interface DefaultFolder {
  readonly name: string
  /** A version such as `4.1.7`, or a series such as `4.1`. */
  readonly version: string
  readonly series: VersionSeries
  readonly files: readonly SourceFile[]
}

interface FileSize {
  readonly lines: number
  readonly characters: number
}

/** The sizes of cassandra.yaml in 3.11.17, 4.0.0, 4.1.7 and 5.0.1. Later series get `newestYamlSize`. */
const yamlSizes: { readonly [series in VersionSeries]?: FileSize } = {
  '3.11': { lines: 1302, characters: 61_211 },
  '4.0': { lines: 1440, characters: 69_529 },
  '4.1': { lines: 1848, characters: 90_055 },
  '5.0': { lines: 2229, characters: 110_898 },
}
const newestYamlSize: FileSize = { lines: 2313, characters: 116_479 }

/** The sizes of the other files in 5.0.1. */
const latestYamlSize: FileSize = { lines: 2197, characters: 109_481 }
const rackdcSize: FileSize = { lines: 61, characters: 3114 }
const jvmOptionsSize: FileSize = { lines: 209, characters: 8906 }

/** The active options of jvm-server.options in 5.0, which the catalog does not list. */
const jvmOptionsText = `-Dchronicle.analytics.disable=true
-Djava.net.preferIPv4Stack=true
-XX:+AlwaysPreTouch
-XX:+HeapDumpOnOutOfMemoryError
-XX:+PerfDisableSharedMem
-XX:+ResizeTLAB
-XX:+UseNUMA
-XX:+UseTLAB
-XX:+UseThreadPriorities
-Xss256k
-da:net.openhft...
-ea
`

/** Contains characters that have a meaning in YAML, as real comments do. */
const fillerWords = `This comment is filler for tests. It gives the file the size of a real one, and it doesn't describe
the setting below. A parser must skip all of it: "quoted words", a list [a, b], a product (2 * 4), this & that, 50%, a
link to https://example.org/manual#settings, and an exclamation mark!`.split(/\s+/)

/** Generates the default cassandra.yaml of a version series. */
export function generateDefaultYaml(series: VersionSeries): string {
  return padYaml(series, getDefaultYamlFiles(series).usual, yamlSizes[series] ?? newestYamlSize)
}

export function generateDefaultRackdc(): string {
  return padWithComments(splitLines(defaultRackdcText), rackdcSize)
}

export function generateDefaultJvmOptions(): string {
  return padWithComments(splitLines(jvmOptionsText), jvmOptionsSize)
}

/** Generates the default files of every version series. */
export function generateDefaultFolders(): readonly DefaultFolder[] {
  return allVersionSeries.map(series => {
    const { latest } = getDefaultYamlFiles(series)
    const files = [
      { path: 'cassandra-rackdc.properties', text: generateDefaultRackdc() },
      { path: 'cassandra.yaml', text: generateDefaultYaml(series) },
      ...(latest ? [{ path: 'cassandra_latest.yaml', text: padYaml(series, latest, latestYamlSize) }] : []),
      { path: series === '3.11' ? 'jvm.options' : 'jvm-server.options', text: generateDefaultJvmOptions() },
    ]
    return { name: series, version: series, series, files }
  })
}

function splitLines(text: string): string[] {
  return text.trimEnd().split('\n')
}

/** Appends the other scalar settings of the series as commented-out lines, and pads the result. */
function padYaml(series: VersionSeries, settings: string, size: FileSize): string {
  const activeNames = new Set(settings.match(/^\w+/gm))
  const inactiveLines = Object.entries(getSettingsCatalog(series).classes[rootConfigClass]!.properties)
    .filter(([name, property]) => !activeNames.has(name) && /^(?:string|number|boolean)$/.test(typeof property.default))
    .map(([name, property]) => `# ${name}: ${property.default}`.trimEnd())
  return padWithComments([...splitLines(settings), ...inactiveLines], size)
}

/** Inserts a block of comments before each line. Top-level blocks start with an empty line. */
function padWithComments(lines: readonly string[], size: FileSize): string {
  const addedLines = size.lines - lines.length
  // A number stands for a comment with that indentation.
  const layout = lines.flatMap((line, i): (string | number)[] => {
    const count = getShare(addedLines, lines.length, i)
    const indentation = line.search(/\S/)
    const comments = Array<string | number>(count).fill(indentation)
    return [...(indentation === 0 && i > 0 && count > 1 ? comments.with(0, '') : comments), line]
  })
  const commentCount = layout.filter(item => typeof item === 'number').length
  const commentCharacters = size.characters - size.lines - lines.join('').length
  let commentIndex = 0
  let wordIndex = 0
  const formatComment = (indentation: number): string => {
    const width = getShare(commentCharacters, commentCount, commentIndex++)
    let comment = `${' '.repeat(indentation)}#`
    while (comment.length < width) comment += ` ${fillerWords[wordIndex++ % fillerWords.length]}`
    return `${comment.slice(0, width - 1)}.`
  }
  return layout.map(item => `${typeof item === 'number' ? formatComment(item) : item}\n`).join('')
}

/** Returns the size of one part when an integer is divided into nearly equal integer parts. */
function getShare(total: number, parts: number, index: number): number {
  return Math.floor((total * (index + 1)) / parts) - Math.floor((total * index) / parts)
}
