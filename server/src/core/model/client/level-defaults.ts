/** Gives a level that code computes from a variable the value that the files show for that variable. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { known } from '../../source/fact.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { CodeValue } from '../../syntax/source-code/code-values.ts'
import { toLevelName } from '../../syntax/source-code/level-names.ts'
import { type LevelSource, listAssignedSources } from '../../syntax/source-code/level-sources.ts'
import type { ExecutionProfile } from './client.ts'
import { type CodeEnvironment, toSetting } from './code-environment.ts'
import { toLevel } from './stated-client.ts'

interface Surroundings {
  readonly files: readonly SourceFile[]
  readonly containers: readonly ApplicationContainer[]
}

const getAssignedSources = memoizeByKey(listAssignedSources)

/** Afterwards, the `source` of a value has the variable and its level, or is undefined. */
export function resolveLevelSources(values: readonly CodeValue[], around: Surroundings): readonly CodeValue[] {
  const resolved = values.map(({ source }) => (source && source !== 'table' ? resolve(source, around) : undefined))
  return values.map((value, index) =>
    value.source ? { ...value, source: value.source === 'table' ? resolved.find(Boolean) : resolved[index] } : value,
  )
}

function resolve(written: LevelSource, { files, containers }: Surroundings): LevelSource | undefined {
  const { name } = written
  const sources = name === undefined ? [written] : files.flatMap(file => getAssignedSources(file, name))
  const { variable, level } = (sources.length === 1 && sources[0]) || {}
  if (variable === undefined) return undefined
  const passed = containers.flatMap(({ variables }) =>
    variables.flatMap(set => (set.name === variable ? set.text : [])),
  )
  const inEnvFiles = files.flatMap(({ path, text }) => {
    const lines = baseName(path).startsWith('.env') ? text.split('\n') : []
    const values = lines
      .map(line => line.replace('export ', '').split('='))
      .flatMap(([key, value = '']) => (key!.trim() === variable ? value.replace(/\W/g, '') : []))
    // A file such as `.env.example` may not be in use, so the default competes with it.
    return values.length > 0 && baseName(path) !== '.env' && passed.length === 0 ? [...values, level ?? ''] : values
  })
  const levels = unique([...passed, ...inEnvFiles].map(toLevelName))
  return levels.length > 1 ? undefined : { variable, level: levels.length === 0 ? level : levels[0] }
}

export function readLevel(value: CodeValue, environment: CodeEnvironment): ExecutionProfile['consistency'] {
  const { source, span } = value
  const level = toSetting(value, environment)
  if (level.kind === 'unknown' && source !== 'table' && source?.level && source.variable)
    return { ...level, byDefault: { ...known(source.level, span), unlessVariable: source.variable } }
  return toLevel(level.kind === 'known' ? { ...level, value: toLevelName(level.value) ?? '' } : level)
}
