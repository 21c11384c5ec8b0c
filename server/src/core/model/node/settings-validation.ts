/**
 * Validates a node's cassandra.yaml as its Cassandra version would, during loading and at startup. If the version is
 * inferred, only errors that occur in every candidate version are reported.
 */

import { lazy, memoize, memoizeByKey } from '../../cache/memoize.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { acceptsSetting } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { allVersionSeries } from '../../catalog/versions/version-series.ts'
import { knownValue } from '../../source/fact.ts'
import { checkAcrossCandidateVersions } from '../../validation/cassandra-yaml/infer-version.ts'
import { findSettingLoadErrors, type SettingsLoaderFlags } from '../../validation/cassandra-yaml/load/load-settings.ts'
import type { SettingLoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import {
  createStartupConfig,
  type StartupConfig,
  type StartupEnvironment,
} from '../../validation/cassandra-yaml/startup/startup-config.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { findStartupErrors } from '../../validation/cassandra-yaml/startup/validate-startup.ts'
import { dropVersionErrorsInBranches } from '../../validation/cassandra-yaml/template-branches.ts'
import { formatInferredVersionNote } from '../../validation/cassandra-yaml/version-messages.ts'
import { getHeap } from './heap.ts'
import { getJvmFacts } from './jvm-facts.ts'
import type { Node } from './node.ts'

export interface SettingsValidation {
  readonly loadErrors: readonly SettingLoadError[]
  readonly startupErrors: readonly StartupError[]
}

/**
 * Validates a node's settings for one version series. Memoized by node. Returns undefined if there is no readable file,
 * or if the file is for another product and no version is specified.
 */
export const validateSettingsForSeries = memoizeByKey(
  (node: Node, series: VersionSeries): SettingsValidation | undefined => {
    if (!node.yaml || !canValidate(node)) return undefined
    const { flags, environment } = getStartupInputs(node)
    const { yaml } = node
    // A load error is looked up in every version, which needs none of their startup checks.
    const findErrors = (own: VersionSeries) => findStartupErrors(createStartupConfig(yaml, own, environment, flags))
    const isRejectedBy = (other: VersionSeries, { span, settings }: StartupError): boolean =>
      !acceptsSetting(other, settings[0]?.split('.', 1)[0] ?? '') ||
      findErrors(other).some(error => error.span.start === span.start)
    const getStartupErrors = lazy(() =>
      yaml.template ? dropVersionErrorsInBranches(findErrors(series), isRejectedBy) : findErrors(series),
    )
    return {
      loadErrors: findSettingLoadErrors(yaml, series, flags),
      get startupErrors() {
        return getStartupErrors()
      },
    }
  },
)

/**
 * Returns the settings as the displayed version sees them at startup. Returns undefined whenever `validateNodeSettings`
 * does.
 */
export function findStartupConfig(node: Node): StartupConfig | undefined {
  if (!node.yaml || !canValidate(node)) return undefined
  const { flags, environment } = getStartupInputs(node)
  return createStartupConfig(node.yaml, node.version.series, environment, flags)
}

function canValidate({ yaml, version }: Node): boolean {
  return yaml?.root !== undefined && (version.stated || detectOtherProduct(yaml) === undefined)
}

/** Validates a node's settings for the displayed version. */
export function validateNodeSettings(node: Node): SettingsValidation | undefined {
  return validateSettingsForSeries(node, node.version.series)
}

/** Returns the loader options that the node's JVM flags set, and the other inputs of its startup. */
const getStartupInputs = memoize(
  (node: Node): { readonly flags: SettingsLoaderFlags; readonly environment: StartupEnvironment } => {
    const facts = getJvmFacts(node)
    const properties = new Map([...facts.properties].map(([name, flag]) => [name, flag.value]))
    const heap = knownValue(getHeap(node).maxBytes)
    return {
      flags: { allowNewAndOldKeys: properties.get('cassandra.allow_new_old_config_keys') === 'true' },
      environment: {
        properties,
        allFlagsKnown: facts.isComplete,
        hasHeapDumpPath: facts.flags.some(flag => flag.text.startsWith('-XX:HeapDumpPath')),
        ...(heap === undefined ? {} : { maxHeapBytes: heap }),
      },
    }
  },
)

/** Checks whether the loader rejects duplicate keys, which a JVM flag can enable since 4.1. */
export function rejectsDuplicateKeys(node: Node): boolean {
  return (
    getJvmFacts(node).properties.get('cassandra.allow_duplicate_config_keys')?.value === 'false' &&
    isVersionCertainlySince(node.version, '4.1')
  )
}

export type WithVersionNote<T> = T & {
  /** Says that the version was inferred, if another version would not report the error. Otherwise empty. */
  readonly versionNote: string
}

/** Returns the load errors that occur in every candidate version. */
export const getNodeSettingLoadErrors: (node: Node) => readonly WithVersionNote<SettingLoadError>[] = memoize(node =>
  findCommonErrors(
    node,
    validation => validation.loadErrors,
    error => `${getErrorGroup(error)} ${error.path} ${error.span.start}`,
  ),
)

/** Returns the startup errors that occur in every candidate version. */
export const getNodeStartupErrors: (node: Node) => readonly WithVersionNote<StartupError>[] = memoize(node =>
  findCommonErrors(
    node,
    validation => validation.startupErrors,
    error => `${error.kind} ${error.span.start} ${error.span.end}`,
  ),
)

/** Returns one group for the error kinds that different versions may report for the same mistake. */
function getErrorGroup(error: SettingLoadError): string {
  return error.kind === 'unknown-key' || error.kind === 'old-and-new-name' || error.kind === 'null-value'
    ? error.kind
    : 'value'
}

function findCommonErrors<T extends object>(
  node: Node,
  selectErrors: (validation: SettingsValidation) => readonly T[],
  getKey: (error: T) => string,
): readonly WithVersionNote<T>[] {
  if (!canValidate(node)) return []
  const { version } = node
  const validate = (series: VersionSeries): readonly T[] => selectErrors(validateSettingsForSeries(node, series)!)
  const common = checkAcrossCandidateVersions(version, validate, getKey)
  if (common.length === 0) return []
  const versionNote = formatInferredVersionNote(version)
  if (versionNote === '') return common.map(error => ({ ...error, versionNote }))
  const otherErrorKeys = allVersionSeries
    .filter(series => !version.candidates.includes(series))
    .map(series => new Set(validate(series).map(getKey)))
  return common.map(error => ({
    ...error,
    versionNote: otherErrorKeys.every(keys => keys.has(getKey(error))) ? '' : versionNote,
  }))
}
