/** Answers on what basis Cassandra or WireGuard gets a file, or one value in it. */

import { lazy, memoize } from '../../cache/memoize.ts'
import { hasHosts, listDeploymentPaths, listHostPaths } from '../../deployments/deployment-paths.ts'
import { type Basis, certain, getBasis, isUsable, likely, open } from '../../source/basis.ts'
import { getEmbedding, resolveOrigin } from '../../source/rendered-file.ts'
import { dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Model } from '../build-model.ts'
import { indexNodesByFile } from '../node/node.ts'
import { isTestResource } from '../node/node-role.ts'
import { isSchemaOfAnyCluster } from '../project-config/cluster-config.ts'
import type { ProjectConfig } from '../project-config/project-config.ts'
import { isLesson } from './lessons.ts'
import { findEditingScript, findOverridingFile } from './replaced-values.ts'
import { findScriptUse, listPossibleUsers } from './script-use.ts'
import { isInstalledTemplate } from './template-use.ts'

export interface FileJoins {
  /** Accepts a workspace file or a rendered one. */
  readonly getFileBasis: (file: SourceFile) => Basis
  /** `settings` are the keys of cassandra.yaml that the value at the span is judged with. */
  readonly getValueBasis: (span: Span, settings: readonly string[]) => Basis
  /** How sure it is that a script runs on the clusters that it was assigned to. */
  readonly getAssignmentBasis: (script: SourceFile) => Basis
  readonly getKind: (file: SourceFile) => ParsedFile['kind'] | undefined
  /** Checks for a test resource that the user did not ask to check, and that no real deployment uses. */
  readonly isFixture: (path: string) => boolean
}

interface JoinOptions {
  /** Each file is checked as what its name says, because its surroundings are not known. */
  readonly isolated?: boolean | undefined
  readonly requestedPaths?: readonly string[] | undefined
}

/** Nothing is searched until a basis is asked for, so a workspace without findings pays nothing. */
export function createFileJoins(model: Model, files: readonly ParsedFile[], options: JoinOptions): FileJoins {
  const isFixture = createFixtureTest(model, options)
  const getByPath = lazy(() => new Map(files.map(parsed => [parsed.file.path, parsed])))
  const getKind = ({ path }: SourceFile) => getByPath().get(path)?.kind
  const getUse = memoize((config: ProjectConfig) => {
    const base = dirName(config.file?.path ?? '')
    return findScriptUse(
      files.filter(({ file: { path } }) => model.configs.getConfig(path) === config && !isTestResource(path, base)),
    )
  })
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

  const getScriptBasis = (script: ParsedCql): Basis => {
    const { path } = script.file
    const config = model.configs.getConfig(path)
    if (isSchemaOfAnyCluster(config, path) || getUse(config).run.has(path)) return certain
    if (getUse(config).unrun.has(path)) return likely({ kind: 'unrun-script' })
    return isLesson(script, getSources()) ? likely({ kind: 'lesson' }) : certain
  }

  const getWorkspaceFileBasis = memoize((parsed: ParsedFile): Basis => {
    const { path } = parsed.file
    if (options.isolated) return certain
    if (parsed.kind === 'cql') return getScriptBasis(parsed)
    if (getDeployedPaths().has(path)) return certain
    if (parsed.kind === 'cassandra-yaml' && `/${path}`.includes('/src/main/resources/'))
      return likely({ kind: 'packaged-file' })
    if (!('template' in parsed && parsed.template)) return certain
    const isKnown =
      indexNodesByFile(model.nodes)(path).length > 0 || (parsed.kind === 'cassandra-yaml' && parsed.provisioning)
    return isKnown || isInstalledTemplate(parsed.file, getUsers()) ? certain : likely({ kind: 'uninstalled-template' })
  })

  const getFileBasis = (file: SourceFile): Basis => {
    if (getEmbedding(file) === 'notes') return open('notes')
    const reader = getReaderBases().get(file.path) ?? certain
    if (!isUsable(reader)) return reader
    if (isFixture(file.path)) return likely({ kind: 'fixture' })
    const parsed = getByPath().get(file.path)
    return reader.kind === 'certain' && parsed ? getWorkspaceFileBasis(parsed) : reader
  }

  const findReplacingFile = (origin: Span, settings: readonly string[]): string | undefined => {
    const kind = getKind(origin.file)
    if (kind === 'cassandra-yaml') return findEditingScript(settings, getEditingScripts())
    const isDeclaration = kind === 'unrecognised' && getDeployedPaths().has(origin.file.path)
    return isDeclaration ? findOverridingFile(origin, getSources(), getDeployedPaths()) : undefined
  }
  const getValueBasis = (span: Span, settings: readonly string[]): Basis => {
    const path = findReplacingFile(resolveOrigin(span), settings)
    return path === undefined ? certain : likely({ kind: 'replaceable-value', path })
  }
  const getAssignmentBasis = (script: SourceFile) =>
    model.guessedSchemas.has(script) ? likely({ kind: 'script-cluster' }) : certain
  return { getFileBasis, getValueBasis, getAssignmentBasis, getKind, isFixture }
}

function createFixtureTest({ configs, deployments }: Model, options: JoinOptions): FileJoins['isFixture'] {
  const isTest = (path: string) => isTestResource(path, dirName(configs.getConfig(path).file?.path ?? ''))
  const requested = (options.requestedPaths ?? []).filter(path => isTest(`${path}/`))
  const getUsedPaths = lazy(
    () =>
      new Set(
        deployments
          .filter(deployment => listHostPaths(deployment).some(path => !isTest(path)))
          .flatMap(deployment => [...listDeploymentPaths(deployment), ...(deployment.projectPaths ?? [])]),
      ),
  )
  return path => isTest(path) && !requested.some(folder => isInFolder(path, folder)) && !getUsedPaths().has(path)
}
