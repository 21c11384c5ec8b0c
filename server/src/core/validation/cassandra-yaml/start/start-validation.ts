/**
 * What a release refuses when it starts with a file that it could load: every condition that the file decides, all at
 * once (Cassandra stops at its first).
 */

import type { ReleaseLine } from '../../../catalog/releases/release-lines.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { type LoadFlags, usualFlags } from '../load/load-settings.ts'
import { addressRefusals, seedRefusals } from './addresses.ts'
import { authenticationRefusals, classRefusals } from './classes.ts'
import { commitLogRefusals, directoryRefusals, missingRefusals, tokenRefusals } from './commit-log-and-tokens.ts'
import { encryptionRefusals } from './encryption.ts'
import { guardrailRefusals } from './guardrails.ts'
import { limitRefusals } from './limits.ts'
import { refusalsOfChecks, type StartCheck } from './passed-checks.ts'
import { rangeRefusals } from './ranges.ts'
import { type StartConfig, type StartSurroundings, startConfig, unknownSurroundings } from './start-config.ts'
import type { StartRefusal } from './start-refusal.ts'

const checks: readonly StartCheck[] = [
  missingRefusals,
  rangeRefusals,
  commitLogRefusals,
  directoryRefusals,
  limitRefusals,
  classRefusals,
  addressRefusals,
  tokenRefusals,
  seedRefusals,
  encryptionRefusals,
  guardrailRefusals,
  authenticationRefusals,
]

/** Every condition of the start-up validation that the configuration does not meet. */
export function refusalsOfStart(config: StartConfig): readonly StartRefusal[] {
  return refusalsOfChecks(checks, config)
}

/**
 * Refusals of the start-up validation. An empty file is judged as the defaults; a file without a mapping at its top has
 * none.
 */
export function validateStart(
  yaml: ParsedCassandraYaml,
  line: ReleaseLine,
  surroundings: StartSurroundings = unknownSurroundings,
  flags: LoadFlags = usualFlags,
): readonly StartRefusal[] {
  if (yaml.problems.length > 0 && !yaml.root) return []
  return refusalsOfStart(startConfig(yaml, line, surroundings, flags))
}
