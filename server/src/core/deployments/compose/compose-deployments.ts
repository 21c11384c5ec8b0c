/** Reads deployments from Compose projects, and from Dockerfiles that copy Cassandra configuration into an image. */

import { memoizeByKey } from '../../cache/memoize.ts'
import type { MappedText } from '../../source/mapped-text.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { DeployedNode, Deployment, DeploymentFault, DeploymentSources } from '../deployment.ts'
import { toSchemaFiles } from '../embedded-cql/schemas-in-scripts.ts'
import { readDeploymentsWithinNodeLimit } from '../node-limit.ts'
import { type ComposeProject, findComposeProjects, loadComposeProjectFiles } from './compose-projects.ts'
import { collectComposeServices } from './compose-service.ts'
import { readDockerfileDeployments } from './image-deployments.ts'
import { readServiceLinks } from './service-networks.ts'
import { buildComposeServiceNodes } from './service-nodes.ts'
import { type ComposeWorkspaceFiles, cacheWithFileReads } from './tracked-sources.ts'

export function readComposeDeployments(sources: DeploymentSources): readonly Deployment[] {
  const projects = readDeploymentsWithinNodeLimit(findComposeProjects(sources), project => {
    const paths = project.files.map(({ path }) => path).join(' ')
    return cacheWithFileReads(sources, { key: `compose ${paths}` }, files => readProject(files, project))
  })
  return [...projects, ...readDockerfileDeployments(sources)]
}

function readProject(sources: ComposeWorkspaceFiles, project: ComposeProject): Deployment | undefined {
  const files = loadComposeProjectFiles(sources, project)
  const services = collectComposeServices(sources, files)
  const links = services.flatMap(readServiceLinks)
  const seedWords = new Set(files.flatMap(({ file }) => listSeedWords(file.text)))
  const results = readDeploymentsWithinNodeLimit(services, service => {
    const isSeed = seedWords.has(service.name)
    const linkAliases = links.filter(link => link.service === service.name).map(({ alias }) => alias)
    const cacheKey = {
      key: `service ${service.name} of ${project.main.path}`,
      inputs: [
        service.span,
        ...service.layers.flatMap(({ mapping, composeFile }) => [mapping, composeFile.environment, composeFile.folder]),
        ...files.map(({ changeToken }) => changeToken),
        ...linkAliases,
        isSeed,
      ],
    }
    return cacheWithFileReads(sources, cacheKey, tracked =>
      buildComposeServiceNodes(tracked, { service, files, linkAliases, isSeed }),
    )
  })
  const nodes = deduplicateFaults(results.flatMap(result => result.nodes))
  const cql: readonly MappedText[] = results.flatMap(result => result.cql)
  const usedPaths = new Set(results.flatMap(result => result.usedPaths))
  const nonNodes = results.flatMap(({ nonNode }) => nonNode ?? [])
  if (nodes.length === 0 && nonNodes.length === 0 && cql.length === 0) return undefined
  return {
    kind: 'compose',
    scope: project.main.path,
    nodes,
    nonNodes,
    schemas: toSchemaFiles(cql, project.main.path),
    usedPaths,
  }
}

/** The words in the values of variables such as CASSANDRA_SEEDS. */
function listSeedWords(text: string): readonly string[] {
  return [...text.matchAll(/SEEDS?[=:]([^\n]*)/g)].flatMap(match => match[1]!.split(/[^\w-]/))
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
