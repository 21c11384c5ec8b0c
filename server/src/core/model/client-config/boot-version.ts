/** Finds the version of Spring Boot that Maven or Gradle builds a module with. */
import { memoize } from '../../cache/memoize.ts'
import { type Known, known } from '../../source/fact.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'

/** A version such as `3.2.2`. */
export type BootVersion = Known<string>

export function isBootSince({ value }: BootVersion, major: number, minor = 0): boolean {
  const [first = 0, second = 0] = value.split('.').map(Number)
  return first === major ? second >= minor : first > major
}

/** Returns undefined unless the build files agree on a version. */
export function findBootVersion(module: string, buildFiles: readonly SourceFile[]): BootVersion | undefined {
  const listIn = (folder: string) =>
    buildFiles.filter(({ path }) => dirName(path) === folder || path === joinPath(folder, 'gradle/libs.versions.toml'))
  const own = listIn(module)
  const pom = own.find(isPom)
  const scripts = own.filter(file => !isPom(file))
  const ancestors = module.split('/').map((_, index, names) => names.slice(0, -index - 1).join('/'))
  const levels = [
    scripts,
    ...(module === '' ? [] : ancestors).map(folder => listIn(folder).filter(file => !isPom(file))),
  ]
  const root = levels.findIndex(files => files.some(({ path }) => baseName(path).startsWith('settings.')))
  const builds = [
    ...(pom ? [listPomChain(pom, buildFiles).map(file => [file])] : []),
    ...(pom && scripts.length === 0 ? [] : [root < 0 ? levels : levels.slice(0, root + 1)]),
  ]
  // The migrator makes the keys of older versions work.
  if (builds.flat(2).some(file => getCode(file).includes('spring-boot-properties-migrator'))) return undefined
  const versions = builds.flatMap(build => {
    const declaring = build.find(files => files.some(file => listDeclarations(file).length > 0)) ?? []
    return declaring.flatMap(listDeclarations).map(declaration => resolveVersion(declaration, build.flat()))
  })
  const series = new Set(versions.map(version => version?.value.split('.', 2).join()))
  return series.size === 1 ? versions[0] : undefined
}

const isPom = ({ path }: SourceFile): boolean => path.endsWith('.xml')

/** Returns the text with its comments blanked. */
const getCode = memoize((file: SourceFile): string =>
  file.text.replace(
    isPom(file) ? /<!--[\s\S]*?(?:-->|$)/g : /^[ \t]{0,99}(?:(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|(?![\s\S])))/gm,
    comment => ' '.repeat(comment.length),
  ),
)

const readPomNames = memoize((pom: SourceFile) => {
  const [head = '', rest = ''] = getCode(pom).split('<parent>')
  const [parent = '', tail = ''] = rest.split('</parent>')
  const findName = (text: string) => /<artifactId>([^<]{1,200})</.exec(text)?.[1]
  return { name: findName(head + tail), parent: findName(parent) }
})

/** Lists a POM and its parents. The folder above may only aggregate modules, so a parent is found by its name. */
function listPomChain(pom: SourceFile, buildFiles: readonly SourceFile[]): readonly SourceFile[] {
  const chain = new Set([pom])
  for (const child of chain) {
    const { parent } = readPomNames(child)
    const named = buildFiles.filter(file => parent !== undefined && isPom(file) && readPomNames(file).name === parent)
    const [only, second] = named.length > 1 ? named.filter(({ path }) => child.path.startsWith(dirName(path))) : named
    if (only && !second) chain.add(only)
  }
  return [...chain]
}

/** Each pattern ends with the version, or with the name of the variable that has it. */
const declarationPatterns: readonly RegExp[] = [
  // A parent, a bill of materials or a starter in a POM.
  /<artifactId>spring-boot-(?:dependencies|starter[\w-]{0,50})<\/artifactId>\s{0,99}<version>(?:\$\{)?([\w.-]{1,99})/g,
  // A plugin in a Gradle script.
  /["']org\.springframework\.boot["']\)?[ \t.]{1,9}version[ \t("'${]{1,9}([\w.-]{1,99})/g,
  // Coordinates in a script or a catalog.
  /["']org\.springframework\.boot:(?:spring-boot[\w-]{0,50}:)?(?:\$\{?)?((?!spring-boot[\w-]{0,50}["':])[\w.-]{1,99})/g,
  // A table in a catalog.
  /(?:id|module|group) ?= ?"org\.springframework\.boot[\w:-]{0,60}", ?(?:name ?= ?"[\w-]{1,60}", ?)?version(?:\.ref)? ?= ?"([\w.-]{1,99})/g,
]

const listDeclarations = memoize((file: SourceFile): readonly BootVersion[] =>
  declarationPatterns.flatMap(pattern => [...getCode(file).matchAll(pattern)].map(match => readMatch(file, match))),
)

function readMatch(file: SourceFile, match: RegExpExecArray): BootVersion {
  const [whole, value] = [match[0], match.at(-1)!]
  const end = match.index + whole.length
  return known(value, createSpan(file, end - value.length, end))
}

/** A property of a POM, an assignment in a script, or an entry of gradle.properties or of a catalog. */
const definitionPattern =
  /(?<![\w.-])([A-Za-z][\w.-]{0,99})(?:>|["'\]]{0,2}[ \t]{0,9}[=,][ \t]{0,9}["']?)(\d{1,2}\.\d[\w.-]{0,30})/g

/** `files` are ordered from the module to the root of its build. */
function resolveVersion(declaration: BootVersion, files: readonly SourceFile[]): BootVersion | undefined {
  if (/^\d{1,2}\.\d/.test(declaration.value)) return declaration
  const name = declaration.value.replace(/^(?:rootProject\.|project\.)?(?:ext\.)?/, '')
  for (const file of files)
    for (const match of getCode(file).matchAll(definitionPattern))
      if (match[1]!.replace(/^ext\./, '') === name) return readMatch(file, match)
  return undefined
}
