/** Compose projects, and images that are built beside their configuration. */

import { memoByKey } from '../../cache/memo.ts'
import type { PlacedText } from '../../source/placed-text.ts'
import { writtenAt } from '../../source/rendered-file.ts'
import { schemaFiles } from '../cql-inside/schemas-in-scripts.ts'
import type { DeployedNode, Deployment, DeploymentFault, DeploymentSources } from '../deployment.ts'
import { readWithinLimit } from '../node-limit.ts'
import { type ComposeProject, composeProjects, filesOfProject } from './compose-projects.ts'
import { servicesOf } from './compose-service.ts'
import { cacheWithFileReads, type FilesAround } from './files-around.ts'
import { imageDeployments } from './image-deployments.ts'
import { linksOf } from './service-networks.ts'
import { declaredService } from './service-nodes.ts'

export function composeDeployments(sources: DeploymentSources): readonly Deployment[] {
  const projects = readWithinLimit(composeProjects(sources), project => {
    const paths = project.files.map(({ path }) => path).join(' ')
    return cacheWithFileReads(sources, { key: `compose ${paths}` }, files => readProject(files, project))
  })
  return [...projects, ...imageDeployments(sources)]
}

function readProject(sources: FilesAround, project: ComposeProject): Deployment | undefined {
  const files = filesOfProject(sources, project)
  const services = servicesOf(sources, files)
  const links = services.flatMap(linksOf)
  const seedWords = new Set(files.flatMap(({ file }) => listSeedWords(file.text)))
  const declared = readWithinLimit(services, service => {
    const isSeed = seedWords.has(service.name)
    const linkedAs = links.filter(link => link.service === service.name).map(({ alias }) => alias)
    const question = {
      key: `service ${service.name} of ${project.main.path}`,
      inputs: [
        service.span,
        ...service.layers.flatMap(({ mapping, of }) => [mapping, of.environment, of.folder]),
        ...files.map(({ around }) => around),
        ...linkedAs,
        isSeed,
      ],
    }
    return cacheWithFileReads(sources, question, around =>
      declaredService(around, { service, files, linkedAs, isSeed }),
    )
  })
  const nodes = withoutRepeatedFaults(declared.flatMap(one => one.nodes))
  const cql: readonly PlacedText[] = declared.flatMap(one => one.cql)
  const uses = new Set(declared.flatMap(one => one.uses))
  const noNodes = declared.flatMap(({ noNode }) => noNode ?? [])
  if (nodes.length === 0 && noNodes.length === 0 && cql.length === 0) return undefined
  return {
    form: 'compose',
    scope: project.main.path,
    nodes,
    noNodes,
    schemas: schemaFiles(cql, project.main.path),
    uses,
  }
}

/** The words in the values of variables such as CASSANDRA_SEEDS. */
function listSeedWords(text: string): readonly string[] {
  return [...text.matchAll(/SEEDS?[=:]([^\n]*)/g)].flatMap(match => match[1]!.split(/[^\w-]/))
}

/** What is written once, and shared by an anchor or an extended service, is wrong once. */
function withoutRepeatedFaults(nodes: readonly DeployedNode[]): readonly DeployedNode[] {
  const seen = new Set<string>()
  const isNew = ({ kind, at }: DeploymentFault) => {
    const { file, start } = writtenAt(at)
    const place = `${kind} ${file.path} ${start}`
    return !seen.has(place) && seen.add(place)
  }
  return nodes.map(node => {
    const faults = node.faults ?? []
    const repeated = faults.flatMap((fault, i) => (isNew(fault) ? [] : [i]))
    return repeated.length === 0 ? node : withoutFaults(node, repeated.join())
  })
}

const withoutFaults = memoByKey((node: DeployedNode, numbers: string): DeployedNode => {
  const left = new Set(numbers.split(',').map(Number))
  return { ...node, faults: (node.faults ?? []).filter((_, i) => !left.has(i)) }
})
