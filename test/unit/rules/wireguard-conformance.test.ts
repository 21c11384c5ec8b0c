/**
 * Conformance test for the WireGuard rules, against recorded results of the real tools. Every rejected input must have
 * a finding with the effect `refuses`, and no accepted input may have one.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { containsPlaceholder } from '../../../server/src/core/source/placeholder.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

test('findings agree with wg on every input', () => {
  const recordings = readFileSync(join(import.meta.dirname, '../../conformance/wireguard/inputs.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map(
      line =>
        JSON.parse(line) as {
          readonly id: number
          readonly why: string
          readonly text: string
          readonly verdict: string
          readonly message: string
        },
    )
    .filter(({ text }) => !containsPlaceholder(text))
  const workspace = createWorkspace({ today: '2026-06-01', isolated: true })
  workspace.apply({ set: recordings.map(({ id, text }) => ({ path: `input${id}/wg0.conf`, text })) })
  const rejectedPaths = new Set(
    workspace
      .snapshot()
      .findings.filter(({ effect }) => effect === 'refuses')
      .map(({ span }) => span.file.path),
  )
  const mismatches = recordings.filter(
    ({ id, verdict }) => rejectedPaths.has(`input${id}/wg0.conf`) !== (verdict === 'refused'),
  )
  expect(mismatches.map(({ id, why, message }) => `${id} ${why}: ${message}`)).toEqual([])
}, 120_000)
