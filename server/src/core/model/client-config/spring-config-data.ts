/**
 * Orders the documents of Spring's files and selects the active ones, as Spring Boot 2.4 and later do. Quarkus and
 * Micronaut have files with the same names and nearly the same rules.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import type { ComposeWorkspaceFiles } from '../../deployments/compose/tracked-sources.ts'
import type { SkippedInput } from '../../deployments/skipped-input.ts'
import type { Unknown } from '../../source/fact.ts'
import { inputLimits, throwIfOverLimit } from '../../source/limits.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import { isSpringConfigName, toImportPath } from '../../syntax/client-config.ts'
import { parseSpringFile, type SpringProperty } from '../../syntax/spring/spring-documents.ts'
import type { Application } from '../client/applications.ts'
import {
  getSpringList,
  getSpringValue,
  listLaunchSources,
  listProperties,
  type PropertySource,
  type SpringEnvironment,
  type SpringValue,
  toFileSource,
} from './spring-environment.ts'
import { listSatisfyingProfiles, matchesProfiles } from './spring-profiles.ts'

export interface SpringDocument {
  readonly source: PropertySource
  /** The profile in the name of the file, or of the file that imports it. */
  readonly fileProfile: string | undefined
  /** Each entry lists expressions of which one must match. An imported document also has those of its importer. */
  readonly conditions: readonly (readonly string[])[]
  readonly platform: string | undefined
  /**
   * A higher rank takes precedence, whatever the profiles are. Each location has two: the profile variants of imported
   * files come after all its other files.
   */
  readonly rank: number
  /** The imports and locations that were not found. */
  readonly skipped: readonly SkippedInput[]
}

export interface SpringOrigin extends ComposeWorkspaceFiles {
  /** Undefined if the container's image is not built from files of the workspace. */
  readonly application: Application | undefined
  readonly container: ApplicationContainer | undefined
}

interface SpringConfigFile {
  /** The path at which the application finds the file. */
  readonly path: string
  readonly file: SourceFile
  readonly profile: string | undefined
}

const extensionsByPrecedence = ['yaml', 'yml', 'properties']

/** Lists the documents from the lowest precedence to the highest, apart from their ranks and the order of profiles. */
export function listSpringDocuments(origin: SpringOrigin): readonly SpringDocument[] {
  const { groups, skipped } = listLocationGroups(origin)
  const getOrder = ({ path }: SpringConfigFile) =>
    (baseName(dirName(path)) === 'config' ? 10 : 0) + extensionsByPrecedence.indexOf(path.split('.').at(-1)!)
  const base = { fileProfile: undefined, conditions: [], platform: undefined, rank: 0 }
  const documents = groups.flatMap((files, index) =>
    files
      .toSorted((a, b) => getOrder(a) - getOrder(b))
      .flatMap(({ file, profile }) =>
        loadFile(file, { ...base, fileProfile: profile, rank: 2 * index }, { ...origin, seen: new Set([file]) }),
      ),
  )
  // A file that is always imported is no variant, even if it is named like one.
  const isAlwaysActive = ({ fileProfile, conditions }: SpringDocument) => !fileProfile && conditions.length === 0
  const active = new Set(documents.filter(isAlwaysActive).map(({ source }) => source))
  return [
    ...(skipped.length > 0 ? [{ ...base, source: toFileSource([]), skipped }] : []),
    ...documents.filter(({ fileProfile, source }) => fileProfile === undefined || !active.has(source)),
  ]
}

/** Lists the files inside the jar, those outside it, and those of each location that the container adds. */
function listLocationGroups(origin: SpringOrigin) {
  const { application, container } = origin
  const launch: SpringEnvironment = { sources: container ? listLaunchSources(container) : [], container }
  const [own = [], additional = [], names = []] = ['location', 'additional-location', 'name'].map(key =>
    getSpringList(launch, `spring.config.${key}`),
  )
  const found = new Map([...own, ...additional].map(location => [location, findFiles(location, undefined, origin)]))
  const unread = [...[...found.keys()].filter(location => found.get(location)!.length === 0), ...names]
  const named = new Set([...found.values()].flat().map(({ file }) => file))
  const isReplaced = own.length > 0 && !own.some(location => unread.includes(location))
  const defaults = [
    (application?.springFiles ?? []).map(file => [file.path, file] as const),
    [...(container?.mountedFiles ?? [])],
  ].map(files =>
    files
      .filter(([path, file]) => !isReplaced && isSpringConfigName(path) && !named.has(file))
      .map(([path, file]) => ({ path, file, profile: /^application-(.+)\.\w+$/.exec(baseName(path))?.[1] })),
  )
  const reason = 'The configuration at this location was not read. It may change the settings of a client.'
  return { groups: [...defaults, ...found.values()], skipped: unread.map(({ span }) => ({ span: span!, reason })) }
}

