/**
 * Gives `explain` the errors that Cassandra and `wg` printed for broken files. Another host has an unrelated mistake,
 * so that listing whatever stops a host is not enough.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { removeKey } from '../../conformance/cassandra-yaml/recorded-cases.ts'
import { share } from '../../support/test-size.ts'
import { explain, findFirstLocation } from './explain.ts'

const read = (path: string): string => readFileSync(`test/conformance/${path}`, 'utf8')
const readRows = <T>(path: string): readonly T[] =>
  read(path)
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))

function expectMostFound(total: number, misses: readonly string[]): void {
  console.info(`${total - misses.length} of ${total} errors lead to the broken line`)
  expect(total).toBeGreaterThan(20)
  expect(misses.length / total, misses.join('\n')).toBeLessThanOrEqual(0.1)
}

test("Cassandra's errors lead to the broken line", { timeout: 120_000 }, async () => {
  const cases = share(
    readRows<Record<'series' | 'key' | 'value' | 'error', string>>('cassandra-yaml/startup-errors.jsonl'),
  )
  const misses: string[] = []
  for (const { series, key, value, error } of cases) {
    const base = read(`cassandra-yaml/base-${series}.yaml`)
    const start = `${removeKey(base, key)}\n`
    const answer = await explain(
      `ERROR [main] 2026-01-05 10:00:09,000 CassandraDaemon.java:900 - Exception encountered during startup\n${error.replaceAll(' <- ', '\nCaused by: ')}`,
      {
        'foretell.yaml': `cassandra: "${series}"\n`,
        'a/cassandra.yaml': `${base}\nconcurrent_reeds: 32\n`,
        'b/cassandra.yaml': `${start}${key}: ${value}\n`,
      },
    )
    const first = start.split('\n').length
    const lines = value.split('\n').map((_, index) => `b/cassandra.yaml:${first + index}`)
    if (!lines.includes(findFirstLocation(answer)!)) misses.push(`${series} ${key}: ${value}\n${error}\n${answer}`)
  }
  expectMostFound(cases.length, misses)
})

test('the errors of wg lead to the line that they quote, and show no key', { timeout: 120_000 }, async () => {
  const inputs = readRows<{ text: string; verdict: string; message: string }>('wireguard/inputs.jsonl')
  const cases = inputs.flatMap(({ text, verdict, message }) => {
    const quoted = verdict === 'refused' && /`(.+)'/.exec(message)?.[1]
    const lines = text
      .split('\n')
      .flatMap((line, index) => (quoted && line.replace(/\s/g, '').includes(quoted) ? index + 1 : []))
    return lines.length === 1 ? { text, message, line: lines[0] } : []
  })
  const sample = share(cases.filter((_, index) => index % 3 === 0))
  const misses: string[] = []
  for (const { text, message, line } of sample) {
    const answer = await explain(message.replaceAll(' | ', '\n'), {
      'a/wg0.conf': '[Interface]\nListenPort = 51820\nListenHost = any\n',
      'b/wg0.conf': text,
    })
    if (findFirstLocation(answer) !== `b/wg0.conf:${line}`) misses.push(`line ${line}: ${message}\n${answer}`)
    for (const [, key] of text.matchAll(/^\s*(?:Private|Preshared)Key\s*=\s*([\w+/]{16})/gim))
      expect(answer).not.toContain(key)
  }
  expectMostFound(sample.length, misses)
})
