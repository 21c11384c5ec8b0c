/** Derives the client that a packaged application is, and the keyspaces that it creates, from its row of the table. */

import { memoize } from '../../cache/memoize.ts'
import type { ApplicationContainer, LaunchValue } from '../../deployments/applications/application-container.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import { absent, known, unknown } from '../../source/fact.ts'
import {
  concatMappedText,
  createBuiltInDefaultText,
  createComputedMappedText,
  type MappedText,
  mapVerbatimText,
  toRenderedFile,
} from '../../source/mapped-text.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span, toAnchorSpan } from '../../source/span.ts'
import { matchesStarPattern } from '../../strings/wildcards.ts'
import { isJanusGraphConfigName } from '../../syntax/client-config.ts'
import { toStoredName } from '../../syntax/cql/name-parser.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { parseSnitchProperties } from '../../syntax/properties/properties.ts'
import { listCreatedKeyspaces } from '../keyspace/schema-precedence.ts'
import type { Client, ClientSetting } from './client.ts'
import { locateInContainer } from './local-contact-points.ts'
import { type Condition, janusGraphFile, type PackagedApplication, packagedApplications } from './packaged-table.ts'
import { skipClient } from './skip-client.ts'
import { createProfile, parseHostList, readUser, toLevel, toPort, unreadSettings } from './stated-client.ts'

export const mentionsPackagedApplication = memoize(
  ({ path, text }: SourceFile) =>
    isJanusGraphConfigName(path) || /temporalio\/|ubercadence\/|jaegertracing|tb-(?:pe-)?node|janusgraph\//.test(text),
)

const matchesAny = (patterns: readonly string[] | undefined, text: string): boolean =>
  patterns?.some(pattern => matchesStarPattern(pattern, text)) ?? false

/** Returns `/NAME:TAG`, without a digest. */
function normalizeImage({ image }: ApplicationContainer): string {
  const name = image.split('@', 1)[0]!
  return `/${name}${baseName(name).includes(':') ? '' : ':latest'}`
}

export const findPackagedApplication = (container: ApplicationContainer): PackagedApplication | undefined =>
  packagedApplications.find(({ images }) => matchesAny(images, normalizeImage(container)))

/** One installation of an application. */
interface Installation {
  readonly row: PackagedApplication
  /** Undefined for a properties file that no container mounts. */
  readonly container: ApplicationContainer | undefined
  readonly name: string
  readonly span: Span
  readonly values: ReadonlyMap<string, LaunchValue>
}

const readProperties = (file: SourceFile): readonly LaunchValue[] =>
  parseSnitchProperties(file, 'rackdc').entries.map(({ key, value, valueSpan }) => ({
    name: key,
    text: value.trim(),
    span: valueSpan,
  }))

const indexValues = (values: readonly LaunchValue[]): Installation['values'] =>
  new Map(values.flatMap(value => (value.text === '' ? [] : [[value.name, value]])))

