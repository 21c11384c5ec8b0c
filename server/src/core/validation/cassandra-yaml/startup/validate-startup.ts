/**
 * Reproduces the validation that Cassandra runs at startup, after it has loaded cassandra.yaml. Covers every condition
 * that the file determines, and returns all errors although Cassandra stops at the first.
 */

import type { VersionSeries } from '../../../catalog/versions/version-series.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { defaultSettingsLoaderFlags, type SettingsLoaderFlags } from '../load/load-settings.ts'
import { validateAddressSettings, validateSeedProvider } from './addresses.ts'
import { validateAuthentication, validateClassSettings } from './classes.ts'
import {
  validateCommitLogSettings,
  validateDirectorySettings,
  validateRequiredSettings,
  validateTokenSettings,
} from './commit-log-and-tokens.ts'
import { validateEncryptionSettings } from './encryption.ts'
import { validateGuardrails } from './guardrails.ts'
import { validateInterdependentLimits } from './limits.ts'
import { validateSettingRanges } from './ranges.ts'
import { runStartupChecks, type StartupCheck } from './run-checks.ts'
import {
  createStartupConfig,
  type StartupConfig,
  type StartupEnvironment,
  unknownStartupEnvironment,
} from './startup-config.ts'
import type { StartupError } from './startup-error.ts'

const startupChecks: readonly StartupCheck[] = [
  validateRequiredSettings,
  validateSettingRanges,
  validateCommitLogSettings,
  validateDirectorySettings,
  validateInterdependentLimits,
  validateClassSettings,
  validateAddressSettings,
  validateTokenSettings,
  validateSeedProvider,
  validateEncryptionSettings,
  validateGuardrails,
  validateAuthentication,
]

/** Returns an error for every startup condition that the configuration does not meet. */
export function findStartupErrors(config: StartupConfig): readonly StartupError[] {
  return runStartupChecks(startupChecks, config)
}

/**
 * Returns the startup errors of a file. An empty file is validated with the defaults. A file without a top-level
 * mapping has no startup errors.
 */
export function validateStartup(
  yaml: ParsedCassandraYaml,
  series: VersionSeries,
  environment: StartupEnvironment = unknownStartupEnvironment,
  flags: SettingsLoaderFlags = defaultSettingsLoaderFlags,
): readonly StartupError[] {
  if (yaml.problems.length > 0 && !yaml.root) return []
  return findStartupErrors(createStartupConfig(yaml, series, environment, flags))
}
