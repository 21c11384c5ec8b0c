/** Gives a level that code computes from a variable the value that the files show for that variable. */

import { memoizeByKey } from '../../cache/memoize.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { known, knownValue } from '../../source/fact.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { located } from '../../source/span.ts'
import { type CodeValue, isLevelSetting } from '../../syntax/source-code/code-values.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { toLevelName } from '../../syntax/source-code/level-names.ts'
import { type LevelSource, listAssignedSources } from '../../syntax/source-code/level-sources.ts'
import type { ExecutionProfile } from './client.ts'
import { type CodeEnvironment, findRunningContainers, toSetting } from './code-environment.ts'
import { toLevel } from './stated-client.ts'

interface Surroundings {
  /** The source file that has the values. */
  readonly file: SourceFile
  readonly files: readonly SourceFile[]
  readonly containers: readonly ApplicationContainer[]
}

const getAssignedSources = memoizeByKey(listAssignedSources)

/** Afterwards, a variable has a default only if no file contradicts it, apart from the variables of containers. */
export function resolveLevelSources(values: readonly CodeValue[], around: Surroundings): readonly CodeValue[] {
  const resolved = values.map(({ source }) => (source && source !== 'table' ? resolve(source, around) : undefined))
  return values.map((value, index) => {
    const { source, variable, literal } = value
    if (source) return { ...value, source: source === 'table' ? resolved.find(Boolean) : resolved[index] }
    if (!isLevelSetting(value) || !variable || !literal) return value
    return mayBeReplaced(variable, literal.value, around) ? { ...value, literal: undefined } : value
  })
}

function resolve(written: LevelSource, around: Surroundings): LevelSource | undefined {
  const { name } = written
  const sources = name === undefined ? [written] : around.files.flatMap(file => getAssignedSources(file, name))
  const { variable, level } = (sources.length === 1 && sources[0]) || {}
  if (variable === undefined) return undefined
  return { variable, level: mayBeReplaced(variable, level, around) ? undefined : level }
}

/** Checks for a line such as `ENV CL=ALL` or `export CL=$1`, whether or not it reaches the program. */
function mayBeReplaced(
  variable: string,
  level: string | undefined,
  { file, files, containers }: Surroundings,
): boolean {
  const running = findRunningContainers(
    file,
    containers.filter(({ isFromValues }) => !isFromValues),
  )
  const others = containers.filter(container => !running.includes(container))
  return (
    listValues(variable, others).some(({ text }) => toLevelName(text) !== level) ||
    listReplacingFiles(variable, level, { files, containers }).length > 0
  )
}

const listValues = (variable: string, containers: readonly ApplicationContainer[]): ApplicationContainer['variables'] =>
  containers.flatMap(({ variables }) => variables.filter(({ name }) => name === variable))

/** Lists the files that give the variable another value than `level`, apart from those that declare containers. */
export function listReplacingFiles(
  variable: string,
  level: string | undefined,
  { files, containers }: Omit<Surroundings, 'file'>,
): readonly SourceFile[] {
  const declaring = new Set(listValues(variable, containers).map(({ span }) => getOriginPath(span)))
  const replaces = (line: string): boolean => {
    const words = line.trimStart().startsWith('#') ? [] : line.split(/\W+/).filter(Boolean)
    return words.includes(variable) && toLevelName(words[words.lastIndexOf(variable) + 1] ?? '') !== level
  }
  return files
    .filter(({ path, text }) => !detectProgrammingLanguage(path) && !declaring.has(path) && text.includes(variable))
    .filter(({ text }) => text.split('\n').some(replaces))
}

export function readLevel(value: CodeValue, environment: CodeEnvironment): ExecutionProfile['consistency'] {
  const { source, span } = value
  const level = toSetting(value, environment)
  if (level.kind === 'known') return toLevel({ ...level, value: toLevelName(level.value) ?? '' })
  if (level.kind === 'absent' || source === 'table' || !source?.variable) return level
  const { variable } = source
  const literal = source.level === undefined ? undefined : located(source.level, span)
  const name = toLevelName(knownValue(toSetting({ ...value, variable, literal }, environment)) ?? '')
  return name === undefined ? level : { ...level, byDefault: { ...known(name, span), unlessVariable: variable } }
}