function loadFile(
  file: SourceFile,
  parent: Omit<SpringDocument, 'source' | 'skipped'>,
  origin: SpringOrigin & { readonly seen: Set<SourceFile> },
): readonly SpringDocument[] {
  const { seen } = origin
  return listFileDocuments(file).flatMap(({ properties, profiles }) => {
    const source = toFileSource(properties)
    const own: SpringEnvironment = { sources: [source], container: undefined }

    const expressions = getSpringList(own, 'spring.config.activate.on-profile') ?? getSpringList(own, 'spring.profiles')
    const [platform = parent.platform] = listTexts([getSpringValue(own, 'spring.config.activate.on-cloud-platform')])
    const condition = expressions ? listTexts(expressions) : profiles
    for (const { length } of condition ?? [])
      throwIfOverLimit(inputLimits.profileExpressionLength, length, createSpan(file, 0, 0))
    const conditions = [...parent.conditions, ...(condition ? [condition] : [])]

    const skipped: SkippedInput[] = []
    const document = { ...parent, source, conditions, platform, skipped }
    const toVariant = (fileProfile: string) => ({
      ...document,
      fileProfile,
      conditions: [...conditions, ...(parent.fileProfile === undefined ? [] : [[parent.fileProfile]])],
      rank: parent.rank | 1,
    })

    const imported = (getSpringList(own, 'spring.config.import') ?? []).flatMap(location => {
      const targets = findFiles(location, file, origin)
      const reason = 'The imported configuration was not read. It may change the settings of a client.'
      if (targets.length === 0 && location.span) skipped.push({ span: location.span, reason })
      return targets
        .filter(target => !seen.has(target.file) && seen.add(target.file))
        .flatMap(target => loadFile(target.file, target.profile ? toVariant(target.profile) : document, origin))
    })

    return [document, ...imported]
  })
}

/** In Quarkus, a key can start with the profiles that it is for, as in `%prod.`. Such keys form further documents. */
const listFileDocuments = memoize((file: SourceFile) =>
  parseSpringFile(file).documents.flatMap(document => {
    const getPrefix = ({ name }: SpringProperty) => /^%[^.]{1,99}\./.exec(name)?.[0] ?? ''
    return [...groupBy(document, getPrefix)]
      .sort(([a], [b]) => Number(a !== '') - Number(b !== ''))
      .map(([prefix, properties]) => ({
        properties: properties.map(property => ({ ...property, name: property.name.slice(prefix.length) })),
        profiles: prefix === '' ? undefined : prefix.slice(1, -1).split(','),
      }))
  }),
)

