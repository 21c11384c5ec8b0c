/**
 * Reads configuration files for tests from two collections with the same layout.
 *
 * The fixtures in test/support/fixtures are written for this project and are always available. The corpus holds files from
 * public repositories and is not part of this repository. `FORETELL_CORPUS` names its folder. See
 * test/support/fixtures/README.md.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import type { VersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { type DefaultFolder, generateDefaultFolders } from './default-files.ts'

export interface NamedWorkspace {
  readonly name: string
  readonly files: readonly SourceFile[]
}

export interface FileCollection {
  readonly name: 'fixtures' | 'corpus'
  /** Reads all files below a folder of the collection, such as `wireguard` or `multi-node/NAME`. */
  read(folder: string): readonly SourceFile[]
  /** Reads each repository in `multi-node` as a workspace. */
  readRepositories(): readonly NamedWorkspace[]
  readDefaultFolders(): readonly DefaultFolder[]
}

/** Tests and benchmarks run from the root of the repository. */
const fixturesRoot = resolve('test/support/fixtures')

export const fixtures: FileCollection = {
  ...createReaders(fixturesRoot),
  name: 'fixtures',
  readDefaultFolders: generateDefaultFolders,
}

/** The corpus, or undefined if `FORETELL_CORPUS` is not set. */
export const corpus: FileCollection | undefined = process.env.FORETELL_CORPUS
  ? openCorpus(resolve(process.env.FORETELL_CORPUS))
  : undefined

/** The corpus if there is one, and the fixtures. The stress test uses only the first workspaces. */
export const availableCollections: readonly FileCollection[] = corpus ? [corpus, fixtures] : [fixtures]

function openCorpus(root: string): FileCollection {
  // A mistyped path must not look like a run without findings.
  const missing = ['multi-node', 'negative', 'stock', 'wireguard'].filter(folder => !existsSync(join(root, folder)))
  if (missing.length > 0) throw new Error(`FORETELL_CORPUS names ${root}, which has no folder ${missing.join(', ')}.`)
  const readDefaultFolders = () =>
    readSubfolders(join(root, 'stock')).map((folder): DefaultFolder => {
      const version = folder.name.startsWith('trunk') ? '6.0' : folder.name
      return { ...folder, version, series: version.split('.', 2).join('.') as VersionSeries }
    })
  return { ...createReaders(root), name: 'corpus', readDefaultFolders }
}

function createReaders(root: string): Pick<FileCollection, 'read' | 'readRepositories'> {
  return {
    read: folder => readFolder(join(root, folder)),
    readRepositories: () => readSubfolders(join(root, 'multi-node')),
  }
}

function readSubfolders(parent: string): NamedWorkspace[] {
  return readdirSync(parent)
    .filter(name => statSync(join(parent, name)).isDirectory())
    .sort()
    .map(name => ({ name, files: readFolder(join(parent, name)) }))
}

/** A default cassandra.yaml or cassandra_latest.yaml. */
export interface DefaultYamlFile extends SourceFile, Pick<DefaultFolder, 'version' | 'series'> {}

export function readDefaultYamlFiles(collection: FileCollection): readonly DefaultYamlFile[] {
  return collection
    .readDefaultFolders()
    .flatMap(({ version, series, files }) =>
      files
        .filter(({ path }) => /^cassandra(?:_latest)?\.yaml$/.test(path))
        .map(file => ({ ...file, version, series })),
    )
}

/** Reads all files below a folder, sorted by path. Paths are relative to that folder. */
export function readFolder(root: string): SourceFile[] {
  const walk = (directory: string): string[] =>
    readdirSync(directory)
      .sort()
      .flatMap(name =>
        statSync(join(directory, name)).isDirectory() ? walk(join(directory, name)) : [join(directory, name)],
      )
  return walk(root).map(path => ({
    path: relative(root, path).split('\\').join('/'),
    text: readFileSync(path, 'utf8'),
  }))
}
