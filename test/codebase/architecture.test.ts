/**
 * Structural checks that the compiler and the linter cannot express: the module boundaries in docs/internals.md,
 * version comparisons, and the size and names of files.
 */
import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { listSourceFiles, productFiles, readSource } from '../support/source-files.ts'
import { upwardImports } from './upward-imports.ts'

/** A row of the import table. */
interface Boundary {
  /** Modules, and `module/file` for a single file. */
  readonly imports: readonly string[]
  readonly typeImports: readonly string[]
  readonly packages: readonly string[]
}

interface Import {
  readonly specifier: string
  readonly isTypeOnly: boolean
}

const baseModules = ['cache', 'collections', 'control-flow', 'format', 'ip', 'source', 'strings']
const boundaries = parseImportTable()
const evaluators = parseTable('| Evaluators | Imported only by |').map(row => row.map(parseCell))
const modelParts = parseTable('| Part of `model` | Job |').map(([name]) => name!.trim().replaceAll('`', ''))
const scripts = listSourceFiles('tasks', /\.(?:mjs|ts)$/)
const allFiles = [...productFiles, ...listSourceFiles('test', /\.ts$/), ...scripts]
const dataFile =
  /\/catalog\/(?:.*\/)?(?:versions|prose|data|tables)\/|-(?:table|data|prose)\.ts$|\/rules\/all-rules\.ts$|\.data\.ts$/

function parseTable(header: string): readonly (readonly string[])[] {
  const page = readSource('docs/internals.md')
  const lines = page.slice(page.indexOf(header)).split('\n')
  return lines.slice(2, lines.indexOf('')).map(line => line.slice(1, -1).split('|'))
}

function parseCell(cell = ''): readonly string[] {
  return cell.split(',').flatMap(name => (name.trim() === 'base' ? baseModules : name.trim() || []))
}

function parseImportTable(): ReadonlyMap<string, Boundary> {
  const rows = parseTable('| Module | May import | Type imports only | Packages |')
  return new Map(
    rows.map(([module, imports, typeImports, packages]) => [
      module!.trim(),
      { imports: parseCell(imports), typeImports: parseCell(typeImports), packages: parseCell(packages) },
    ]),
  )
}

function parseImports(source: string): readonly Import[] {
  const imports: Import[] = []
  for (const match of source.matchAll(/^\s*(?:import|export)\s+(type\s+)?([^'"`;]*?)\s*from\s*['"]([^'"]+)['"]/gm)) {
    const names = /^\{([^}]*)\}$/.exec(match[2]!.trim())?.[1]
    const hasOnlyTypes = names?.split(',').every(name => name.trim() === '' || name.trim().startsWith('type '))
    imports.push({ specifier: match[3]!, isTypeOnly: match[1] !== undefined || hasOnlyTypes === true })
  }
  for (const match of source.matchAll(/\bimport\s*\(\s*['"]([^'"]+)['"]\s*\)|^\s*import\s*['"]([^'"]+)['"]/gm))
    imports.push({ specifier: (match[1] ?? match[2])!, isTypeOnly: false })
  return imports
}

/** The path as the import table spells it: `module/folder/file`. */
const toModulePath = (path: string) => path.replace(/^server\/src\/(?:core\/)?/, '').replace(/\.tsx?$/, '')
const getModule = (path: string) => toModulePath(path).split('/')[0]!
const getRuleGroup = (path: string) => /\/core\/rules\/([^/]+)\//.exec(path)?.[1]

/** Returns the reason why the import is not allowed, if there is one. */
function checkImport(path: string, { specifier, isTypeOnly }: Import): string | undefined {
  const module = getModule(path)
  const boundary = boundaries.get(module)
  if (!boundary) return `module ${module} is not in the import table`
  if (!specifier.startsWith('.')) {
    const isListed = (name: string) =>
      specifier === name || specifier.startsWith(name.endsWith(':') ? name : `${name}/`)
    return boundary.packages.some(isListed) ? undefined : `module ${module} may not use this package`
  }
  if (!/\.(?:tsx?|json)$/.test(specifier)) return 'the file extension is missing'
  const target = posix.join(posix.dirname(path), specifier)
  if (!isTypeOnly && bypassesAssessment(path, target))
    return 'use assessFailure or computeTolerance, or name a subject in restsOn'
  const targetModule = getModule(target)
  if (targetModule === module)
    return crossesRuleGroups(path, target) ? 'rule groups share code only through rules/shared' : undefined
  const isAllowed =
    boundary.imports.includes(targetModule) ||
    boundary.imports.includes(toModulePath(target)) ||
    (isTypeOnly && boundary.typeImports.includes(targetModule))
  return isAllowed ? undefined : `module ${module} may not import module ${targetModule}`
}

function bypassesAssessment(path: string, target: string): boolean {
  const isIn = (file: string, places: readonly string[] = []) =>
    places.some(place => `${toModulePath(file)}/`.startsWith(`${place}/`))
  return (
    posix.dirname(path) !== posix.dirname(target) &&
    evaluators.some(([files, importers]) => isIn(target, files) && !isIn(path, importers))
  )
}

function crossesRuleGroups(path: string, target: string): boolean {
  if (path.endsWith('/rules/all-rules.ts') || getRuleGroup(target) === 'shared') return false
  const targetGroup = getRuleGroup(target)
  return targetGroup !== undefined && targetGroup !== getRuleGroup(path)
}

/** Lists the files of `model/`, as `folder/file`. */
const modelFiles = productFiles.flatMap(path => /^model\/(.+)/.exec(toModulePath(path))?.[1] ?? [])

/** A file outside the listed parts, such as `build-model`, is above all of them. */
function getModelLevel(file: string): number {
  const index = modelParts.indexOf(file.split('/')[0]!)
  return index === -1 ? modelParts.length : index
}

function listUpwardImports(file: string): readonly string[] {
  const targets = parseImports(readSource(`server/src/core/model/${file}.ts`))
    .filter(({ specifier, isTypeOnly }) => specifier.startsWith('.') && !isTypeOnly)
    .map(({ specifier }) => posix.join(posix.dirname(file), specifier).replace(/\.ts$/, ''))

  return modelFiles.filter(other => targets.includes(other) && getModelLevel(other) > getModelLevel(file)).sort()
}

const readCode = (path: string) =>
  readSource(path)
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/^\s*\/\/.*$/gm, '')

