/**
 * Spring applications that build their own session. Spring Boot then builds none, so the code is the only client, and
 * a property counts only if the code reads it. If the code may use what Boot has prepared, both stay clients.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { isForDevelopers } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { isSpringCassandraName } from '../../syntax/client-config.ts'
import { type DriverUse, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { declaresSessionBean, usesBootSettings } from '../../syntax/source-code/spring-beans.ts'
import { getPropertyKey } from '../../syntax/source-code/spring-values.ts'
import { isEnvironmentComplete } from '../client-config/config-value.ts'
import { isReadBy } from '../client-config/ignored-settings.ts'
import {
  type ActiveSpringConfig,
  activateProfiles,
  activateSpringConfig,
  listSpringDocuments,
  type SpringOrigin,
} from '../client-config/spring-config-data.ts'
import { getSpringValue, listProperties, toVariableKey } from '../client-config/spring-environment.ts'
import { listReferencedKeys } from '../client-config/spring-prefix.ts'
import type { Client, ExecutionProfile, IgnoredSetting } from './client.ts'
import { type CodeEnvironment, listEnvironments, toSetting } from './code-environment.ts'
import { createHoconClient, findUnreadOverride, listMainFiles, mainFileNames } from './create-client.ts'

export interface OwnSession {
  readonly file: SourceFile
  readonly folder: string
  /** The files from which the code takes its properties. */
  readonly usedFiles: readonly SourceFile[]
  readonly configurations: readonly SessionConfiguration[]
}

/** One container or set of profiles in which the code runs. */
export interface SessionConfiguration {
  readonly environment: CodeEnvironment
  readonly variant: string | undefined
  /** The driver loads application.conf by itself. */
  readonly base: Client | undefined
  /** Adds what the application's files contribute to a client of the code. */
  readonly complete?: (client: Client) => Client
}

interface ApplicationParts {
  readonly origin: SpringOrigin
  readonly files: readonly SourceFile[]
  readonly containers: readonly ApplicationContainer[]
  /** The containers that run this application. */
  readonly running: readonly ApplicationContainer[]
  /** The clients of all configuration files. */
  readonly configured: readonly Client[]
}

export function listOwnSessions(parts: ApplicationParts): readonly OwnSession[] {
  const { folder, springFiles, keysInCode } = parts.origin.application!
  if (springFiles.length === 0 || !folder.endsWith('src/main/resources')) return []
  const code = parts.files.filter(({ path }) => isInFolder(path, dirName(folder)) && detectProgrammingLanguage(path))
  const uses = code.flatMap(file => findDriverUse(file) ?? []).filter(declaresSessionBean)
  if (uses.length === 0 || code.some(usesBootSettings)) return []
  const followed = uses.flatMap(listKeys)
  if (keysInCode.some(key => decisiveKeyPattern.test(key) && !followed.includes(key))) return []
  const usedFiles = followed.length > 0 ? springFiles : []
  return uses.map(use => ({ file: use.span.file, folder, usedFiles, configurations: listConfigurations(use, parts) }))
}

/** The code may load any other file of the driver by its name, so only the main one is part of its client. */
export const isReplacedBy = ({ application, format, variant, span }: Client, { folder }: OwnSession): boolean =>
  application === folder && (format === 'spring' || (!variant && mainFileNames.includes(baseName(span.file.path))))

/** A whole prefix, or a key that changes what is simulated. */
const decisiveKeyPattern = /cassandra\.?$|request\.?$|config$|consistency|contact|keyspace|data-?center/i

const listKeys = ({ values }: DriverUse): readonly string[] =>
  values
    .flatMap(value => [value, value.port ?? value])
    .flatMap(({ property, variable }) => (property === undefined ? (variable ?? []) : getPropertyKey(property)))