export function readPackagedClients(
  containers: readonly ApplicationContainer[],
  files: readonly SourceFile[],
): { readonly clients: readonly Client[]; readonly skipped: readonly SkippedInput[] } {
  const skipped: SkippedInput[] = []
  const unmounted = new Set(files.filter(({ path }) => isJanusGraphConfigName(path)))
  const inContainers = containers.flatMap((container): readonly Installation[] => {
    const row = findPackagedApplication(container)
    if (!row) return []

    const { name, span, variables, programArguments, systemProperties, mountedFiles, mountPaths } = container
    const { prefix } = row
    // The settings come from a mounted properties file, the variables, the arguments and the system properties.
    const mounted = [...mountedFiles].filter(([, { text }]) => prefix && text.includes('storage.backend'))
    const properties = mounted.length === 1 ? mounted[0]! : undefined
    if (properties) unmounted.delete(properties[1])

    const values = indexValues([
      ...(properties ? readProperties(properties[1]) : []),
      ...variables.map(value => (prefix && value.name.startsWith(prefix) ? rename(value, '', prefix.length) : value)),
      ...programArguments.map(value => rename(value, '--')),
      ...systemProperties.map(value => rename(value, '-D')),
    ])

    // An unknown version, or a mount that may replace any setting, makes the settings unreliable. Such a container is
    // listed as not analyzed if anything points to Cassandra.
    const installation = { row, container, name, span, values }
    const otherMounts = mountPaths.filter(path => !properties?.[0].startsWith(path))
    const isUnread =
      matchesAny(row.unreadImages, normalizeImage(container)) ||
      [...otherMounts, ...values.keys()].some(key => matchesAny(row.overrides, key))
    if (!isUnread) return usesCassandra(installation) ? [installation] : []

    const isSelected =
      Object.keys(row.usesCassandra ?? {}).some(key => values.has(key)) &&
      holds(installation, row.usesCassandra) !== false
    const isInFile = [...mountedFiles.values()].some(({ text }) => /cassandra|cql/.test(text.replace(/#.*/g, '')))
    if (isSelected || isInFile || usesCassandra(installation))
      skipped.push(skipClient(span, `It runs ${row.name} in a version or with a configuration that is not read.`))
    return []
  })

  // A properties file of JanusGraph that no container mounts is a client of its own.
  const inFiles = [...unmounted].map(
    (file): Installation => ({
      row: janusGraphFile,
      container: undefined,
      name: baseName(file.path),
      span: createSpan(file, 0, 0),
      values: indexValues(readProperties(file)),
    }),
  )

  const clients = [...inContainers, ...inFiles.filter(usesCassandra)].map(installation => {
    const client = createClient(installation)
    return installation.container ? locateInContainer(client, installation.container, false) : client
  })
  return { clients, skipped }
}

const rename = (value: LaunchValue, prefix: string, start = 0): LaunchValue => ({
  ...value,
  name: prefix + value.name.slice(start),
})

const toMapEntries = (list: string): string =>
  list
    .split(',')
    .map((item, index) => (index % 2 === 0 ? `'${item.trim()}': ` : `${item.trim()}, `))
    .join('')
    .slice(0, -2)

const unknownValue = `\${value}`

/** Replaces each `<NAME>`. An unknown value is a placeholder, and the text of the table maps to the declaration. */
function expand(installation: Installation, template: string, mapOwnText = createBuiltInDefaultText): MappedText {
  const { row, container, span, values } = installation
  const parts = template.split(/[<>]/).map((part, index) => {
    if (index % 2 === 0) return mapOwnText(part, span)
    const [name = '', filter] = part.split(' ')
    const value = values.get(name)
    const fallback = row.defaults[name] ?? ''
    if (!value && container?.unreadSource && !fallback.startsWith('<')) return mapOwnText(unknownValue, span)
    if (!value) return expand(installation, fallback, mapOwnText)
    if (filter && !containsPlaceholder(value.text))
      return createComputedMappedText(toMapEntries(value.text), value.span)
    const isVerbatim = getSpanText(value.span) === value.text
    return isVerbatim ? mapVerbatimText(value.span) : createComputedMappedText(value.text, value.span)
  })
  return concatMappedText(parts)
}

function read(installation: Installation, template = ''): ClientSetting<string> {
  const { text, segments } = expand(installation, template)
  const span = segments.find(({ kind }) => kind !== 'shipped')?.origins[0]
  if (containsPlaceholder(text)) return unknown('the files do not show its value', span)
  return text === '' ? absent : known(text, span)
}

/** Returns undefined if that is unknown. */
function holds(installation: Installation, condition: Condition = {}): boolean | undefined {
  const results = Object.entries(condition).map(([name, accepted]) => {
    const { text } = expand(installation, `<${name}>`)
    return containsPlaceholder(text) ? undefined : accepted.split('|').includes(text)
  })
  return results.includes(false) ? false : results.every(Boolean) || undefined
}

/** Variables that were not read count only if the defaults select Cassandra. */
function usesCassandra(installation: Installation): boolean {
  const { row } = installation
  const hosts = read(installation, row.hosts)
  const isSelected = holds({ ...installation, container: undefined }, row.usesCassandra)
  return hosts.kind !== 'absent' && (isSelected ?? hosts.kind === 'known')
}

/** No code can replace the default of an image, so it is checked like a stated value. A file shows no version. */
function locateDefault(
  setting: ClientSetting<string>,
  span: Span,
  container: Installation['container'],
): ClientSetting<string> {
  if (setting.kind !== 'known' || setting.span) return setting
  return { ...setting, span, ...(!container && { unlessVariable: 'framework-version' }) }
}

function createClient(installation: Installation): Client {
  const { row, container, name, span, values } = installation
  // A default has no text that a fix could edit.
  const anchor = toAnchorSpan({ ...span, end: span.start })
  const hosts = read(installation, row.hosts)
  const port = toPort(read(installation, row.port))
  const contactPoints =
    hosts.kind === 'known' ? parseHostList({ value: hosts.value, span: hosts.span ?? anchor }, port) : []

  const keyspace = read(installation, row.keyspace)
  const datacenter = read(installation, row.datacenter && `<${row.datacenter}>`)
  const routing = {
    policy: datacenter.kind === 'absent' && row.policy === 'preferring' ? 'basic' : row.policy,
    localDatacenter: locateDefault(datacenter, anchor, container),
  } as const
  const toProfile = (level: string) => createProfile(toLevel(read(installation, level)), routing, row.driver)
  const option = row.datacenter?.startsWith('--') && !values.has(row.datacenter) && row.defaults[row.datacenter]

  return {
    ...unreadSettings,
    ...readUser(read(installation, row.user)),
    name,
    variant: undefined,
    application: undefined,
    id: [container?.scope ?? span.file.path, container?.namespace, name, row.isSetupJob].join('\n'),
    format: 'packaged',
    driver: { ...row.driver, datacenterOption: option ? option.slice(1, -1) : `${row.prefix ?? ''}${row.datacenter}` },
    span: contactPoints[0]?.span ?? span,
    deployment: container && { scope: container.scope, namespace: container.namespace },
    contactPoints,
    hasUnknownContactPoints: hosts.kind === 'unknown',
    keyspace:
      keyspace.kind === 'known'
        ? { ...keyspace, value: toStoredName(keyspace.value) }
        : unknown('the files do not show its value'),
    // One level serves all requests, unless the application has one for reads and one for writes.
    profiles:
      row.write === undefined
        ? [toProfile(row.read)]
        : [
            { ...toProfile(row.read), requests: 'reads' },
            { ...toProfile(row.write), requests: 'writes' },
            ...(row.systemLevel ? [{ ...toProfile(row.systemLevel), requests: 'statements' } as const] : []),
          ],
    options: new Map(hosts.kind !== 'absent' && hosts.span ? [['contactpoints', hosts.span]] : []),
    skipped: container?.unreadSource
      ? [
          {
            span: container.unreadSource,
            reason: `These variables were not read, so the settings of ${row.name} may differ.`,
          },
        ]
      : [],
    schemas: createSchemas(installation),
    ...(row.isSetupJob && { isSetupJob: true }),
  }
}

function createSchemas(installation: Installation): readonly ParsedCql[] {
  const { row, name, span } = installation
  const [condition, map] = row.replication?.find(([when]) => holds(installation, when) !== false) ?? []
  if (map === undefined) return []
  const replication = holds(installation, condition) ? map : unknownValue
  return [row.keyspace, row.otherKeyspace].flatMap((keyspace, index) => {
    if (read(installation, keyspace).kind !== 'known') return []
    // Rules and `diff` pass over the defaults of an image, so only a default name counts as one.
    const text = concatMappedText([
      createComputedMappedText('CREATE KEYSPACE IF NOT EXISTS ', span),
      expand(installation, keyspace!),
      expand(installation, ` WITH replication = ${replication};`, createComputedMappedText),
    ])
    const file = {
      ...toRenderedFile(text, `${span.file.path}/${name}/statement-${index + 1}.cql`, span),
      embedding: 'program',
    }
    return parseCql(file)
  })
}

/** Adds the keyspaces that the clients of a cluster create. They do so only if nothing else has. */
export function addClientSchemas(schemas: readonly ParsedCql[], clients: readonly Client[]): readonly ParsedCql[] {
  const created = new Set(schemas.flatMap(listCreatedKeyspaces).map(({ text }) => text))
  const isNew = (schema: ParsedCql) =>
    listCreatedKeyspaces(schema).some(({ text }) => !created.has(text) && created.add(text))
  return [...schemas, ...clients.flatMap(client => client.schemas ?? []).filter(isNew)]
}
