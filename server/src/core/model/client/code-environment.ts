/** The environment variables that source code reads, from the containers that run it or from the code's defaults. */

import { memoize } from '../../cache/memoize.ts'
import {
  type ApplicationContainer,
  connectionSettingPattern,
} from '../../deployments/applications/application-container.ts'
import { known, unknown } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { baseName, dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import type { CodeValue } from '../../syntax/source-code/code-values.ts'
import type { DriverUse } from '../../syntax/source-code/driver-use.ts'
import { isEnvironmentComplete } from '../client-config/config-value.ts'
import { toKnownSetting } from '../client-config/driver-settings.ts'
import { resolveInjected, type SpringEnvironment } from '../client-config/spring-environment.ts'
import type { ClientSetting } from './client.ts'

export interface CodeEnvironment {
  readonly container?: ApplicationContainer | undefined
  /** Set for a Spring application that builds its own session. */
  readonly spring?: SpringEnvironment
  /** Checks whether something that was not read may set a variable. */
  readonly mayBeSet: (variable: string) => boolean
}

const unknownEnvironment: CodeEnvironment = { mayBeSet: () => true }

const findVariable = (container: ApplicationContainer | undefined, name: string) =>
  container?.variables.findLast(variable => variable.name === name && variable.text !== '')

const getFolderNames = memoize(({ path }: SourceFile) => new Set(dirName(path).split('/').filter(Boolean)))

/** Ranks how well a container fits a source file. Zero means that nothing suggests that it runs the file. */
function rankContainer({ build, aliases, mountedFiles }: ApplicationContainer, file: SourceFile): number {
  const hasName = aliases.some(alias => getFolderNames(file).has(alias))
  if (!build) return Number(hasName || [...mountedFiles.values()].includes(file))
  if (!isInFolder(file.path, build.context)) return 0
  const folder = isInFolder(file.path, dirName(build.dockerfile)) ? dirName(build.dockerfile) : build.context
  return 1 + Number(hasName) + folder.length
}

export function findRunningContainers(
  file: SourceFile,
  containers: readonly ApplicationContainer[],
): readonly ApplicationContainer[] {
  const ranks = containers.map(container => rankContainer(container, file))
  const best = ranks.reduce((max, rank) => Math.max(max, rank), 1)
  return containers.filter((_, index) => ranks[index] === best)
}

/** Lists one environment for each set of values that containers give to the variables of a file. */
export function listEnvironments(
  { values, span: { file } }: DriverUse,
  containers: readonly ApplicationContainer[],
  files: readonly SourceFile[],
): readonly CodeEnvironment[] {
  const names = values.flatMap(({ variable, port, source }) =>
    [variable, port?.variable, source !== 'table' && source?.variable].flatMap(name => name || []),
  )

  // Other programs have variables such as PORT too.
  const isAboutConnection = (name: string) =>
    connectionSettingPattern.test(name) ||
    values.some(({ setting, variable }) => variable === name && setting === 'datacenter')

  const helm = containers.filter(({ isFromValues }) => isFromValues)
  const named = findRunningContainers(file, helm)
  const running = [
    ...findRunningContainers(
      file,
      containers.filter(({ isFromValues }) => !isFromValues),
    ),
    ...(named.length > 0 ? named : helm.filter(({ aliases }) => aliases.length === 0)),
  ].filter(container =>
    names.some(name => (!container.isFromValues || isAboutConnection(name)) && findVariable(container, name)),
  )
  if (running.length === 0) return [unknownEnvironment]

  const getKey = (container: ApplicationContainer) =>
    JSON.stringify([container.scope, names.map(name => findVariable(container, name)?.text)])
  const isInEnvFile = (name: string) =>
    /dotenv/i.test(file.text) ||
    files.some(({ path, text }) => baseName(path).startsWith('.env') && text.includes(name))
  return [...new Map(running.map(container => [getKey(container), container])).values()].map(container => ({
    container,
    mayBeSet: name => !isEnvironmentComplete(container) || isInEnvFile(name),
  }))
}

export function toSetting(
  { literal, span, variable, property }: CodeValue,
  { container, mayBeSet, spring } = unknownEnvironment,
): ClientSetting<string> {
  const injected = spring && property !== undefined && resolveInjected(spring, property, span)
  if (injected) return injected.kind === 'string' ? toKnownSetting(injected.text.trim(), injected) : injected
  const written = literal && known(literal.value, literal.span)
  if (variable === undefined) return written ?? unknown('it is computed', span)
  const passed = findVariable(container, variable)
  if (passed && !containsPlaceholder(passed.text)) return known(passed.text, passed.span)
  if (passed || !written) return unknown(`the files do not show the value of \`${variable}\``, span)
  return mayBeSet(variable) ? { ...written, unlessVariable: variable } : written
}
