/**
 * A file that holds only a WireGuard private key, as `wg genkey` writes it. A public key looks the same, so the name
 * decides.
 */

import { wireguardKeyPattern } from './redact-secrets.ts'
import { baseName, type SourceFile } from './source-file.ts'
import { createSpan, type Span } from './span.ts'

/** Hosts read such a file only if Git tracks it or would add it. */
export const isPrivateKeyName = (path: string): boolean => /^(?:wg\d{1,9}\.|private\.?)key$/.test(baseName(path))

export function findFileKey(file: SourceFile): Span | undefined {
  if (!isPrivateKeyName(file.path)) return undefined
  const key = file.text.split('\n', 1)[0]!.trimEnd()
  return wireguardKeyPattern.test(key) ? createSpan(file, 0, key.length) : undefined
}