/** Finds the file or the folder at a location, with its profile variants. Returns none if any cannot be read. */
function findFiles(
  location: SpringValue,
  importer: SourceFile | undefined,
  { application, container, byPath, listPaths }: SpringOrigin,
): readonly SpringConfigFile[] {
  if (location.kind !== 'string') return []
  // A location is a file, such as `config/db.yml`, or a folder, in which Spring looks for `application.*`.
  const target = toImportPath(location.text).replace(/^\/\/\//, '/')
  const extension = /\.(?:ya?ml|properties)$/.exec(target)?.[0]
  if (!extension && !target.endsWith('/') && target !== '') return []
  const stem = extension ? target.slice(0, -extension.length) : `${target}application`

  // What follows the stem of a path decides: `db.yml` is the file itself, and `db-prod.yml` its variant for the profile
  // `prod`.
  const select = (files: Iterable<readonly [string, SourceFile]>, findRest: (path: string) => string | undefined) =>
    [...files].flatMap(([path, file]) => {
      const [, profile, ending] = /^(?:-([\w.-]{1,99}))?(\.ya?ml|\.properties)$/.exec(findRest(path) ?? '') ?? []
      return ending && ending === (extension ?? ending) ? { path, file, profile } : []
    })
  const after = (start: string) => (path: string) => (path.startsWith(start) ? path.slice(start.length) : undefined)
  const selectIn = (folder: string | undefined) => {
    if (folder === undefined) return []
    const start = joinPath(folder, stem)
    const paths = listPaths(dirName(start)).filter(path => path.startsWith(start))
    return select(new Map(paths.map(path => [path, byPath.get(path)!])), after(start))
  }

  // The working folder of a container is unknown, so a relative path may start anywhere.
  const mounted = select(
    container?.mountedFiles ?? [],
    stem.startsWith('/') ? after(stem) : path => path.split(`/${stem}`)[1],
  )
  const outside = mounted.length > 0 ? mounted : selectIn(importer && dirName(importer.path))
  const files = location.text.includes('classpath:') ? selectIn(application?.folder) : outside

  // A location that names a file needs that file. Its variants alone are not enough.
  const isReadable = ({ file }: SpringConfigFile) => file.readError === undefined && !parseSpringFile(file).errorSpan
  return files.every(isReadable) && files.some(({ profile }) => !extension || !profile) ? files : []
}

const listTexts = (values: readonly (SpringValue | undefined)[] = []): readonly string[] =>
  values.flatMap(value => (value?.kind === 'string' ? value.text : []))

export interface ActiveSpringConfig extends SpringEnvironment {
  readonly profiles: readonly string[]
  readonly documents: readonly SpringDocument[]
  /** Set if the files do not show which profiles are active. */
  readonly unknownProfiles: Unknown | undefined
}

/** Activates the `requested` profiles, or else those that the container and the files name. */
export function activateSpringConfig(
  all: readonly SpringDocument[],
  container: ApplicationContainer | undefined,
  requested?: readonly string[],
): ActiveSpringConfig {
  const onPlatform = all.filter(
    ({ platform }) => platform === undefined || platform.toLowerCase() === container?.platform,
  )

  const toEnvironment = (documents: readonly SpringDocument[]): SpringEnvironment => ({
    sources: [...(container ? listLaunchSources(container) : []), ...documents.map(({ source }) => source).reverse()],
    container,
  })

  const ranks = unique(all.map(({ rank }) => rank)).sort((a, b) => a - b)
  const select = (profiles: readonly string[], includesConditional: boolean) =>
    ranks.flatMap(rank =>
      [undefined, ...profiles].flatMap(profile =>
        onPlatform.filter(
          document =>
            document.rank === rank &&
            document.fileProfile === profile &&
            document.conditions.every(any => includesConditional && any.some(text => matchesProfiles(text, profiles))),
        ),
      ),
    )

  const base = toEnvironment(select([], false))
  const named = requested ? [] : profileProperties.flatMap(name => getSpringList(base, name) ?? [])
  const included = base.sources.flatMap(source =>
    listTexts(getSpringList({ sources: [source], container }, 'spring.profiles.include')),
  )

  const active = [...included, ...(requested ?? listTexts(named))]
  const isQuarkus = listProperties(toEnvironment(all), name => name.startsWith('quarkus.')).length > 0
  const declaredDefaults = getSpringList(base, 'spring.profiles.default')
  const defaults = declaredDefaults ? listTexts(declaredDefaults) : [isQuarkus ? 'prod' : 'default']
  const profiles = expandGroups(base, active.length > 0 ? active : defaults)

  const documents = select(profiles, true)
  const dependsOnProfiles = all.some(
    ({ fileProfile, conditions }) => fileProfile !== undefined || conditions.length > 0,
  )
  const unknownProfiles = dependsOnProfiles ? named.find(value => value.kind === 'unknown') : undefined
  return { ...toEnvironment(documents), profiles, documents, unknownProfiles }
}

const profileProperties = ['spring.profiles.active', 'quarkus.profile', 'micronaut.environments']

/** Adds the members of each group after the group itself, depth first. */
function expandGroups(environment: SpringEnvironment, profiles: readonly string[]): readonly string[] {
  const expanded = new Set<string>()
  const stack = profiles.toReversed()
  for (let profile = stack.pop(); profile !== undefined; profile = stack.pop())
    if (!expanded.has(profile)) {
      expanded.add(profile)
      stack.push(...listTexts(getSpringList(environment, `spring.profiles.group.${profile}`)).toReversed())
    }
  return [...expanded]
}

/** Activates each set of profiles that selects one of the `wanted` documents. */
export function activateProfiles(
  all: readonly SpringDocument[],
  wanted: readonly SpringDocument[],
): readonly { readonly variant: string; readonly spring: ActiveSpringConfig }[] {
  const sets = wanted.flatMap(({ fileProfile, conditions }) =>
    fileProfile === undefined ? conditions.flat().flatMap(listSatisfyingProfiles) : [[fileProfile]],
  )
  return [...new Map(sets.map(profiles => [profiles.join(' and '), profiles]))].map(([name, profiles]) => ({
    variant: `profile ${name}`,
    spring: activateSpringConfig(all, undefined, profiles),
  }))
}
