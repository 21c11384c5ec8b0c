/**
 * What a release refuses when it starts with a file that it could load: every condition that the file decides, all at
 * once (Cassandra stops at its first).
 */

import type { VersionSeries } from '../../../catalog/releases/release-lines.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { defaultLoadFlags, type LoadFlags } from '../load/load-settings.ts'
import { validateAddresses, validateSeedProvider } from './addresses.ts'
import { validateAuthentication, validateClasses } from './classes.ts'
import {
  validateCommitLog,
  validateDirectories,
  validateRequiredSettings,
  validateTokens,
} from './commit-log-and-tokens.ts'
import { validateEncryption } from './encryption.ts'
import { validateGuardrails } from './guardrails.ts'
import { validateLimits } from './limits.ts'
import { runStartupChecks, type StartupCheck } from './passed-checks.ts'
import { validateRanges } from './ranges.ts'
import {
  createStartupConfig,
  type StartupConfig,
  type StartupEnvironment,
  unknownStartupEnvironment,
} from './start-config.ts'
import type { StartupError } from './start-refusal.ts'

const startupChecks: readonly StartupCheck[] = [
  validateRequiredSettings,
  validateRanges,
  validateCommitLog,
  validateDirectories,
  validateLimits,
  validateClasses,
  validateAddresses,
  validateTokens,
  validateSeedProvider,
  validateEncryption,
  validateGuardrails,
  validateAuthentication,
]

/** Every condition of the start-up validation that the configuration does not meet. */
export function findStartupErrors(config: StartupConfig): readonly StartupError[] {
  return runStartupChecks(startupChecks, config)
}

/**
 * Refusals of the start-up validation. An empty file is judged as the defaults; a file without a mapping at its top has
 * none.
 */
export function validateStartup(
  yaml: ParsedCassandraYaml,
  series: VersionSeries,
  environment: StartupEnvironment = unknownStartupEnvironment,
  flags: LoadFlags = defaultLoadFlags,
): readonly StartupError[] {
  if (yaml.problems.length > 0 && !yaml.root) return []
  return findStartupErrors(createStartupConfig(yaml, series, environment, flags))
}
