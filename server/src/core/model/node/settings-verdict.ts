/**
 * What the release of a node refuses of its cassandra.yaml: while loading and at the start. With an inferred release
 * only what every candidate refuses.
 */

import { memoize, memoizeByKey } from '../../cache/memo.ts'
import { isCertainlySince } from '../../catalog/release.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { allVersionSeries } from '../../catalog/releases/release-lines.ts'
import { knownValue } from '../../source/fact.ts'
import { checkAcrossCandidates } from '../../validation/cassandra-yaml/infer-release.ts'
import { findLoadErrors, type LoadFlags } from '../../validation/cassandra-yaml/load/load-settings.ts'
import type { LoadError } from '../../validation/cassandra-yaml/load/loaded-value.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { formatInferredVersionNote } from '../../validation/cassandra-yaml/release-words.ts'
import {
  createStartupConfig,
  type StartupConfig,
  type StartupEnvironment,
} from '../../validation/cassandra-yaml/start/start-config.ts'
import type { StartupError } from '../../validation/cassandra-yaml/start/start-refusal.ts'
import { findStartupErrors } from '../../validation/cassandra-yaml/start/start-validation.ts'
import { getJvmFacts } from './jvm-facts.ts'
import type { Node } from './node.ts'

export interface SettingsValidation {
  readonly loadErrors: readonly LoadError[]
  readonly startupErrors: readonly StartupError[]
}

/**
 * What a line makes of a node's settings, remembered by node; undefined without a readable file, and for other products
 * unless the release is stated.
 */
export const validateSettingsForSeries = memoizeByKey(
  (node: Node, series: VersionSeries): SettingsValidation | undefined => {
    if (!node.yaml || !canValidate(node)) return undefined
    const { flags, environment } = getStartupInputs(node)
    const config = createStartupConfig(node.yaml, series, environment, flags)
    return { loadErrors: findLoadErrors(node.yaml, series, flags), startupErrors: findStartupErrors(config) }
  },
)

/** Its settings as the start of the shown release sees them; undefined where `judgementOf` is. */
export function findStartupConfig(node: Node): StartupConfig | undefined {
  if (!node.yaml || !canValidate(node)) return undefined
  const { flags, environment } = getStartupInputs(node)
  return createStartupConfig(node.yaml, node.version.series, environment, flags)
}

function canValidate({ yaml, version }: Node): boolean {
  return yaml?.root !== undefined && (version.stated || detectOtherProduct(yaml) === undefined)
}

/** The judgement of the release that is shown. */
export function validateNodeSettings(node: Node): SettingsValidation | undefined {
  return validateSettingsForSeries(node, node.version.series)
}

/** What the flags of the node's Java change, and what else its start depends on. */
const getStartupInputs = memoize(
  (node: Node): { readonly flags: LoadFlags; readonly environment: StartupEnvironment } => {
    const facts = getJvmFacts(node)
    const properties = new Map([...facts.properties].map(([name, flag]) => [name, flag.value]))
    const heap = knownValue(facts.maxHeapBytes)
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

/** Whether the loader refuses a key that is set twice, as a flag of its Java may ask for from 4.1 on. */
export function rejectsDuplicateKeys(node: Node): boolean {
  return (
    getJvmFacts(node).properties.get('cassandra.allow_duplicate_config_keys')?.value === 'false' &&
    isCertainlySince(node.version, '4.1')
  )
}

export type WithVersionSuffix<T> = T & {
  /** Ends the message when the release was inferred and another would not refuse. */
  readonly suffix: string
}

/** Refusals of loading, those that hold in every release that it may be. */
export const getNodeLoadErrors: (node: Node) => readonly WithVersionSuffix<LoadError>[] = memoize(node =>
  findCommonErrors(
    node,
    validation => validation.loadErrors,
    error => `${getErrorGroup(error)} ${error.path} ${error.span.start}`,
  ),
)

/** Refusals of the start-up validation, those that hold in every release that it may be. */
export const getNodeStartupErrors: (node: Node) => readonly WithVersionSuffix<StartupError>[] = memoize(node =>
  findCommonErrors(
    node,
    validation => validation.startupErrors,
    error => `${error.kind} ${error.span.start} ${error.span.end}`,
  ),
)

/** Kinds that one line may call one way and the next another way, of the same mistake. */
function getErrorGroup(error: LoadError): string {
  return error.kind === 'unknown-key' || error.kind === 'old-and-new-name' || error.kind === 'null-value'
    ? error.kind
    : 'value'
}

function findCommonErrors<T extends object>(
  node: Node,
  selectErrors: (validation: SettingsValidation) => readonly T[],
  getKey: (error: T) => string,
): readonly WithVersionSuffix<T>[] {
  if (!canValidate(node)) return []
  const { version } = node
  const validate = (series: VersionSeries): readonly T[] => selectErrors(validateSettingsForSeries(node, series)!)
  const common = checkAcrossCandidates(version, validate, getKey)
  if (common.length === 0) return []
  const suffix = formatInferredVersionNote(version)
  if (suffix === '') return common.map(error => ({ ...error, suffix }))
  const otherErrorKeys = allVersionSeries
    .filter(series => !version.candidates.includes(series))
    .map(series => new Set(validate(series).map(getKey)))
  return common.map(error => ({
    ...error,
    suffix: otherErrorKeys.every(keys => keys.has(getKey(error))) ? '' : suffix,
  }))
}
