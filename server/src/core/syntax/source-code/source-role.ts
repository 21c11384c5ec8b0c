/**
 * Classifies source files as application, test, third-party or generated code, by the conventions of each language. A
 * schema outside application code is not the cluster's schema.
 */
import { baseName, type SourceFile } from '../../source/source-file.ts'

export type SourceCodeRole = 'application' | 'test' | 'vendored' | 'generated'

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

/**
 * Classifies a source file. `base` is the folder of the governing foretell.yaml, and the folders above it are ignored.
 */
export function classifySourceCodeFile({ path, text }: SourceFile, base: string): SourceCodeRole {
  const name = baseName(path)
  const relative = base === '' ? path : path.slice(base.length + 1)
  const folders = listLayoutFolders(relative)
  if (folders.some(folder => vendorFolderPattern.test(folder))) return 'vendored'
  if (isInTestFolder(relative) || testNamePatterns.some(pattern => pattern.test(name))) return 'test'
  const isGenerated =
    folders.some(folder => outputFolderPattern.test(folder)) ||
    generatedNamePattern.test(name) ||
    generatedHeaderPattern.test(text.slice(0, headerLength)) ||
    isMinified({ path, text })
  return isGenerated ? 'generated' : 'application'
}

/** Checks the path alone. Whether only tests use a configuration file is decided in `model/joins/file-purpose.ts`. */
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

/** Checks for a file that only shows how something is used. `base` is the same as in `classifySourceCodeFile`. */
export function isExample(path: string, base: string): boolean {
  const folders = listLayoutFolders(base === '' ? path : path.slice(base.length + 1))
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
