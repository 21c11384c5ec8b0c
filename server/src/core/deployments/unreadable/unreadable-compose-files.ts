/** Finds the Compose files of a cluster or mesh that Compose cannot parse. */

import { groupBy } from '../../collections/group-by.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { findMergeConflict } from '../../syntax/merge-conflict.ts'
import { parseComposeYaml } from '../../syntax/yaml/tool-yaml.ts'
import { isComposeFile } from '../compose/compose-projects.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import {
  type FileGraph,
  findReachableFiles,
  listDependentFiles,
  listExplicitPaths,
  listMentionedPaths,
  reverseFileGraph,
} from './file-graph.ts'
import {
  getTextWithoutComments,
  isCausedByTemplate,
  listWords,
  mentionsCassandraServer,
  type UnreadableFileImpact,
} from './unreadable-file.ts'

const isYaml = ({ path }: SourceFile) => /\.ya?ml$/i.test(path)
const isDefaultFile = ({ path }: SourceFile) => /^(?:docker-)?compose\.ya?ml$/.test(baseName(path))
const isOverrideFile = ({ path }: SourceFile) => /^(?:docker-)?compose\.override\.ya?ml$/.test(baseName(path))
const hasServices = ({ text }: SourceFile) => /^[ \t"']*services\b/m.test(text)

/** The error may be in the very key by which the reader recognizes a Compose file. */
const mayBeComposeFile = (file: SourceFile) =>
  isYaml(file) &&
  (/^(?:docker-)?compose[.-]/.test(baseName(file.path)) ||
    isComposeFile(file) ||
    (/compose|stack|swarm|docker/i.test(baseName(file.path)) && hasServices(file)))

export function findUnreadableComposeFiles(
  sources: DeploymentSources,
  deployments: readonly Deployment[],
): readonly UnreadableFileImpact[] {
  const graph = buildComposeGraph(sources)
  return [...graph.keys()].filter(isYaml).flatMap(file => {
    const problem = findMergeConflict(file) ?? parseComposeYaml(file).problem
    if (!problem) return []
    const project = findReachableFiles(graph, findReachableFiles(reverseFileGraph(graph), [file]))
    if (![...project].some(member => concernsNodes(member, deployments))) return []
    const withheld = listDependentFiles(graph, [file])
    const configurationPaths = withheld.flatMap(listExplicitPaths)
    return { tool: 'compose', problem, isTemplate: isCausedByTemplate(problem), withheld, configurationPaths } as const
  })
}

function buildComposeGraph({ byPath }: DeploymentSources): FileGraph {
  const files = listDeclarationCandidates(byPath).filter(
    file => mayBeComposeFile(file) || (baseName(file.path) === '.env' && file.text.includes('COMPOSE_FILE')),
  )
  const overrides = groupBy(files.filter(isOverrideFile), ({ path }) => dirName(path))
  const graph = new Map<SourceFile, readonly SourceFile[]>()
  for (const file of files) {
    if (graph.has(file)) continue
    const mentioned = /\b(?:include|extends|COMPOSE_FILE)\b/.test(file.text) ? listMentionedPaths(file) : []
    const targets = [
      ...mentioned.flatMap(path => byPath.get(path) ?? []).filter(target => isYaml(target) && hasServices(target)),
      ...((isDefaultFile(file) && overrides.get(dirName(file.path))) || []),
    ].filter(target => target !== file)
    graph.set(file, targets)
    files.push(...targets)
  }
  return graph
}

/** An override file need not mention Cassandra, but it names a service of the project in its folder. */
function concernsNodes(file: SourceFile, deployments: readonly Deployment[]): boolean {
  const text = getTextWithoutComments(file)
  if (mentionsCassandraServer(text) || /wireguard|\bwg\d+\.conf/i.test(text)) return true
  const keys = new Set(text.split('\n').flatMap(line => (/^\s{1,8}\S+\s*$/.test(line) ? listWords(line) : [])))
  return deployments.some(
    ({ scope, nodes }) =>
      dirName(scope) === dirName(file.path) &&
      nodes.some(({ name }) => scope === file.path || keys.has(name) || keys.has(name.replace(/-\d+$/, ''))),
  )
}
