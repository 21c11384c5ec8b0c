/** Finds out whether edits delete the only copy of a WireGuard key or a password. */

import { findLiteralPasswords } from '../../model/node/password-settings.ts'
import { wireguardKeyPattern } from '../../source/redact-secrets.ts'
import { isRendered, mapEditToSource } from '../../source/rendered-file.ts'
import { getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import type { Snapshot } from '../snapshot.ts'

export type SecretSources = Pick<Snapshot, 'parsed' | 'findFile'>

export function deletesOnlyCopy(edits: readonly TextEdit[], sources: SecretSources): boolean {
  const secrets = edits.flatMap(edit => listRemovedSecrets(edit, sources))
  if (secrets.length === 0) return false

  const sourceEdits = edits.flatMap(edit => (isRendered(edit.span.file) ? (mapEditToSource(edit) ?? []) : edit))
  const texts = [...sources.parsed.values()].map(({ file }) => applyEdits(file, sourceEdits))
  return secrets.some(secret => !texts.some(text => text.includes(secret)))
}

/** The names under which wg, systemd-networkd and netplan keep their secret keys. */
const secretKeyName = /private|shared|\bkey:/i

function listRemovedSecrets({ span }: TextEdit, { findFile }: SecretSources): readonly string[] {
  const { file, start, end } = span
  if (start === end) return []

  // A cassandra.yaml has no such key, and reading its text would join the pieces that it shares with the others.
  const parsed = findFile(file.path)
  const lines = parsed?.kind === 'cassandra-yaml' ? '' : file.text.slice(file.text.lastIndexOf('\n', start) + 1, end)
  const keys = lines
    .split('\n')
    .flatMap(line => (secretKeyName.test(line) ? line.split(/[^A-Za-z0-9+/]/).map(word => `${word}=`) : []))
    // WireGuard takes a key of zeros for no key.
    .filter(key => wireguardKeyPattern.test(key) && !/^A+=$/.test(key))

  const passwords = (parsed && /password/i.test(getSpanText(span)) ? findLiteralPasswords(parsed) : [])
    .filter(
      ({ span: value, isDefault, isWithheld }) => !isDefault && !isWithheld && value.start < end && start < value.end,
    )
    .map(password => getSpanText(password.span).replace(/^["']|["']$/g, ''))
    // A switch may have the word in its name.
    .filter(value => value !== 'true' && value !== 'false')

  return [...keys, ...passwords]
}
