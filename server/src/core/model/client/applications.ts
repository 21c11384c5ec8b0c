/** Groups configuration files into applications, and finds the containers that run each of them. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import {
  type ApplicationContainer,
  connectionSettingPattern,
} from '../../deployments/applications/application-container.ts'
import { baseName, dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import {
  isOtherDriverFile,
  isQuarkusCassandraName,
  isSpringCassandraName,
  isSpringConfigName,
  toUniformVariableName,
} from '../../syntax/client-config.ts'
import { isBuildFile, listKeysInCode } from '../../syntax/client-mentions.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { parseSpringFile } from '../../syntax/spring/spring-documents.ts'
import { type BootVersion, findBootVersion } from '../client-config/boot-version.ts'
import { listJsonProperties } from '../client-config/spring-environment.ts'
import { countCommonFolders } from '../node/node-layout.ts'

export interface Application {
  /** The root of the classpath, such as `shop/src/main/resources`. */
  readonly folder: string
  /** The folder of the Maven or Gradle module. */
  readonly module: string
  /** The name of the module, followed by `spring.application.name`. */
  readonly names: readonly string[]
  readonly springFiles: readonly SourceFile[]
  /** The files in the formats of Lightbend Config. */
  readonly hoconFiles: readonly SourceFile[]
  readonly bootVersion: BootVersion | undefined
  /** The keys and prefixes that its source code names, as in `@Value`. */
  readonly keysInCode: readonly string[]
}

const buildOutputPattern = /(?:^|\/)(?:target\/(?:test-)?classes|build\/resources|out\/production|bin\/main)\//

export function listApplications(files: readonly ParsedFile[]): readonly Application[] {
  const candidates = files
    .filter(({ kind }) => kind === 'client-config' || kind === 'unrecognised')
    .map(({ file }) => file)
    .filter(({ readError }) => readError === undefined)
    .filter(({ path }) => !buildOutputPattern.test(path))

  const isHocon = (file: SourceFile) => file.path.endsWith('.conf') || isOtherDriverFile(file)
  const byFolder = groupBy(
    candidates.filter(file => isSpringConfigName(file.path) || isHocon(file)),
    ({ path }) => getClasspathRoot(path),
  )

  const buildFiles = candidates.filter(({ path }) => isBuildFile(path))
  const code = candidates.filter(({ path }) => detectProgrammingLanguage(path) !== undefined)
  const modules = new Set([...byFolder.keys()].map(getModule))

  return [...byFolder].map(([folder, members]) => {
    const module = getModule(folder)
    // A module without settings of its own may be a library that any application uses.
    const ownCode = code.filter(({ path }) => {
      const owner = path.slice(0, Math.max(0, `/${path}`.indexOf('/src/main/') - 1))
      return owner === module || !modules.has(owner)
    })

    const springFiles = members.filter(
      ({ path }) => isSpringConfigName(path) && [folder, `${folder}/config`].includes(dirName(path)),
    )
    const declaredNames = springFiles
      .flatMap(file => parseSpringFile(file).documents.flat())
      .flatMap(({ name, text }) => (name === 'spring.application.name' && /^[\w.-]{1,99}$/.test(text) ? text : []))
    const names = [baseName(module), ...declaredNames].filter(name => name !== '')

    return {
      folder,
      module,
      names,
      springFiles,
      hoconFiles: members.filter(isHocon),
      bootVersion: springFiles.length > 0 ? findBootVersion(module, buildFiles) : undefined,
      keysInCode: ownCode.flatMap(listKeysInCode),
    }
  })
}

const getModule = (folder: string): string =>
  folder.replace(/(?:^|\/)(?:src\/main\/resources|resources|conf|config)$/, '')

function getClasspathRoot(path: string): string {
  const marker = /(?:^|\/)src\/main\/resources\//.exec(path)
  return marker ? path.slice(0, marker.index + marker[0].length - 1) : dirName(path)
}

/** Checks whether a container passes settings for Cassandra to a framework or to the driver. */
export function setsCassandraOptions(container: ApplicationContainer): boolean {
  const { variables, systemProperties, programArguments } = container
  return [...variables, ...listJsonProperties(container), ...systemProperties, ...programArguments].some(
    ({ name }) =>
      [isSpringCassandraName, isQuarkusCassandraName].some(test => test(toUniformVariableName(name))) ||
      name.startsWith('datastax-java-driver.'),
  )
}

/**
 * Finds the application that each container runs, from the strongest evidence to the weakest: its build folder, its
 * name, and variables that only one application without a container uses.
 */
export function matchContainers(
  applications: readonly Application[],
  containers: readonly ApplicationContainer[],
  isClient: (application: Application) => boolean,
): ReadonlyMap<ApplicationContainer, Application> {
  const matches = new Map<ApplicationContainer, Application>()
  const match = (candidates: readonly Application[], tests: readonly MatchTest[]) => {
    for (const container of containers.filter(candidate => !matches.has(candidate))) {
      const { build } = container
      const inContext = candidates.filter(({ folder }) => !build || isInFolder(`${folder}/`, build.context))
      const results = tests.map(test => inContext.filter(application => test(container, application)))
      const [only, second] = selectNearest(results.find(list => list.length > 0) ?? [], container)
      if (only && !second) matches.set(container, only)
    }
  }
  const configured = applications.filter(application => application.springFiles.length > 0 || isClient(application))
  match(configured, [isBesideDockerfile, hasSameName, isBuildContext])
  const running = new Set(matches.values())
  match(
    configured.filter(application => isClient(application) && !running.has(application)),
    [usesVariables],
  )
  return matches
}

function selectNearest(applications: readonly Application[], { scope }: ApplicationContainer): readonly Application[] {
  const depths = applications.map(({ folder }) => countCommonFolders(`${folder}/`, scope))
  const maxDepth = depths.reduce((max, depth) => Math.max(max, depth), 0)
  return applications.filter((_, index) => depths[index] === maxDepth)
}

type MatchTest = (container: ApplicationContainer, application: Application) => boolean

/** The image is built from a folder with only this module's Dockerfile, rather than from the root of a monorepo. */
const isBesideDockerfile: MatchTest = ({ build }, { module }) =>
  build !== undefined && dirName(build.dockerfile) === module

const isBuildContext: MatchTest = ({ build }, { module }) => module !== '' && build?.context === module

const toComparableName = (name: string) => name.toLowerCase().replace(/[^a-z\d]/g, '')
export const hasSameName: MatchTest = ({ aliases }, { names }) =>
  names.some(name => aliases.some(alias => toComparableName(alias) === toComparableName(name)))

/** Other programs set general variables such as PORT too, so those count only with a build folder. */
export const usesVariables: MatchTest = (container, application) => {
  const { variables, systemProperties, programArguments, build } = container
  const lines = listLinesWithVariables(application)
  const isUsed = (name: string) => {
    const isSpecific = (text: string) => build !== undefined || connectionSettingPattern.test(text)
    const references = [`\${${name}}`, `\${${name}:`, `\${?${name}}`]
    if (application.springFiles.length > 0 && /^(?:spring|quarkus)[._]/i.test(name) && isSpecific(name)) return true
    return lines.some(line => references.some(reference => line.includes(reference)) && isSpecific(line))
  }
  return [...variables, ...listJsonProperties(container), ...systemProperties, ...programArguments].some(({ name }) =>
    isUsed(name),
  )
}

const listLinesWithVariables = memoize(({ springFiles, hoconFiles }: Application) =>
  [...springFiles, ...hoconFiles].flatMap(({ text }) => text.split('\n').filter(line => line.includes('${'))),
)
