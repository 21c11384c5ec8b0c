/**
 * Signs of test, third-party, generated and example code, by the conventions of each language. A deployment can
 * overrule a path, so what a file is for is decided in `model/joins/file-purpose.ts`.
 */
import { baseName, type SourceFile } from '../../source/source-file.ts'

const testFolderPattern =
  /^(?:tests?|testing|specs?|e2e|cypress|__tests?__|__mocks__|__fixtures__|fixtures|test[-_]?(?:data|utils?|kit|helpers?))$/i
const testProjectPattern = /(?:\.|unit[-_]?|integration[-_]?|e2e[-_]?|acceptance[-_]?|functional[-_]?)tests?$/i
const testSourceSetPattern = /^(?:it|test\w*|\w+Tests?)$/
const vendorFolderPattern =
  /^(?:_?vendor|vendored|third[-_]?party|node_modules|bower_components|(?:site|dist)-packages|\.?venv)$/
const outputFolderPattern = /^(?:dist|target|obj|generated|generated-sources|__generated__|\.next|\.nuxt)$/

const testNamePatterns: readonly RegExp[] = [
  /^(?:test_.*|tests?|conftest)\.py$/,
  /_tests?\.(?:py|go)$/,
  /(?:Tests?|TestCase|TestBase|[a-z]IT|ITCase)\.(?:java|kt|scala|cs)$/,
  /(?:Spec|Suite)\.(?:kt|scala)$/,
  /^Test[A-Z]\w*\.(?:java|kt|scala|cs)$/,
  /(?:^|[._-])(?:test|spec|cy)\.[cm]?[jt]sx?$/,
]
const generatedNamePattern =
  /(?:[.-](?:min|bundle)\.[cm]?js|\.d\.[cm]?ts|\.pb\.go|_pb2\.py|\.(?:g|[Dd]esigner|generated)\.cs)$/
const generatedHeaderPattern = /@generated\b|<auto-?generated|\bCode generated\b|\bDO NOT EDIT\b/
const headerLength = 2000
/** Minifiers write few, very long lines. */
const minMinifiedLineLength = 1000
/**
 * A bundle can also have short lines, as Foretell's own does, which pipelines keep in the repository that they check.
 */
const minBundleLength = 500_000

/** Returns undefined for the path of ordinary code. */
export function classifySourcePath(path: string): 'vendored' | 'test-setup' | 'generated' | 'example' | undefined {
  if (isVendored(path)) return 'vendored'
  if (isInTestFolder(path) || testNamePatterns.some(pattern => pattern.test(baseName(path)))) return 'test-setup'
  if (listLayoutFolders(path).some(isOutputFolder)) return 'generated'
  return isExample(path) ? 'example' : undefined
}

/** `build` alone often holds the scripts that build a project. Gradle writes its output below it. */
const isOutputFolder = (folder: string, i: number, folders: readonly string[]): boolean =>
  outputFolderPattern.test(folder) || (folders[i - 1] === 'build' && ['resources', 'classes'].includes(folder))

/** Checks for a line such as `CMD python ab_tests.py`, which shows that the program is no test or example. */
export function startsUnlikelyProgram(dockerfile: string): boolean {
  return (dockerfile.match(/^(?:CMD|ENTRYPOINT) .*/gm) ?? [])
    .flatMap(line => line.split(/[\s"']/))
    .some(word => (classifySourcePath(word) ?? 'generated') !== 'generated')
}

/** Checks for the output of a compiler or bundler, in whatever folder. */
export const isGeneratedCode = ({ path, text }: SourceFile): boolean =>
  generatedNamePattern.test(baseName(path)) ||
  generatedHeaderPattern.test(text.slice(0, headerLength)) ||
  isMinified({ path, text })

export function isInTestFolder(path: string): boolean {
  return listLayoutFolders(path).some(
    (folder, i, folders) =>
      testFolderPattern.test(folder) ||
      testProjectPattern.test(folder) ||
      (folders[i - 1] === 'src' && testSourceSetPattern.test(folder)),
  )
}

/** Checks for a bundle or minified JavaScript. Such a file is not searched at all. */
export const isMinified = ({ path, text }: SourceFile): boolean =>
  path.endsWith('js') &&
  (text.length > minBundleLength || text.length / text.split('\n').length > minMinifiedLineLength)

/** Checks for a file that only shows how something is used. */
function isExample(path: string): boolean {
  const folders = listLayoutFolders(path)
  return (
    folders.some(folder => /^(?:_?examples?|samples?|docs?)$/i.test(folder)) ||
    /[._-](?:example|sample)(?:\.|$)/i.test(baseName(path))
  )
}

export function isVendored(path: string): boolean {
  return listLayoutFolders(path).some(folder => vendorFolderPattern.test(folder))
}

/**
 * Returns the folders that describe the project layout. Folders below `src/main` are Java packages, which may have any
 * name.
 */
function listLayoutFolders(path: string): readonly string[] {
  const folders = path.split('/').slice(0, -1)
  const main = folders.findIndex((folder, i) => folder === 'main' && folders[i - 1] === 'src')
  return main < 0 ? folders : folders.slice(0, main)
}
