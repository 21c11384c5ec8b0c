/** Orders the documents of Spring's files and selects the active ones, as Spring Boot 2.4 and later do. */
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { keepReadable, type SkippedInput } from '../../deployments/skipped-input.ts'
import type { Unknown } from '../../source/fact.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { toImportPath } from '../../syntax/client-config.ts'
import { parseSpringFile } from '../../syntax/spring/spring-documents.ts'
import {
  getSpringList,
  getSpringValue,
  listLaunchSources,
  type PropertySource,
  type SpringEnvironment,
  type SpringValue,
  toFileSource,
} from './spring-environment.ts'
import { matchesProfiles } from './spring-profiles.ts'

export interface SpringDocument {
  readonly source: PropertySource
  /** The profile in the name of the file, or of the file that imports it. */
  readonly fileProfile: string | undefined
  /** Each entry lists expressions of which one must match. An imported document also has those of its importer. */
  readonly conditions: readonly (readonly string[])[]
  readonly platform: string | undefined
  /** Files outside the jar take precedence over all files inside it. */
  readonly isExternal: boolean
  /** The imports that were not found. */
  readonly skipped: readonly SkippedInput[]
}

export interface SpringConfigFile {
  /** The path at which the application finds the file. */
  readonly path: string
  readonly file: SourceFile
  readonly isExternal: boolean
}

const extensionsByPrecedence = ['yaml', 'yml', 'properties']

/** Lists the documents from the lowest precedence to the highest, apart from the order of profiles. */
export function listSpringDocuments(
  files: readonly SpringConfigFile[],
  byPath: ReadonlyMap<string, SourceFile>,
): readonly SpringDocument[] {
  const rank = ({ path }: SpringConfigFile) =>
    (baseName(dirName(path)) === 'config' ? 10 : 0) + extensionsByPrecedence.indexOf(path.split('.').at(-1)!)
  const seen = new Set(files.map(({ file }) => file))
  const load = (file: SourceFile, parent: Omit<SpringDocument, 'source' | 'skipped'>): readonly SpringDocument[] =>
    parseSpringFile(file).documents.flatMap(properties => {
      const source = toFileSource(properties)
      const own: SpringEnvironment = { sources: [source], container: undefined }
      const expressions =
        getSpringList(own, 'spring.config.activate.on-profile') ?? getSpringList(own, 'spring.profiles')
      const [platform = parent.platform] = listTexts([getSpringValue(own, 'spring.config.activate.on-cloud-platform')])
      const conditions = [...parent.conditions, ...(expressions ? [listTexts(expressions)] : [])]
      const skipped: SkippedInput[] = []
      const document = { ...parent, source, conditions, platform, skipped }
      const imported = (getSpringList(own, 'spring.config.import') ?? []).flatMap(location => {
        const target = findImportedFile(file, location, byPath)
        if (target) return seen.has(target) || !seen.add(target) ? [] : load(target, document)
        const reason = 'The imported configuration was not read. It may change the settings of a client.'
        if (location.span) skipped.push({ span: location.span, reason })
        return []
      })
      return [document, ...imported]
    })
  return files
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap(({ path, file, isExternal }) => {
      const fileProfile = /^application-(.+)\.\w+$/.exec(baseName(path))?.[1]
      return load(file, { fileProfile, conditions: [], platform: undefined, isExternal })
    })
}

function findImportedFile(
  importer: SourceFile,
  location: SpringValue,
  byPath: ReadonlyMap<string, SourceFile>,
): SourceFile | undefined {
  if (location.kind !== 'string' || !/\.(?:ya?ml|properties)$/.test(location.text)) return undefined
  const file = keepReadable(byPath.get(joinPath(dirName(importer.path), toImportPath(location.text))))
  return file && !parseSpringFile(file).errorSpan ? file : undefined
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
  const select = (profiles: readonly string[], includesConditional: boolean) =>
    [false, true].flatMap(isExternal =>
      [undefined, ...profiles].flatMap(profile =>
        onPlatform.filter(
          document =>
            document.isExternal === isExternal &&
            document.fileProfile === profile &&
            document.conditions.every(any => includesConditional && any.some(text => matchesProfiles(text, profiles))),
        ),
      ),
    )
  const base = toEnvironment(select([], false))
  const named = requested ? [] : (getSpringList(base, 'spring.profiles.active') ?? [])
  const included = base.sources.flatMap(source =>
    listTexts(getSpringList({ sources: [source], container }, 'spring.profiles.include')),
  )
  const active = [...included, ...(requested ?? listTexts(named))]
  const defaults = listTexts(getSpringList(base, 'spring.profiles.default') ?? [defaultProfile])
  const profiles = expandGroups(base, active.length > 0 ? active : defaults)
  const documents = select(profiles, true)
  const dependsOnProfiles = all.some(
    ({ fileProfile, conditions }) => fileProfile !== undefined || conditions.length > 0,
  )
  const unknownProfiles = dependsOnProfiles ? named.find(value => value.kind === 'unknown') : undefined
  return { ...toEnvironment(documents), profiles, documents, unknownProfiles }
}

const defaultProfile: SpringValue = { kind: 'string', text: 'default', span: undefined }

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
