/**
 * Tests that no private key, preshared key or password in the input appears in any output: messages, related
 * locations, fixes, hovers, lists, reports or the model.
 */

import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { getDocumentSymbols } from '../../../server/src/core/editor/document-symbols.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { getInlayHints } from '../../../server/src/core/editor/inlay-hints.ts'
import { formatMessage, listFixes } from '../../../server/src/core/findings/finding.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const secretPattern = /\b(?:private_?key|pre_?shared_?key|\w*password)\s*[=:]\s*["']?([^\s"'#]{8,})/gi

/** Finds the literal secrets in the files. Placeholders do not count. */
function findSecrets(files: readonly SourceFile[]): string[] {
  const values = files.flatMap(({ text }) => [...text.matchAll(secretPattern)].map(match => match[1]!))
  return [...new Set(values)].filter(
    secret => /^[A-Za-z0-9+/]{43}=$/.test(secret) || /^(?=.*\d)[\w!@%^&*-]{8,}$/.test(secret),
  )
}

function analyzeFiles(files: readonly SourceFile[]): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot()
}

/** Yields the text of all findings, the output of the editor features throughout each WireGuard file, and the model. */
function* collectOutputs(snapshot: Snapshot): Generator<string> {
  for (const finding of snapshot.findings) {
    yield formatMessage(finding)
    for (const { message } of finding.related) yield message
    yield finding.entities.join()
    for (const { title, edits } of listFixes(finding)) yield [title, ...edits.map(({ newText }) => newText)].join('\n')
  }
  const omitSpans = (key: string, value: unknown) =>
    /span|^at$|^file$|^replace$|^from$/i.test(key) ? undefined : value
  for (const [path, parsed] of snapshot.parsed) {
    if (parsed.kind !== 'wireguard') continue
    const { text } = parsed.file
    yield JSON.stringify(getDocumentSymbols(snapshot, path), omitSpans)
    yield JSON.stringify(getCodeLenses(snapshot, path), omitSpans)
    yield JSON.stringify(getInlayHints(snapshot, path, { file: parsed.file, start: 0, end: text.length }), omitSpans)
    for (let offset = 0; offset <= text.length; offset += 5) {
      yield getHover(snapshot, path, offset)?.markdown ?? ''
      if (offset % 45 === 0) yield JSON.stringify(getCompletions(snapshot, path, offset), omitSpans)
    }
    yield serializeModel(parsed)
  }
  yield serializeModel(snapshot.meshes)
}

/** Serializes the model as JSON, including bigints and maps but not the source files. */
function serializeModel(model: unknown): string {
  const seen = new Set<unknown>()
  return JSON.stringify(model, (key, value: unknown) => {
    if (key === 'file' || key === 'files') return undefined
    if (typeof value === 'bigint') return value.toString(16)
    if (value instanceof Map) return [...value]
    if (typeof value === 'object' && value !== null) {
      if (seen.has(value)) return undefined
      seen.add(value)
    }
    return value
  })
}

describeFixturesAndCorpus('workspaces with secrets', collection => {
  const workspaces = [{ name: 'wireguard', files: collection.read('wireguard') }, ...collection.readRepositories()]

  describe.each(workspaces.filter(({ files }) => findSecrets(files).length > 0))('$name', ({ files }) => {
    const secrets = findSecrets(files)

    test('no feature shows a secret', () => {
      const leaks: string[] = []
      for (const output of collectOutputs(analyzeFiles(files)))
        for (const secret of secrets) if (output.includes(secret.slice(0, 16))) leaks.push(output.slice(0, 200))
      expect(leaks).toEqual([])
    })

    test.each(['pretty', 'json', 'sarif', 'github', 'markdown'])('check --format %s prints no secret', async format => {
      const { output, errorOutput } = await runCommand(
        ['check', '--format', format, '--fail-on', 'never', '.'],
        files.map(({ path, text }) => [path, text] as const),
      )
      const printed = `${output}${errorOutput}`
      expect(printed.length).toBeGreaterThan(20)
      expect(secrets.filter(secret => printed.includes(secret.slice(0, 16)))).toEqual([])
    })
  })

  test('there are secrets to look for', () => {
    expect(findSecrets(workspaces.flatMap(({ files }) => files)).length).toBeGreaterThan(
      collection.name === 'corpus' ? 25 : 15,
    )
  })
})
