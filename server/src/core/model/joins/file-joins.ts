/** Answers on what basis Cassandra or WireGuard gets a file, or one value in it. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { hasHosts, listDeploymentPaths } from '../../deployments/deployment-paths.ts'
import { isSchemaOfAnyCluster } from '../../project-config/cluster-config.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { type Basis, certain, getBasis, isUsable, likely, undecided } from '../../source/basis.ts'
import { getEmbedding, listOriginFiles, resolveOrigin } from '../../source/rendered-file.ts'
import { isInFolder, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Model } from '../build-model.ts'
import { isTrackedMigration } from '../keyspace/schema-scripts.ts'
import { indexNodesByFile } from '../node/node.ts'
import type { PurposeLookup } from './file-purpose.ts'
import { isLesson } from './lessons.ts'
import { findEditingScript, findOverridingFile } from './replaced-values.ts'
import { findScriptUse, listPossibleUsers } from './script-use.ts'
import { type BaseScripts, getScriptGroup } from './stated-histories.ts'
import { isInstalledTemplate } from './template-use.ts'

export interface FileJoins {
  /** Accepts a workspace file or a rendered one. */
  readonly getFileBasis: (file: SourceFile) => Basis
  /** `settings` are the keys of cassandra.yaml that the value at the span is judged with. */
  readonly getValueBasis: (span: Span, settings: readonly string[]) => Basis
  /** How sure it is that a script runs on the clusters that it was assigned to. */
  readonly getAssignmentBasis: (script: SourceFile) => Basis
  readonly getKind: (file: SourceFile) => ParsedFile['kind'] | undefined
  readonly getPurpose: PurposeLookup
  /** Checks for a test resource that the user did not ask to check. */
  readonly isFixture: (path: string) => boolean
}

interface JoinOptions {
  /** Each file is checked as what its name says, because its surroundings are not known. */
  readonly isolated?: boolean | undefined
  readonly baseScripts?: BaseScripts | undefined
  readonly requestedPaths?: readonly string[] | undefined
}

/** Nothing is searched until a basis is asked for, so a workspace without findings pays nothing. */
export function createFileJoins(model: Model, files: readonly ParsedFile[], options: JoinOptions): FileJoins {
  const { getPurpose } = model
  const requested = lazy(() => (options.requestedPaths ?? []).filter(path => getPurpose(`${path}/`) === 'fixture'))
  const isFixture = (path: string) =>
    getPurpose(path) === 'fixture' && !requested().some(folder => isInFolder(path, folder))

  const getByPath = lazy(() => new Map(files.map(parsed => [parsed.file.path, parsed])))
  const getKind = ({ path }: SourceFile) => getByPath().get(path)?.kind
  const getScriptBasis = createScriptJoin(model, files, options)
  const getUsers = lazy(() => listPossibleUsers(files))
  const getSources = lazy(() => files.map(({ file }) => file))
  const getDeployedPaths = lazy(() => new Set(model.deployments.filter(hasHosts).flatMap(listDeploymentPaths)))
  const getEditingScripts = lazy(() =>
    files
      .filter(parsed => parsed.kind === 'image-script')
      .filter(({ isDockerfile, file: { path } }) => !isDockerfile && !getDeployedPaths().has(path) && !isFixture(path)),
  )

  const getReaderBases = lazy(() => {
    const rendered = model.nodes.flatMap(({ deployed }) =>
      [deployed?.cassandraYaml, deployed?.rackdc].flatMap(file => (file ? [[file, getBasis(deployed)] as const] : [])),
    )
    return new Map([...rendered, ...model.scriptReaders].map(([{ path }, basis]) => [path, basis]))
  })

  const getWorkspaceFileBasis = memoize((parsed: ParsedFile): Basis => {
    const { path } = parsed.file
    if (options.isolated) return certain
    if (parsed.kind === 'cql') return getScriptBasis(parsed)
    if (getDeployedPaths().has(path)) return certain
    if (model.deployments.some(({ image }) => image?.installedPaths.has(path))) return certain

    // A cassandra.yaml among a program's resources, or a template that no task installs, may never reach a server.
    if (parsed.kind === 'cassandra-yaml' && `/${path}`.includes('/src/main/resources/'))
      return likely({ kind: 'packaged-file' })
    if (!('template' in parsed && parsed.template)) return certain
    const isKnown =
      indexNodesByFile(model.nodes)(path).length > 0 || (parsed.kind === 'cassandra-yaml' && parsed.provisioning)
    return isKnown || isInstalledTemplate(parsed.file, getUsers()) ? certain : likely({ kind: 'uninstalled-template' })
  })

  const getFileBasis = (file: SourceFile): Basis => {
    if (getEmbedding(file) === 'notes') return undecided('notes')
    const reader = getReaderBases().get(file.path) ?? certain
    if (!isUsable(reader)) return reader
    if (model.unusedScripts.has(file.path)) return likely({ kind: 'side-script' })
    if (isFixture(file.path)) return likely({ kind: 'fixture' })
    if (isUninstalled(model, file)) return likely({ kind: 'uninstalled-template' })
    const parsed = getByPath().get(file.path)
    return reader.kind === 'certain' && parsed ? getWorkspaceFileBasis(parsed) : reader
  }

  // A value may be replaced later: in cassandra.yaml by a script that edits it, and in a deployment by another file.
  const findReplacingFile = (origin: Span, settings: readonly string[]): string | undefined => {
    const kind = getKind(origin.file)
    if (kind === 'cassandra-yaml') return findEditingScript(origin.file.path, settings, getEditingScripts())
    const isDeclaration = kind === 'unrecognised' && getDeployedPaths().has(origin.file.path)
    return isDeclaration ? findOverridingFile(origin, getSources(), getDeployedPaths()) : undefined
  }

  const getValueBasis = (span: Span, settings: readonly string[]): Basis => {
    const path = findReplacingFile(resolveOrigin(span), settings)
    return path === undefined ? certain : likely({ kind: 'replaceable-value', path })
  }

  const getAssignmentBasis = (script: SourceFile) => model.scriptClusters.get(script) ?? certain
  return { getFileBasis, getValueBasis, getAssignmentBasis, getKind, getPurpose, isFixture }
}

function isUninstalled({ deployments }: Model, file: SourceFile): boolean {
  const isOrigin = (path: string) => listOriginFiles(file).some(origin => origin.path === path)
  return deployments.some(({ uninstalledPaths }) => uninstalledPaths?.some(isOrigin))
}

/** Returns a function that says how sure it is that anyone runs a script. */
function createScriptJoin(
  model: Model,
  files: readonly ParsedFile[],
  options: JoinOptions,
): (script: ParsedCql) => Basis {
  const getUse = memoize((config: ProjectConfig) =>
    findScriptUse(
      files.filter(
        ({ file: { path } }) => model.configs.getConfig(path) === config && model.getPurpose(path) !== 'fixture',
      ),
    ),
  )
  return script => {
    const { path } = script.file
    const config = model.configs.getConfig(path)
    if (isTrackedMigration(path) || options.baseScripts?.get(getScriptGroup(path))?.kind === 'certain') return certain
    if (isSchemaOfAnyCluster(config, path) || getUse(config).run.has(path)) return certain
    if (getUse(config).unrun.has(path)) return likely({ kind: 'unrun-script' })
    return isLesson(script) ? likely({ kind: 'lesson' }) : certain
  }
}
