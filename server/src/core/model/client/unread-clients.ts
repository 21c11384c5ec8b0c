/** Lists the containers and files that look like a client, but from which none was read. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { hasHosts, listDeploymentPaths } from '../../deployments/deployment-paths.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { isForDevelopers } from '../../source/environments.ts'
import { listOriginFiles, resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import {
  hasClientVariable,
  isClientNotebook,
  isKafkaSink,
  listClientMentions,
  operatorToolPattern,
} from '../../syntax/client-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { unreadDrivers } from '../../syntax/source-code/driver-table.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectUnreadForm } from '../../syntax/unread-forms.ts'
import { isApplicationFile, type PurposeLookup } from '../joins/file-purpose.ts'
import type { Client } from './client.ts'
import { findRunningContainers } from './code-environment.ts'
import { listReplacingFiles } from './level-defaults.ts'
import { skipClient } from './skip-client.ts'

interface WorkspaceParts {
  readonly files: readonly ParsedFile[]
  /** Includes the nodes. */
  readonly containers: readonly ApplicationContainer[]
  readonly deployments: readonly Deployment[]
  readonly getPurpose: PurposeLookup
}

interface ReadParts {
  readonly clients: readonly Client[]
  readonly usedFiles: ReadonlySet<SourceFile>
  readonly usedContainers: ReadonlySet<ApplicationContainer>
}

/** Build output, pipelines, and files that are named for tests or for a developer's machine. */
const isIncidental = (path: string): boolean =>
  /\/(?:build\/resources|out\/production|bin\/main|\.github|\.circleci|\.devcontainer)\//.test(`/${path}`) ||
  isForDevelopers(baseName(path)) ||
  baseName(path)
    .split(/[._-]/)
    .some(word => /^(?:tests|it|e2e|travis)$/i.test(word))

export function listUnreadClients(workspace: WorkspaceParts, read: ReadParts): readonly SkippedInput[] {
  const isReal = ({ span }: SkippedInput) => {
    const { path } = resolveOrigin(span).file
    return !isIncidental(path) && isApplicationFile({ path, text: '' }, workspace.getPurpose)
  }
  return [
    ...listUnreadContainers(workspace, read),
    ...listUnreadFiles(workspace, read),
    ...listReplacedLevels(workspace, read),
  ].filter(isReal)
}

/** `consistency: ${CL:ONE}` in a client's settings is not its level if a start script has `export CL=ALL`. */
function listReplacedLevels({ files, containers }: WorkspaceParts, read: ReadParts): readonly SkippedInput[] {
  const defaults = read.clients.flatMap(({ codeFile, profiles: [{ consistency }] }) =>
    !codeFile && consistency.kind === 'known' && consistency.unlessVariable
      ? { variable: consistency.unlessVariable, level: consistency.value }
      : [],
  )
  return [...groupBy(defaults, ({ variable, level }) => `${variable} ${level}`).values()].flatMap(([first]) => {
    const { variable, level } = first!
    const unused = files.flatMap(({ file }) => (read.usedFiles.has(file) ? [] : file))
    return listReplacingFiles(variable, level, { files: unused, containers }).map(file => {
      const start = file.text.indexOf(variable)
      const problem = `It may set \`${variable}\`, which replaces the level ${level} of a client.`
      return skipClient(createSpan(file, start, start + variable.length), problem)
    })
  })
}

const getKey = (span: Span): string => {
  const { file, start } = resolveOrigin(span)
  return `${start} ${file.path}`
}

function listUnreadContainers({ containers, deployments }: WorkspaceParts, read: ReadParts): readonly SkippedInput[] {
  const members = new Set(
    deployments.flatMap(({ nodes, nonNodes }) => [...nodes, ...nonNodes].map(({ span }) => getKey(span))),
  )
  return containers.flatMap(container => {
    const { name, scope, build, aliases, variables, span } = container
    const runs = (client: Client) => {
      if (client.codeFile) return findRunningContainers(client.codeFile, [container]).length > 0
      return client.deployment
        ? client.deployment.scope === scope && client.name === name
        : build && isInFolder(client.span.file.path, build.context)
    }
    const isOther = aliases.some(alias => operatorToolPattern.test(alias) || /(?:^|[-_])tests?$/.test(alias))
    if (read.usedContainers.has(container) || members.has(getKey(span)) || isOther || read.clients.some(runs)) return []
    const variable = variables.find(candidate => hasClientVariable(candidate.name))
    const problem = `\`${name}\` sets \`${variable?.name}\`, so it looks like a client, but its requests are unknown.`
    return variable ? skipClient(span, problem) : []
  })
}

