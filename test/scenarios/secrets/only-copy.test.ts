/** Tests that no fix deletes the only copy of a secret. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

const [first, second] = [1, 4].map(number => `foretellExampleKeyOfDb${number}///////////////////A=`)
const tunnel = (...keys: unknown[]) =>
  `[Interface]\n${keys.map(key => `PrivateKey = ${key}\n`).join('')}Address = 10.20.1.11/24\n`

function listFixTitles(files: Readonly<Record<string, string>>, rule: string): readonly string[] {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  const finding = workspace.snapshot().findings.find(other => other.rule === rule)
  return listFixes(finding!).map(({ title }) => title)
}

test('a key in a configuration file has no fix', () => {
  expect(listFixTitles({ 'wg0.conf': tunnel(first) }, 'security/committed-key')).toEqual([])
})

test('a repeated PrivateKey is deleted only if its key stays somewhere', () => {
  const listTitles = (files: Record<string, string>) => listFixTitles(files, 'wireguard/repeated-key')
  expect(listTitles({ 'wg0.conf': tunnel(first, second) })).toEqual([])
  expect(listTitles({ 'wg0.conf': tunnel(first, second), 'old/wg0.conf': tunnel(first) })).toHaveLength(1)
})

test('a repeated block is deleted only if its password stays', () => {
  const block = (password: string) => `server_encryption_options:\n  keystore_password: ${password}\n`
  const listTitles = (text: string) =>
    listFixTitles({ 'cassandra.yaml': `cluster_name: main\n${text}` }, 'settings/repeated-key')
  expect(listTitles(block('tangerine-1') + block('tangerine-1'))).not.toEqual([])
  expect(listTitles(block('tangerine-1') + block('clementine-2'))).toEqual([])
})