function findLines(paths: readonly string[], pattern: RegExp, read: (path: string) => string): readonly string[] {
  return paths.flatMap(path =>
    read(path)
      .split('\n')
      .filter(line => pattern.test(line))
      .map(line => `${path}: ${line.trim()}`),
  )
}

test('a plan cannot import an evaluator', () => {
  const imported = { specifier: '../../analysis/cut-sets/resilience-rows.ts', isTypeOnly: false }
  expect(checkImport('server/src/core/plans/safety/step-tolerance.ts', imported)).toContain('computeTolerance')
})

test('a rule cannot read the basis of a join', () => {
  const imported = { specifier: '../../source/basis.ts', isTypeOnly: false }
  expect(checkImport('server/src/core/rules/seeds/islands.ts', imported)).toBeDefined()
})

test('imports stay within the module boundaries', () => {
  const violations = productFiles.flatMap(path =>
    parseImports(readSource(path)).flatMap(imported => {
      const reason = checkImport(path, imported)
      return reason ? [`${path} imports ${imported.specifier}: ${reason}`] : []
    }),
  )
  expect(violations).toEqual([])
})

test('every folder of the model has a place in its order', () => {
  const folders = modelFiles.filter(file => file.includes('/')).map(file => file.split('/')[0])
  expect(new Set(['names', ...folders])).toEqual(new Set(modelParts))
})

// Equality also fails for a listed import that is gone, so it cannot come back unnoticed.
test('the model imports upward only where that is listed', () => {
  const found = modelFiles.map(file => [file, listUpwardImports(file)] as const)
  expect(Object.fromEntries(found.filter(([, targets]) => targets.length > 0))).toEqual(upwardImports)
})

// Code that uses isSince, isBefore, isBetween or a table treats a new version like the newest known one.
test('only the catalog compares a Cassandra version with a literal', () => {
  const literal = /'\d\.\d{1,2}'/.source
  const comparison = new RegExp(
    `[!=]==? *${literal}|${literal} *[!=]==?|includes\\(${literal}\\)|\\[${literal}(?:, *${literal})*\\]|case ${literal}`,
  )
  const paths = productFiles.filter(path => getModule(path) !== 'catalog')
  expect(findLines(paths, comparison, readCode)).toEqual([])
})

const listFilesWith = (pattern: RegExp): readonly string[] =>
  productFiles
    .filter(path => pattern.test(readCode(path)))
    .map(path => posix.basename(path))
    .sort()

test('only getPurpose concludes from a path what a file is for', () => {
  expect(listFilesWith(/\b(?:classifySourcePath|isInTestFolder)\b/)).toEqual(['file-purpose.ts', 'source-role.ts'])
  // These choose the files that are read at all, so no deployment is known yet.
  expect(listFilesWith(/\bisVendored\b/)).toEqual([
    'file-kind.ts',
    'quoted-output.ts',
    'source-role.ts',
    'table-users.ts',
  ])
})

test('only one file lists the names of environments', () => {
  const name = '(?:prod|production|prd|preprod|stag|stage|staging|stg|dev|development|local|qa|uat)'
  const list = new RegExp(`\\b${name}(?:\\||', '| )${name}\\b|prod\\(\\?:uction|\\b(?:prd|stg|uat)\\b`)
  expect(listFilesWith(list)).toEqual(['environments.ts'])
})

test('only the record of what is known reads the evidence for further nodes', () => {
  const readers = productFiles.filter(path => /\bmayHaveExternalNodes\b(?![(:]| } from|,.*from)/.test(readSource(path)))
  expect(readers.map(path => path.split('/').at(-1)).sort()).toEqual(['further-nodes.ts', 'knowledge.ts'])
})

test('every file starts with a header comment, unless it is a rule, which has a description', () => {
  const header = /^(?:#!.*\n)?(?:\/\/ @ts-check\n)?\/\*\*[\s\S]{20,}?\*\//
  const isDescribed = (source: string) => header.test(source) || /^export default define(?:Edit)?Rule\(/m.test(source)
  expect(allFiles.filter(path => !isDescribed(readSource(path)))).toEqual([])
})

test('only data files exceed 400 lines', () => {
  const countLines = (path: string) => readSource(path).split('\n').length - 1
  expect(allFiles.filter(path => !dataFile.test(path) && countLines(path) > 400)).toEqual([])
})

// The formatter wraps code, but not comments.
test('no comment line exceeds 120 columns', () => {
  expect(findLines(productFiles, /^(?=.{121})\s*(?:\/\/|\/?\*)/, readSource)).toEqual([])
})

test('no file or folder has a generic name', () => {
  const genericName = /(?:^|\/)(?:utils?|common|helpers?|misc|index|types)\.tsx?$|\/(?:utils?|common|helpers?)\//
  expect(productFiles.filter(path => genericName.test(path))).toEqual([])
})

test('no file contains a path from a development machine', () => {
  expect(findLines([...productFiles, ...scripts], /["'`(= ]\/(?:work|tmp|root|home)\//, readCode)).toEqual([])
})