function listUnreadFiles({ files, containers, deployments }: WorkspaceParts, read: ReadParts): readonly SkippedInput[] {
  const optionFiles = read.clients.flatMap(({ options }) => [...options.values()].map(span => resolveOrigin(span).file))

  // A file that declares containers may have others, such as a service in a profile. So its names are compared.
  const passedByPath = new Map<string, string[]>()
  for (const { span, build, variables, systemProperties, programArguments, mountedFiles } of containers) {
    const values = [...variables, ...systemProperties, ...programArguments]
    const mounted = [...mountedFiles.values()]
    const text = [...values.flatMap(value => [value.name, value.text]), ...mounted.map(file => file.text)].join('\n')
    const paths = [resolveOrigin(span).file, ...values.map(value => value.span.file)].map(({ path }) => path)
    const isRead =
      mounted.length > 0 &&
      read.clients.some(({ options }) => [...options.values()].some(({ file }) => mounted.includes(file)))
    const mountedPaths = isRead ? mounted.flatMap(listOriginFiles).map(({ path }) => path) : []
    for (const path of new Set([...paths, ...mountedPaths, build?.dockerfile ?? '']))
      addToGroup(passedByPath, path, text)
  }

  const ofNodes = new Set(deployments.filter(hasHosts).flatMap(listDeploymentPaths))
  return files.flatMap(({ file, problems }) => {
    const { path, text } = file
    const passed = passedByPath.get(path)
    // The variables of an .env file may reach a container under other names.
    const isPassedOn = passed !== undefined && !/\.ya?ml$/.test(path)
    const mentions = listClientMentions(file)
    // Skip a file that was read as a client, or that is reported in another way.
    if (
      mentions.length === 0 ||
      read.usedFiles.has(file) ||
      isPassedOn ||
      problems.length > 0 ||
      detectUnreadForm(file)
    )
      return []
    if (!passed && optionFiles.includes(file)) return []

    const span = mentions.find(mention => {
      const name = getSpanText(mention).replace(/^-[-D]/, '')
      if (passed?.some(values => values.includes(name))) return false
      // Nodes and their charts have variables such as CASSANDRA_HOST too.
      return (
        /spring|quarkus|datastax|contact|connector/i.test(name) ||
        !(ofNodes.has(path) || /^FROM \S{0,200}cassandra/im.test(text))
      )
    })

    // Kafka Connect may well run on a node.
    const isLocal =
      !isKafkaSink({ path, text }) &&
      mentions.some(({ start }) =>
        /^[^\n]{0,40}contact[-_]?points?\W{1,20}(?:localhost|127\.0\.0\.1)/i.test(text.slice(start, start + 99)),
      )

    return span && !isLocal ? skipClient(span, 'It looks like the settings of a client, and they were not read.') : []
  })
}

/**
 * Checks for weaker signs of a client than those that are listed: a file that creates its tables with a driver and
 * writes through Spark, a notebook, or a container for jobs and notebooks.
 */
export const mayHaveUnlistedClients = (
  files: readonly SourceFile[],
  containers: readonly ApplicationContainer[],
): boolean =>
  files.some(file => isClientNotebook(file) || usesUnreadLibraryToo(file)) ||
  containers.some(({ aliases }) => aliases.some(alias => /spark|flink|jupyter|zeppelin|kafka-connect/.test(alias)))

const usesUnreadLibraryToo = memoize(
  (file: SourceFile): boolean =>
    findDriverUse(file)?.driver !== undefined && unreadDrivers.some(({ imports }) => file.text.search(imports) >= 0),
)
