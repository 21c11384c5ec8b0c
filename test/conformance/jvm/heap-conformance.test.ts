/**
 * Compares Foretell with the recorded results of Cassandra's startup scripts and Java. With CASSANDRA_RELEASES set to
 * the folder that `ask-scripts.ts` takes, Foretell reads the shipped files instead of short ones.
 */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { getHeap } from '../../../server/src/core/model/node/heap.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { createStartupScript } from '../../support/startup-script.ts'
import { type ConfFiles, editConf, type HeapSettings, heapSettings } from './heap-settings.ts'

const recorded: Record<string, Record<string, number | string>> = JSON.parse(
  readFileSync(`${import.meta.dirname}/heap.json`, 'utf8'),
)

function readConf(version: string): ConfFiles {
  const collector = version < '5' ? '-XX:+UseConcMarkSweepGC' : '-XX:+UseG1GC'
  const files = {
    'cassandra-env.sh': createStartupScript(version < '5.0.4' ? 'quarter' : 'half'),
    ...(version < '4'
      ? { 'jvm.options': collector }
      : { 'jvm-server.options': '-ea', 'jvm11-server.options': collector }),
  }
  const folder = process.env.CASSANDRA_RELEASES
  const read = (name: string) => readFileSync(`${folder}/${version}/conf/${name}`, 'utf8')
  return folder ? Object.fromEntries(Object.keys(files).map(name => [name, read(name)])) : files
}

function predict(declaration: string, files: ConfFiles, { memoryGiB = 32 }: HeapSettings): number | 'exits' {
  const conf = Object.entries(files).map(([name, text]) => `#- dc1/db1/${name}\n${text}\n`)
  const { findings, nodes } = buildSnapshot(
    parseFixture(`${declaration}\n${conf.join('')}#- foretell.yaml\nmemory: ${memoryGiB}GiB\n`),
  )
  const exits = findings.some(({ rule, severity }) => rule === 'jvm/startup-refused' && severity === 'error')
  return exits ? 'exits' : getHeap(nodes[0]!).effectiveBytes! / 2 ** 20
}

function predictForContainer(version: string, files: ConfFiles, settings: HeapSettings): number | 'exits' {
  const volumes = Object.keys(files).map(name => `./dc1/db1/${name}:/etc/cassandra/${name}`)
  const service = { image: `cassandra:${version}`, environment: settings.environment, volumes }
  return predict(`#- compose.yaml\nservices:\n  db1: ${JSON.stringify(service)}`, files, settings)
}

describe.each(Object.entries(recorded))('Cassandra %s', (version, results) => {
  test.each(Object.entries(heapSettings))('%s', (name, settings) => {
    const expected = typeof results[name] === 'string' ? 'exits' : results[name]
    const files = editConf(readConf(version), settings)
    const untouched = editConf(readConf(version), {})
    const edited = Object.fromEntries(Object.entries(files).filter(([file, text]) => text !== untouched[file]))
    expect(predictForContainer(version, files, settings), 'all files mounted').toBe(expected)
    expect(predictForContainer(version, edited, settings), 'only the edited files mounted').toBe(expected)
    if (!settings.environment)
      expect(predict(`#- cassandra: ${version}\n#- cluster: 1x1`, files, settings), 'on a host').toBe(expected)
  })
})
