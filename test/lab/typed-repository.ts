/** A Git repository with the files of a running cluster, in which a lab types its edits and asks the built CLI. */

import { execFile } from 'node:child_process'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { promisify } from 'node:util'
import { parseDocument } from 'yaml'
import type { PlanReport } from '../../server/src/cli/formats/print-json.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { createRepository } from '../e2e/repository.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { writeFiles } from './cassandra-node.ts'
import { deployFiles, type PlanCluster, startPlanCluster } from './plan-cluster.ts'
import { listWorkspaceFiles } from './plan-workspaces.ts'

export interface TypedCluster {
  readonly cluster: PlanCluster
  /** The repository. The nodes have only what was deployed from it. */
  readonly folder: string
}

/** By dotted name. An undefined value deletes the setting. */
export type Settings = Readonly<Record<string, unknown>>

/** With long timeouts, a busy machine fails no request. */
export const patience: Settings = { read_request_timeout: '20s', write_request_timeout: '20s', request_timeout: '20s' }

export const getTypedFolder = (name: string): string => join(process.cwd(), '.cache/lab/typed', name)

/** Commits the files, and starts their nodes. */
export async function startTypedCluster(version: string, files: readonly SourceFile[]): Promise<TypedCluster> {
  const folder = getTypedFolder('repository')
  rmSync(folder, { recursive: true, force: true })
  saveFiles(folder, files)
  createRepository(folder)
  return { folder, cluster: await startPlanCluster(version, createClusterState(files)) }
}

export function saveFiles(folder: string, files: readonly SourceFile[]): void {
  for (const { path, text } of files) writeFiles(join(folder, dirname(path)), { [basename(path)]: text })
}

export const readFiles = (folder: string): readonly SourceFile[] =>
  readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter(entry => entry.isFile())
    .map(entry => relative(folder, join(entry.parentPath, entry.name)))
    .filter(path => !path.startsWith('.git/'))
    .map(path => ({ path, text: readFileSync(join(folder, path), 'utf8') }))

export function withSettings(file: SourceFile, settings: Settings): SourceFile {
  if (basename(file.path) !== 'cassandra.yaml') return file

  const document = parseDocument(file.text)
  for (const [name, value] of Object.entries(settings))
    if (value === undefined) document.deleteIn(name.split('.'))
    else document.setIn(name.split('.'), value)
  return { ...file, text: document.toString({ lineWidth: 0 }) }
}

export const listNodeNames = ({ cluster }: TypedCluster): readonly string[] =>
  cluster.files.cluster.nodes.map(({ name }) => name)

const readNodeFiles = (folder: string, nodes: readonly string[], settings: Settings): readonly SourceFile[] =>
  readFiles(folder)
    .filter(({ path }) => nodes.includes(dirname(path)))
    .map(file => withSettings(file, settings))

/** Edits cassandra.yaml in the repository, and deploys nothing. */
export function typeSettings(typed: TypedCluster, settings: Settings, nodes = listNodeNames(typed)): void {
  saveFiles(typed.folder, readNodeFiles(typed.folder, nodes, settings))
}

/** Copies the files of these nodes from the repository to their hosts. The repository does not get the `exceptions`. */
export function deployTyped(typed: TypedCluster, nodes = listNodeNames(typed), exceptions: Settings = {}): void {
  const { cluster, folder } = typed
  const others = listWorkspaceFiles(cluster.files).filter(({ path }) => !nodes.includes(dirname(path)))
  deployFiles(cluster, createClusterState([...others, ...readNodeFiles(folder, nodes, exceptions)]))
}

/** Runs `foretell plan`, and throws unless its status is 0. `message` is what it says beside the JSON. */
export async function askPlan(folder: string, args: readonly string[] = []) {
  const argv = [join(process.cwd(), 'dist/cli.cjs'), 'plan', ...args, '--format', 'json']
  const { stdout, stderr } = await promisify(execFile)(process.execPath, argv, { cwd: folder })
  return { ...(JSON.parse(stdout) as PlanReport), message: stderr }
}
