/** Runs the validators on one text or file, without a workspace. */

import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { known, unknown } from '../../../server/src/core/source/fact.ts'
import { buildCqlTokenTree } from '../../../server/src/core/syntax/cql/token-tree.ts'
import type { ParsedCassandraYaml } from '../../../server/src/core/syntax/parsed-file.ts'
import {
  defaultSettingsLoaderFlags,
  type SettingsLoaderFlags,
} from '../../../server/src/core/validation/cassandra-yaml/load/load-settings.ts'
import {
  createStartupConfig,
  type StartupEnvironment,
} from '../../../server/src/core/validation/cassandra-yaml/startup/startup-config.ts'
import type { StartupError } from '../../../server/src/core/validation/cassandra-yaml/startup/startup-error.ts'
import { findStartupErrors } from '../../../server/src/core/validation/cassandra-yaml/startup/validate-startup.ts'
import {
  type CqlSyntaxResult,
  validateTokens,
} from '../../../server/src/core/validation/cql/grammar/validate-syntax.ts'
import type { CqlReplication } from '../../../server/src/core/validation/cql/replication.ts'
import type { CqlServerState } from '../../../server/src/core/validation/cql/server-state.ts'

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

/** Validates a text with one statement as the server does, which allows leading comments and trailing `;`. */
export function validateCqlText(text: string, series: VersionSeries): CqlSyntaxResult {
  return validateTokens(text, buildCqlTokenTree(text, { from: 0, start: 0, end: text.length }), series)
}

/** Creates the state of a server with default settings. */
export function createDefaultCqlServerState(
  series: VersionSeries,
  datacenters: ReadonlyMap<string, number>,
  previous: CqlReplication | 'none',
): CqlServerState {
  return {
    series,
    datacenters,
    previous,
    defaultRf: known(1),
    transientReplication: known(false),
    tokensPerNode: unknown('stock'),
    minRfGuardrail: known(-1),
    maxRfGuardrail: known(-1),
    simpleStrategyEnabled: known(true),
  }
}

export const unknownStartupEnvironment: StartupEnvironment = {
  properties: new Map(),
  allFlagsKnown: false,
  hasHeapDumpPath: false,
}