function listConfigurations(use: DriverUse, parts: ApplicationParts): readonly SessionConfiguration[] {
  const { origin } = parts
  const { folder } = origin.application!
  const configured = parts.configured.filter(({ format, application }) => format === 'spring' && application === folder)
  const active = listActiveConfigs(use, parts)
  const ignoredSettings = active.flatMap(({ spring }) => listUnusedProperties(use, spring, origin))
  const options = configured.flatMap(client => [...client.options])

  const configurations = selectDistinct(use, active)
  return configurations.map(({ spring, variant }) => {
    const { container } = spring
    const files = listMainFiles(origin)
    const base = container || files.length > 0 ? createHoconClient({ ...origin, container, variant }, files) : undefined
    const own = configured.find(client => client.variant === variant || client.name === container?.name)
    const skipped = spring.documents.flatMap(document => document.skipped)
    findUnreadOverride(spring, { skipped, invalidValues: [] })

    const complete = (client: Client): Client => ({
      ...client,
      application: folder,
      profiles: [...client.profiles, ...(base?.profiles.slice(1) ?? []).map(profile => moveProfile(profile, client))],
      options: new Map([...options, ...(base?.options ?? []), ...client.options]),
      invalidValues: [own, base].flatMap(other => other?.invalidValues ?? []),
      ignoredSettings: [...ignoredSettings, ...(base?.ignoredSettings ?? [])],
      skipped: [...client.skipped, ...(base?.skipped ?? []), ...(listKeys(use).length > 0 ? skipped : [])],
      ...(own?.schemaAction && !ignoredSettings.some(isSchemaAction) && { schemaAction: own.schemaAction }),
    })

    const mayBeSet = () => !container || !isEnvironmentComplete(container)
    const shown = configurations.length > 1 ? variant : undefined
    return { environment: { container, spring, mayBeSet }, variant: shown, base, complete }
  })
}

/** An execution profile without a datacenter of its own is taken to share that of the session. */
function moveProfile(profile: ExecutionProfile, { profiles: [main] }: Client): ExecutionProfile {
  const { loadBalancing } = profile
  if (loadBalancing.localDatacenter.kind !== 'absent') return profile
  return { ...profile, loadBalancing: { ...loadBalancing, localDatacenter: main.loadBalancing.localDatacenter } }
}

interface ActiveConfig {
  readonly spring: ActiveSpringConfig
  readonly variant: string | undefined
  readonly isIdle?: boolean
}

/** Lists each container, or else the default profile, and then the other profiles. */
function listActiveConfigs(
  use: DriverUse,
  { origin, running, containers: all, files }: ApplicationParts,
): readonly ActiveConfig[] {
  const containers =
    running.length > 0 ? running : listEnvironments(use, all, files).flatMap(({ container }) => container ?? [])
  const documents = listSpringDocuments(origin)
  const used = (containers.length > 0 ? containers : [undefined]).map(container => ({
    spring: activateSpringConfig(container ? listSpringDocuments({ ...origin, container }) : documents, container),
    variant: container && `in ${container.name}`,
  }))
  const others = documents.filter(({ source }) => !used.some(({ spring }) => spring.sources.includes(source)))
  // A profile that changes no value of the session would only repeat the default one, without its container.
  const plain = joinValues(use, activateSpringConfig(documents, undefined))
  const profiles = activateProfiles(documents, others).map(profile => ({
    ...profile,
    isIdle: joinValues(use, profile.spring) === plain,
  }))
  return [...used, ...profiles]
}

const joinValues = ({ values }: DriverUse, spring: ActiveSpringConfig): string =>
  values
    .map(value => knownValue(toSetting(value, { container: spring.container, spring, mayBeSet: () => true })))
    .join('\n')

/** Keeps one configuration for each set of values. Settings that the profiles only share are no configuration. */
function selectDistinct(use: DriverUse, active: readonly ActiveConfig[]): readonly ActiveConfig[] {
  const all = active.filter(({ isIdle }) => !isIdle)
  const { spring, variant } = all[0]!
  const lacksValue = use.values.some(
    ({ property }) => property && !property.includes(':') && !getSpringValue(spring, getPropertyKey(property)),
  )
  const isShared = !variant && lacksValue && all.slice(1).some(other => !isForDevelopers(other.variant!))
  const groups = groupBy(
    all.slice(Number(isShared)),
    other => `${other.spring.container?.scope} ${joinValues(use, other.spring)}`,
  )
  return [...groups.values()].map(([first]) => first!)
}

const isSchemaAction = ({ name }: { readonly name: string }): boolean => toVariableKey(name).endsWith('schemaaction')

/** Spring Data still gets `schema-action` from Boot, unless a base class configures Spring Data too. */
function listUnusedProperties(
  use: DriverUse,
  spring: ActiveSpringConfig,
  { application }: SpringOrigin,
): readonly IgnoredSetting[] {
  const read = [...application!.keysInCode, ...listKeys(use), ...listReferencedKeys(spring)]
  return listProperties(spring, isSpringCassandraName)
    .filter(({ name, text }) => text !== '' && /^[\w.-]{1,120}$/.test(name) && !isReadBy(read, name))
    .filter(property => use.baseClass || !isSchemaAction(property))
    .map(({ name, span, keySpan }) => ({
      span: keySpan ?? span,
      name,
      reader: 'Spring Boot',
      replacement: undefined,
      edit: undefined,
      ownSession: use.span,
      isHarmful: false,
    }))
}
