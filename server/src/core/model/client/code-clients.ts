/**
 * Clients that source code sets up. Each session is one client, with the settings of its file. The levels and
 * statements in a file without a session belong to the nearest client.
 */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import { type CodeValue, isLevelSetting } from '../../syntax/source-code/code-values.ts'
import { type DriverSetting, java4 } from '../../syntax/source-code/driver-table.ts'
import { type DriverUse, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { isApplicationFile, isForTests, type PurposeLookup } from '../joins/file-purpose.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import type { Client } from './client.ts'
import { listEnvironments } from './code-environment.ts'
import { addRouting, applyBuilders, readPolicyClass } from './code-routing.ts'
import { isExampleFile } from './contact-nodes.ts'
import { createConditionMarker } from './imported-conditions.ts'
import { resolveLevelSources } from './level-defaults.ts'
import type { QueryFiles } from './loaded-statements.ts'
import { listLoadedStatements } from './loaded-statements.ts'
import { addRequests, createClient, splitSessions } from './session-client.ts'
import { skipClient } from './skip-client.ts'
import { isReplacedBy, type OwnSession, type SessionConfiguration } from './spring-sessions.ts'

interface CodeSources {
  readonly files: readonly SourceFile[]
  readonly containers: readonly ApplicationContainer[]
  readonly getPurpose: PurposeLookup
  readonly queryFiles: QueryFiles
  readonly ownSessions: readonly OwnSession[]
}

/** Returns the clients of configuration files, with the levels that code adds to them, and the clients in code. */
export function addCodeClients(
  configured: readonly Client[],
  sources: CodeSources,
): { readonly clients: readonly Client[]; readonly skipped: readonly SkippedInput[] } {
  const { files, containers, getPurpose } = sources
  // Tests are left out first, because they have many statements and reading them takes long.
  const found = files
    .filter(({ path }) => !isForTests(getPurpose(path)))
    .flatMap(file => findDriverUse(file) ?? [])
    .filter(({ span }) => isApplicationFile(span.file, getPurpose))

  const loaded = found.map(use => listLoadedStatements(use, sources.queryFiles))
  const markCondition = createConditionMarker(files)
  const uses = found.map((use, index) => ({
    ...use,
    values: resolveLevelSources(use.values, { ...sources, file: use.span.file }),
    statements: [...use.statements.map(markCondition), ...loaded[index]!.statements],
  }))

  // A file that sets up a session creates clients. They replace the configured clients that the session overrides.
  const created = new Map(uses.map(use => [use, createClients(use, configured, sources)]))
  const inCode = [...created.values()].flatMap(list => list ?? [])
  const replaced = sources.ownSessions.filter(({ file }) => inCode.some(({ codeFile }) => codeFile === file))
  const clients = [...configured.filter(client => !replaced.some(session => isReplacedBy(client, session))), ...inCode]

  // Any other file adds its levels and statements to the nearest clients. If those belong to different keyspaces or
  // applications, its levels are left out and reported.
  const added = new Map<Client, DriverUse[]>()
  const skipped = loaded.flatMap(({ skipped }) => skipped)
  const withoutClient: DriverUse[] = []
  const managed = new Set(uses.filter(use => created.get(use)?.length === 0).map(({ name }) => name))
  for (const use of uses.filter(use => !created.get(use) && !isExampleFile(use.span, getPurpose))) {
    const level = use.values.find(isLevelSetting)
    const nearest = findNearestClients(use, clients)
    const owners = new Set(nearest.map(client => (client.driver ? knownValue(client.keyspace) : client.application)))
    if (owners.size === 0 && !managed.has(use.name) && !use.isIndirect) withoutClient.push(use)
    const isAmbiguous = owners.size > 1 && level !== undefined
    if (isAmbiguous) skipped.push(skipClient(level.span, 'It sets a consistency level for one of several clients.'))
    for (const client of nearest) addToGroup(added, client, isAmbiguous ? withoutLevels(use) : use)
  }

  const builders = groupBy(
    uses.filter(use => created.get(use)?.length),
    use => getResourceFolder(use),
  )
  const complete = (client: Client): Client => {
    const own = added.get(client) ?? []
    const others = client.format === 'hocon' && client.application ? builders.get(client.application) : undefined
    const base = client.driver
      ? { client: addPolicies(client, own), applied: [] as readonly CodeValue[] }
      : applyBuilders(client, [...own.filter(({ name }) => name === java4.name), ...(others ?? [])])
    return own.reduce((result, use) => {
      const values = use.values.filter(value => !base.applied.includes(value))
      return addRequests(result, { ...use, values }, listEnvironments(use, containers, files))
    }, base.client)
  }

  return { clients: clients.map(complete), skipped: [...skipped, ...skipProjects(withoutClient)] }
}

/** Another file can give a statement a retry policy, or a builder that it is handed a filter. */
function addPolicies(client: Client, uses: readonly DriverUse[]): Client {
  const retries = uses.flatMap(({ values }) => values.filter(({ setting }) => setting === 'retryPolicy'))
  const isFiltered = uses.some(({ name, values }) => name === java4.name && readPolicyClass(values) === 'custom')
  return addRouting(client, retries, isFiltered ? { policy: 'custom' } : {})
}

/** Returns the folder from which a session of the Java driver 4 loads application.conf. */
function getResourceFolder({ name, span }: DriverUse): string | undefined {
  const module = name === java4.name ? getModule(span.file) : undefined
  return module && `${module}resources`
}

const withoutLevels = (use: DriverUse): DriverUse => ({
  ...use,
  values: use.values.filter(value => !isLevelSetting(value)),
})

/** One entry stands for all files of a project, so that a data model of a hundred classes is not listed. */
function skipProjects(uses: readonly DriverUse[]): readonly SkippedInput[] {
  const getProject = ({ span }: DriverUse) => getModule(span.file) ?? dirName(span.file.path).split('/', 1)[0]
  return [...groupBy(uses, use => `${use.name} ${getProject(use)}`).values()].map(([first]) => {
    const { driver, name, span } = first!
    const problem = driver ? 'Cassandra, but its session was not found' : `${name}, whose settings are not read`
    return skipClient(span, `This code uses ${problem}.`)
  })
}

/** Returns the folder of the Maven or Gradle module, with `src/main/`. */
function getModule({ path }: SourceFile): string | undefined {
  const index = `/${path}`.indexOf('/src/main/')
  return index < 0 ? undefined : `${path.slice(0, index)}src/main/`
}

function findNearestClients({ driver, span: { file } }: DriverUse, clients: readonly Client[]): readonly Client[] {
  const languages = driver?.languages ?? []
  const candidates = clients.filter(({ codeFile, application }) =>
    codeFile
      ? languages.includes(detectProgrammingLanguage(codeFile.path)!)
      : application !== undefined && languages.includes('java'),
  )
  const depths = candidates.map(({ application }) => countCommonFolders(file.path, `${application}/`))
  const maxDepth = depths.reduce((max, depth) => Math.max(max, depth), 0)
  return candidates.filter((_, index) => depths[index] === maxDepth)
}

/** Returns undefined if the file sets up no session of its own, and no clients if it uses a managed service. */
function createClients(
  use: DriverUse,
  configured: readonly Client[],
  { containers, files, ownSessions }: CodeSources,
): readonly Client[] | undefined {
  const { driver, values } = use
  const has = (...settings: readonly DriverSetting[]) => values.some(({ setting }) => settings.includes(setting))
  if (!driver || !has('session', 'hosts', 'datacenter', 'cloud')) return undefined
  if (has('cloud') && !has('hosts')) return []

  // The Java driver loads application.conf, and its builder takes precedence.
  const folder = getResourceFolder(use)
  const base = configured.find(({ format, application }) => format === 'hocon' && folder && application === folder)
  const own = ownSessions.find(({ file }) => file === use.span.file)?.configurations
  if (base && !own && !has('hosts', 'datacenter', 'keyspace')) return undefined

  const configurations: readonly SessionConfiguration[] =
    own ??
    listEnvironments(use, containers, files).map((environment, _, { length }) => ({
      environment,
      base,
      variant: length > 1 ? `in ${environment.container!.name}` : undefined,
    }))

  const sessions = splitSessions({ ...use, driver })
  return configurations.flatMap(({ environment, variant, base, complete }) =>
    sessions.map((session, index) => {
      const qualifiers = [variant, sessions.length > 1 && `session ${index + 1}`]
      const client = createClient(session, environment, qualifiers.filter(Boolean).join(', ') || undefined, base)
      return complete?.(client) ?? client
    }),
  )
}
