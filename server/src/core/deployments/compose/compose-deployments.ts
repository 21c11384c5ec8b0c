/** Reads deployments from Compose projects, and from Dockerfiles that copy Cassandra configuration into an image. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { mapInSteps, type Task } from '../../control-flow/task.ts'
import { allAspects } from '../../source/not-analyzed.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { DeployedNode, Deployment, DeploymentFault, DeploymentSources } from '../deployment.ts'
import { toSchemaFiles } from '../embedded-cql/schemas-in-scripts.ts'
import { separateIsolatedNodes } from '../isolated-nodes.ts'
import { createBuiltNodeCounter, createNodeCounter } from '../node-limit.ts'
import { createSkippedDeployments, hasHiddenNodes, listNotAnalyzed, type SkippedInput } from '../skipped-input.ts'
import type { ComposeFile } from './compose-files.ts'
import { selectActiveServices } from './compose-profiles.ts'
import {
  type ComposeProject,
  findComposeProjects,
  listComposeFiles,
  loadComposeProjectFiles,
} from './compose-projects.ts'
import { collectComposeServices } from './compose-service.ts'
import { readDockerfileDeployments } from './image-deployments.ts'
import { listScriptedBuilds, type ScriptedBuild } from './scripted-builds.ts'
import { relateServices, type ServiceInProject } from './service-in-project.ts'
import { type ComposeServiceNodes, readComposeServiceNodes } from './service-nodes.ts'
import { type ComposeWorkspaceFiles, cacheWithFileReads } from './tracked-sources.ts'
import { type ProjectNodeServices, skipUnusedComposeFile } from './unused-compose-files.ts'

interface ProjectResult extends ProjectNodeServices {
  readonly deployment: Deployment | undefined
  /** The Compose files and Dockerfiles that the project consists of. */
  readonly paths: readonly string[]
}

export function* readComposeDeployments(sources: DeploymentSources): Task<readonly Deployment[]> {
  const builds = listScriptedBuilds(sources)
  const countNodes = createBuiltNodeCounter()
  const results = yield* mapInSteps(findComposeProjects(sources), 'reading Compose files', project => {
    const key = `compose ${[...project.paths, ...project.envPaths].join(' ')}`
    const result = cacheWithFileReads(sources, { key, inputs: builds }, files => readProject(files, project, builds))
    countNodes(result.deployment?.nodes ?? [])
    return result
  })

  const usedPaths = new Set(results.flatMap(({ paths }) => paths))
  const unusedFiles = listComposeFiles(sources).filter(({ path }) => !usedPaths.has(path))
  return [
    ...results.flatMap(({ deployment }) => (deployment ? separateIsolatedNodes(deployment) : [])),
    ...unusedFiles.flatMap(file => createSkippedDeployments('compose', skipUnusedComposeFile(file, results))),
    ...readDockerfileDeployments(sources, usedPaths),
  ]
}

function readProject(
  sources: ComposeWorkspaceFiles,
  project: ComposeProject,
  scriptedBuilds: readonly ScriptedBuild[],
): ProjectResult {
  const projectSkipped: SkippedInput[] = []
  const files = loadComposeProjectFiles(sources, project, projectSkipped)
  const seedWords = new Set(files.flatMap(listSeedWords))
  const declared = collectComposeServices(sources, files)
  const services = files.length === 0 ? [] : selectActiveServices(declared, files.at(-1)!, seedWords)

  const countNodes = createNodeCounter()
  const results = relateServices(services, files, seedWords).map(service => {
    const result = readService(sources, { ...service, scriptedBuilds }, project)
    if (result.isNode) countNodes(result.count)
    return result
  })

  const nodeServices = results.filter(({ isNode }) => isNode)
  const isRelevant = nodeServices.length > 0 || files.some(({ file }) => /cassandra/i.test(file.text))
  const skipped = [...(isRelevant ? projectSkipped : []), ...results.flatMap(result => result.skipped)]
  const counted = hasHiddenNodes(skipped) ? [] : nodeServices
  const nodes = deduplicateFaults(counted.flatMap(result => result.getNodes()))
  const cql = results.flatMap(result => result.cql)
  const nonNodes = results.flatMap(({ nonNode }) => nonNode ?? [])

  const scope = project.paths[0]!
  const layerFiles = declared.flatMap(({ layers }) => layers.map(({ composeFile }) => composeFile))
  const composePaths = unique([...files, ...layerFiles].map(({ file }) => file.path))
  const deployment: Deployment = {
    kind: 'compose',
    scope,
    nodes,
    nonNodes,
    schemas: toSchemaFiles(cql, scope),
    usedPaths: new Set(results.flatMap(result => result.usedPaths)),
    projectPaths: nodes.length === 0 ? [] : [...composePaths, ...project.envPaths],
    nodeGroups: counted.flatMap(({ name, count, isScalable }) => (isScalable ? { kind: 'service', name, count } : [])),
    notAnalyzed: listNotAnalyzed(skipped, allAspects),
  }

  return {
    deployment: counted.length + nonNodes.length + cql.length + skipped.length === 0 ? undefined : deployment,
    folder: project.folder,
    names: new Set(nodeServices.map(({ name }) => name)),
    paths: [...composePaths, ...results.flatMap(({ dockerfilePath }) => dockerfilePath ?? [])],
  }
}

function readService(
  sources: ComposeWorkspaceFiles,
  projectService: ServiceInProject,
  project: ComposeProject,
): ComposeServiceNodes {
  const { service, files, linkAliases, isSeed, builder, volumeSources = [], replicaSeeds = [] } = projectService
  const layers = [service, ...(builder ? [builder] : []), ...volumeSources].flatMap(related => related.layers)
  const inputs = [
    service.span,
    service.missingBase?.span,
    ...layers.flatMap(({ mapping, composeFile }) => [mapping, composeFile.environment, composeFile.folder]),
    ...files.map(({ changeToken }) => changeToken),
    ...linkAliases,
    ...(projectService.scriptedBuilds ?? []),
    replicaSeeds.join(),
    isSeed,
  ]
  const key = `service ${service.name} of ${project.paths.join(' ')}`
  return cacheWithFileReads(sources, { key, inputs }, tracked => readComposeServiceNodes(tracked, projectService))
}

/** The words in the values of variables such as CASSANDRA_SEEDS. */
function listSeedWords({ file, environment }: ComposeFile): readonly string[] {
  const inFile = [...file.text.matchAll(/SEEDS?[=:]([^\n]*)/g)].map(match => match[1]!)
  const inDotEnv = [...environment].flatMap(([name, { text }]) => (name.includes('SEED') ? [text] : []))
  return [...inFile, ...inDotEnv].flatMap(text => text.split(/[^\w-]/))
}

/** Removes duplicate faults, so that a mistake shared through an anchor or an extended service is reported once. */
function deduplicateFaults(nodes: readonly DeployedNode[]): readonly DeployedNode[] {
  const seen = new Set<string>()
  const isNew = ({ kind, span }: DeploymentFault) => {
    const { file, start } = resolveOrigin(span)
    const key = `${kind} ${file.path} ${start}`
    return !seen.has(key) && seen.add(key)
  }
  return nodes.map(node => {
    const faults = node.faults ?? []
    const duplicates = faults.flatMap((fault, i) => (isNew(fault) ? [] : [i]))
    return duplicates.length === 0 ? node : removeFaults(node, duplicates.join())
  })
}

const removeFaults = memoizeByKey((node: DeployedNode, indexList: string): DeployedNode => {
  const removed = new Set(indexList.split(',').map(Number))
  return { ...node, faults: (node.faults ?? []).filter((_, i) => !removed.has(i)) }
})
