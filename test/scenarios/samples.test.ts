/**
 * Snapshot tests for the samples. Each expected.txt is a transcript of commands (`$ foretell …`) and their terminal
 * output at 80 columns.
 *
 * After an intended change, `npm run generate` rewrites the transcripts. Review the diff as a change in behavior.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, expect, test } from 'vitest'
import { sampleNames } from '../support/sample-names.ts'
import { captureTranscript } from '../unit/cli/run-command.ts'

const samplesFolder = join(import.meta.dirname, '../../samples')

function readSampleFiles(sample: string): Map<string, string> {
  const root = join(samplesFolder, sample)
  return new Map(
    readdirSync(root, { withFileTypes: true, recursive: true })
      .filter(entry => entry.isFile() && entry.name !== 'expected.txt')
      .map(entry => join(entry.parentPath, entry.name))
      .sort()
      .map(path => [relative(root, path).replaceAll('\\', '/'), readFileSync(path, 'utf8')] as const),
  )
}

async function recordSampleTranscript(sample: string, commands: readonly string[]): Promise<string> {
  const parts: string[] = []
  for (const command of commands) parts.push(await captureTranscript(command, readSampleFiles(sample)))
  return parts.join('\n')
}

describe.each(sampleNames)('samples/%s', sample => {
  const path = join(samplesFolder, sample, 'expected.txt')
  const expected = readFileSync(path, 'utf8')
  const commands = [...expected.matchAll(/^\$ foretell (.+)$/gm)].map(match => match[1]!)

  test('matches expected.txt (npm run generate)', async () => {
    expect(commands.length).toBeGreaterThan(0)
    const actual = await recordSampleTranscript(sample, commands)
    if (process.env.UPDATE === '1') writeFileSync(path, actual)
    else expect(actual).toBe(expected)
  })
})

test('the samples include both healthy and broken clusters', () => {
  const checks = sampleNames
    .flatMap(sample => readFileSync(join(samplesFolder, sample, 'expected.txt'), 'utf8').split(/^\$ foretell /m))
    .filter(transcript => transcript.startsWith('check'))
  expect(new Set(checks.map(transcript => transcript.includes('(exit status 1)')))).toEqual(new Set([true, false]))
})
