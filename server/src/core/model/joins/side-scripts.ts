/**
 * Finds the CQL scripts that lie beside a project's own: marked copies, and those in a folder for tests, examples,
 * documents, third-party code or build output. A script that something runs, or that the user names, is never one.
 */

import { lazy, memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { DeployedNode } from '../../deployments/deployment.ts'
import { listDeploymentPaths, listHostPaths } from '../../deployments/deployment-paths.ts'
import { listMountedFiles } from '../../deployments/image/container-mount.ts'
import { isSchemaOfAnyCluster } from '../../project-config/cluster-config.ts'
import { getEmbedding, isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, isInFolder, listAncestorFolders, type SourceFile } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { listCqlshInputs, listPathWords } from '../../syntax/cql/script-mentions.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { getCqlSchemaPath } from '../keyspace/schema-precedence.ts'
import { hasBackupMark, stripMarks } from '../node/backups.ts'
import type { ProjectPart } from '../project-parts.ts'
import type { FilePurpose } from './file-purpose.ts'
import { type Command, listCommands } from './script-commands.ts'
import { listNamedScripts, listPossibleUsers } from './script-use.ts'

export interface SideScript {
  /** The folder or the marked file that sets the script apart. */
  readonly place: string
  /** No cluster gets a copy. Any other may still be the only schema of one. */
  readonly isCopy: boolean
  readonly why: string
}

type Part = Pick<ProjectPart, 'sources' | 'deployments' | 'config' | 'getPurpose'>

export function findSideScripts(
  scripts: readonly ParsedCql[],
  part: Part,
  isNamed: (path: string) => boolean,
): ReadonlyMap<ParsedCql, SideScript> {
  const copies = findCopies(part.sources.filter(parsed => parsed.kind === 'cql'))
  const candidates = scripts.flatMap(script => {
    const side = copies.get(script) ?? findSideFolder(getCqlSchemaPath(script), part)
    return side ? [[script, side] as const] : []
  })
  if (candidates.length === 0) return new Map()

  const isRun = createRunTest(scripts, new Map(candidates), part)
  return new Map(
    candidates.filter(([script]) => {
      const path = getCqlSchemaPath(script)
      return !isNamed(path) && !isSchemaOfAnyCluster(part.config, path) && !isRun(script)
    }),
  )
}

/** Checks for a script that is a schema by itself, and not only a change of one. */
export const createsSchema = ({ statements }: ParsedCql): boolean =>
  statements.some(({ kind }) => kind === 'create-keyspace' || kind === 'create-table')

const folderContents: { readonly [P in FilePurpose]?: string } = {
  'test-setup': 'tests',
  example: 'examples or documents',
  vendored: 'third-party code',
  generated: 'build output',
}

function findSideFolder(path: string, { getPurpose }: Part): SideScript | undefined {
  const contents = folderContents[getPurpose(path)]
  if (contents === undefined) return undefined
  const place = listAncestorFolders(path).findLast(folder => folder && getPurpose(`${folder}/schema.cql`) !== 'real')
  return place ? { place, isCopy: false, why: `it is in a folder for ${contents}, and nothing runs it` } : undefined
}

/**
 * A mark alone proves nothing, because a service may be called `archive`. So a marked file or folder must also repeat
 * most of what the same path without the mark has.
 */
function findCopies(files: readonly ParsedCql[]): ReadonlyMap<ParsedCql, SideScript> {
  const marked = files.filter(script => getPlainPath(script).marks > 0)
  if (marked.length === 0) return new Map()

  const namesakes = groupBy(files, script => getPlainPath(script).path)
  const listOriginals = (copy: ParsedCql) =>
    namesakes.get(getPlainPath(copy).path)!.filter(other => getPlainPath(other).marks < getPlainPath(copy).marks)

  const entries = [...groupBy(marked, findMarkedPlace)].flatMap(([place, copies]) => {
    const originals = copies.flatMap(listOriginals)
    if (originals.length === 0) return []

    const [subjects, known] = [copies.flatMap(listSubjects), new Set(originals.flatMap(listSubjects))]
    if (subjects.filter(subject => known.has(subject)).length * 2 <= subjects.length) return []
    return copies.map(copy => {
      const original = listOriginals(copy)[0]?.file.path
      const why = original === undefined ? 'its folder is a copy of another' : `it is a copy of ${original}`
      return [copy, { place, isCopy: true, why }] as const
    })
  })
  return new Map(entries)
}

const getPlainPath = memoize(({ file }: ParsedCql) => stripMarks(file.path))

const findMarkedPlace = ({ file: { path } }: ParsedCql): string =>
  [path, ...listAncestorFolders(path)].find(place => hasBackupMark(baseName(place)))!

/** Lists what a script does. A backup of a CREATE may have other options or columns than its original has now. */
const listSubjects = memoize(({ statements, file }: ParsedCql): readonly string[] => {
  const subjects = statements
    .filter(({ kind }) => kind !== 'use')
    .map(each =>
      each.kind.startsWith('create-') && 'name' in each ? `${each.kind} ${each.name?.text}` : getSpanText(each.span),
    )
  return subjects.length > 0 ? subjects : [file.text.trim()]
})

function createRunTest(
  scripts: readonly ParsedCql[],
  sides: ReadonlyMap<ParsedCql, SideScript>,
  { sources, deployments, getPurpose }: Part,
): (script: ParsedCql) => boolean {
  const real = deployments.filter(each => listHostPaths(each).some(path => getPurpose(path) === 'real'))
  const deployed = new Set(real.flatMap(listDeploymentPaths))
  const nodes = real.flatMap(deployment => deployment.nodes)
  const paths = scripts.map(getCqlSchemaPath)
  const ownNames = new Set(scripts.flatMap(script => (sides.has(script) ? [] : baseName(getCqlSchemaPath(script)))))

  // What an example runs, or a README tells its reader to try, says nothing about a real cluster.
  const getRunners = lazy(() =>
    listPossibleUsers(sources)
      .filter(
        ({ path, text }) => (deployed.has(path) || getPurpose(path) === 'real') && /cql|initdb|migrat/i.test(text),
      )
      .flatMap(file => listRunningParts(file, nodes)),
  )
  const initScripts = new Set(nodes.flatMap(listInitScripts).map(({ path }) => path))

  return script => {
    const [path, { place }] = [getCqlSchemaPath(script), sides.get(script)!]
    if (initScripts.has(path) || (isRendered(script.file) && !getEmbedding(script.file) && deployed.has(path)))
      return true

    // `*.cql`, or a name that one of the project's own scripts has too, means those.
    const isMeant = (word: string) =>
      word.split('/').includes(baseName(place)) || (baseName(word) === baseName(path) && !ownNames.has(baseName(path)))
    // Hidden files configure pipelines, which run the tests.
    const isTestRun = (runner: SourceFile) => getPurpose(path) === 'test-setup' && `/${runner.path}`.includes('/.')
    return getRunners().some(
      runner =>
        listNamedScripts(runner, paths).includes(path) &&
        (isInFolder(runner.path, place) || listPathWords(runner).some(isMeant)) &&
        !isTestRun(runner),
    )
  }
}

/** Leaves out the containers of nodes that only mount scripts. */
function listRunningParts(file: SourceFile, nodes: readonly DeployedNode[]): readonly SourceFile[] {
  const starts = nodes
    .flatMap(({ container, span }) => (container ? resolveOrigin(span) : []))
    .flatMap(span => (span.file.path === file.path ? span.start : []))
  if (starts.length === 0) return [file]

  const isNode = ({ start }: Command, next: Command | undefined) =>
    starts.some(offset => offset >= start && offset < (next?.start ?? Number.POSITIVE_INFINITY))
  const mayRunScripts = (command: Command) =>
    listCqlshInputs(command).length > 0 ||
    listPathWords(command).some(word => word.endsWith('.sh') && baseName(word) !== 'cassandra-env.sh')
  return listCommands(file).filter((command, i, all) => !isNode(command, all[i + 1]) || mayRunScripts(command))
}

const listInitScripts = ({ initFolder }: DeployedNode): readonly SourceFile[] =>
  initFolder?.isIgnored === false ? initFolder.mounts.flatMap(listMountedFiles) : []
