/** Tests that the length of a log, and the pieces in which it arrives, change nothing about its explanation. */
import { describe, expect, test } from 'vitest'
import { createLogReader, readLog } from '../../../server/src/core/help/errors/log-reader.ts'
import { readError, readLogError } from '../../../server/src/core/help/errors/recognize-error.ts'
import { readLogStream } from '../../../server/src/entry/log-input.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'

const entry = (level: string, message: string, thread = 'GossipStage:1') =>
  `${level.padEnd(5)} [${thread}] 2026-02-03 08:00:00,000 Node.java:10 - ${message}\n`
const repeat = (count: number, create: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => create(index)).join('')
const toWord = (index: number) => String(index).replace(/\d/g, digit => 'ghijklmnop'[Number(digit)]!)

const padding = 'x'.repeat(300)
const noise = repeat(600, index => entry('INFO', `Compacted ${index} files of ${toWord(index)} ${padding}`))
const launch = entry('INFO', 'Configuration location: file:/etc/cassandra/cassandra.yaml', 'main')
const ready = entry('INFO', 'Startup complete', 'main')
const failedStart = `${entry('ERROR', 'Exception encountered during startup', 'main')}java.lang.RuntimeException: Unable to gossip with any peers
\tat org.apache.cassandra.gms.Gossiper.doShadowRound(Gossiper.java:1)\n`
const corruption = entry('ERROR', 'CorruptSSTableException: Corrupted: /data/shop/nb-1-big-Data.db')
const peer = (address: string, state: string) => entry('INFO', `InetAddress /${address}:7000 is now ${state}`)

describe('a long log reads like the same log without its routine entries', () => {
  test.each([
    ['an early error', [corruption]],
    ['a failed start, and a good one', [launch, failedStart, launch, ready]],
    ['a good start, and a failed one', [launch, ready, launch, failedStart]],
    ['the same error before and after a start', [corruption, launch, ready, corruption, corruption, failedStart]],
    [
      'one of two peers comes back',
      [ready, peer('10.0.0.1', 'DOWN'), peer('10.0.0.2', 'DOWN'), peer('10.0.0.2', 'UP')],
    ],
  ])('%s', (_, parts) => {
    const short = readError([...parts, entry('INFO', 'Idle')].join(entry('INFO', 'Idle')))
    expect(short.source).toBe(short.run?.subject === 'none' ? 'log' : 'table')
    expect(readError([...parts, noise].join(noise.slice(0, noise.indexOf('\n', 20_000) + 1)))).toEqual(short)
  })
})

test('no number of different warnings displaces an error, and repetitions are counted', () => {
  const flood = repeat(1500, index => entry('WARN', `Odd state of ${toWord(index)}`))
  const repeated = repeat(1500, index => entry('WARN', `Slow task ${index}`))
  const { quote, warnings } = readError(corruption + flood + repeated)
  expect(quote).toContain('CorruptSSTableException')
  expect(warnings[0]).toMatchObject({ quote: 'Slow task 1499', count: 1500 })
})

test('an error is found before text without levels, and after an endless line', () => {
  const error = 'java.lang.RuntimeException: Unable to gossip with any peers\n'
  expect(readError(error + `waiting ${padding}\n`.repeat(1500)).source).toBe('table')
  expect(readError(`${'y'.repeat(300_000)}\n${error}`).source).toBe('table')
})

test('pieces may end anywhere', () => {
  const text = (noise + failedStart + noise).replaceAll('\n', '\r\n')
  const reader = createLogReader()
  for (let offset = 0; offset < text.length; offset += 37) reader.add(text.slice(offset, offset + 37))
  expect(readLogError(reader.finish())).toEqual(readLogError(readLog(text)))
})

test('a file in UTF-16 is read whole', async () => {
  const folder = createTempFolder({ 'system.log': Buffer.from(`\ufeff${failedStart}${noise}`, 'utf16le') })
  expect(await folder.foretell('explain', 'system.log')).toMatchObject({
    status: 0,
    output: expect.stringContaining('Unable to gossip'),
  })
})

test('an endless stream is read up to the limit', async () => {
  function* endless() {
    for (;;) yield Buffer.from('abc')
  }
  const pieces: string[] = []
  expect(await readLogStream(endless(), { maxBytes: 7, onText: piece => pieces.push(piece) })).toBe('start')
  expect(pieces.join('')).toBe('abcabca')
})
