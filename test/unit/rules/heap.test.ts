/** Tests the JVM rules, the coverage and the hover beside a whole cassandra-env.sh. */
import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot, checkFix, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { createStartupScript } from '../../support/startup-script.ts'

const host = (first: string, last = '', version = '5.0') => `#- cassandra: ${version}
#- cluster: 1x1
#- foretell.yaml
memory: 16GiB
#- dc1/db1/cassandra-env.sh
${first}
${createStartupScript()}${last}
`
const containers = (image: string, environment: object = {}) => {
  const service = JSON.stringify({ image, environment: { CASSANDRA_SEEDS: 'db1', ...environment } })
  return `#- compose.yaml\nservices:\n  db1: ${service}\n  db2: ${service}\n`
}
const append = (flag: string) => `JVM_OPTS="$JVM_OPTS ${flag}"`

test.each([
  ['the untouched script', host(''), []],
  ['most of the memory', host('MAX_HEAP_SIZE=14G'), ['warning jvm/heap-beyond-memory']],
  ['a heap below 32 MiB', host('MAX_HEAP_SIZE=31M'), ['error jvm/startup-refused']],
  ['the small heap of a lab', host('MAX_HEAP_SIZE=64M'), []],
  ['a tiny heap that a script may replace', host('MAX_HEAP_SIZE=8M\n. /etc/sizes'), ['warning jvm/startup-refused']],
  ['a tiny heap in containers', containers('cassandra:5.0', { MAX_HEAP_SIZE: '8m' }), ['error jvm/startup-refused']],
  ['a size at the end', host('', 'MAX_HEAP_SIZE=14G'), ['warning jvm/ignored-option']],
  ['an assumed CMS', host('MAX_HEAP_SIZE=4G', '', '4.1'), ['warning jvm/startup-refused']],
  ['a script that may set the other size', host('. /etc/sizes\nMAX_HEAP_SIZE=4G', '', '4.1'), []],
  ['a removed flag at the end', host('', append('-XX:+PrintGCDateStamps')), ['error jvm/startup-refused']],
  ['a setting at the end', host('', append('-Dcassandra.settings.concurrent_reads=8')), ['warning jvm/ignored-option']],
  ['the tag latest', containers('cassandra:latest'), ['warning jvm/heap-beyond-memory']],
  [
    'a mounted script under a limit',
    `#- compose.yaml
services:
  db1: { image: 'cassandra:5.0', mem_limit: 2g, volumes: ['./cassandra-env.sh:/etc/cassandra/cassandra-env.sh'] }
#- cassandra-env.sh
${createStartupScript('half')}`,
    ['warning jvm/heap-beyond-memory'],
  ],
  ['no tag', containers('cassandra'), ['warning jvm/heap-beyond-memory']],
  ['one variable without a tag', containers('cassandra', { MAX_HEAP_SIZE: '1G' }), []],
  ['an unknown host', containers('cassandra:5.0', { JVM_EXTRA_OPTS: '-Xmx1G' }), ['warning jvm/startup-refused']],
  ['flags on two lines', containers('cassandra:5.0', { JVM_OPTS: '-Xms1G\n-Xmx1G\n' }), []],
  ['unknown further flags', containers('cassandra:5.0', { JVM_OPTS: '-Xmx1G ${MORE}' }), []],
  ['an image whose script demands no pair', containers('cassandra:2.2', { JVM_OPTS: '-Xmx1G' }), []],
  ['an option that a missing file may unlock', host('', append('-XX:G1NewSizePercent=40')), []],
  ['an unknown image', containers('acme/cassandra:5.0', { JVM_OPTS: '-Xmx1G' }), []],
])('%s', (_, fixture, expected) => {
  expect([...new Set(getFindings('jvm', fixture).map(({ severity, rule }) => `${severity} ${rule}`))]).toEqual(expected)
})

test.each([
  ['', []],
  ['MAX_HEAP_SIZE=4G', []],
  ['MAX_HEAP_SIZE=$(cat /etc/heap)', [1]],
  ['if is_large; then MAX_HEAP_SIZE=8G; fi', [1]],
  [append('$TUNING'), [1]],
])('lists the heap of `%s` as not analyzed on lines %j', (line, lines) => {
  expect(buildSnapshot(parseFixture(host(line))).coverage.notAnalyzed.map(gap => gap.line)).toEqual(lines)
})

test('lists the heap in a variable with quotes as not analyzed', () => {
  const { coverage } = buildSnapshot(parseFixture(containers('cassandra:5.0', { JVM_OPTS: '-Xms1G -Xmx1G -Dx="y"' })))
  expect(coverage.notAnalyzed[0]?.reason).toContain('The heap size was not checked')
})

test('takes memory and cores from the node, else from its datacenter, else from the top', () => {
  const { nodes } = buildSnapshot(
    parseFixture(`#- cluster: 2x2
#- foretell.yaml
memory: 8GiB
cores: 2
datacenters:
  dc2: { memory: 16GiB }
nodes:
  db4: { memory: 32GiB, cores: 8 }
`),
  )
  const machines = nodes.map(({ config }) => `${config.memoryBytes! / 2 ** 30} ${config.cores}`)
  expect(machines).toEqual(['8 2', '8 2', '16 2', '32 8'])
})

function hover(fixture: string, path: string, word: string): string | undefined {
  const snapshot = buildSnapshot(parseFixture(fixture))
  const offset = snapshot.parsed.get(path)!.file.text.lastIndexOf(word) + 1
  return getHover(snapshot, path, offset)?.markdown.split('\n')[0]
}

test('explains the heap in its hover', () => {
  const script = 'dc1/db1/cassandra-env.sh'
  const options = '#- dc1/db1/jvm17-server.options\n-Xms6G\n-Xmx6G\n-XX:+UseG1GC\n'
  expect(hover(host('MAX_HEAP_SIZE=4G') + options, script, '4G')).toMatchInlineSnapshot(
    `"**The heap is 6 GiB**, set by \`-Xmx\` in jvm17-server.options:2, which overrides \`MAX_HEAP_SIZE\`. The garbage collector is G1 (jvm17-server.options:3). Of the node's 16 GiB, 10 GiB is left for off-heap data and the page cache."`,
  )
  expect(hover(host(''), script, '#MAX_HEAP_SIZE')).toMatchInlineSnapshot(
    `"**The heap is 4 GiB**. No line sets it, so cassandra-env.sh takes a quarter of the host's memory, up to 8 GiB. The garbage collector is G1 (the default). Of the node's 16 GiB, 12 GiB is left for off-heap data and the page cache."`,
  )
  const compose = `${containers('cassandra:5.0', { MAX_HEAP_SIZE: '1G' })}  app: { image: shop, command: java -Xmx3G }\n`
  expect(hover(compose, 'compose.yaml', 'MAX_HEAP_SIZE')).toMatchInlineSnapshot(
    `"**The heap is 1 GiB**, set by \`MAX_HEAP_SIZE\` in compose.yaml:3. The garbage collector is G1 (the default). To see how much memory is left, set \`memory\` in foretell.yaml."`,
  )
  expect(hover(compose, 'compose.yaml', '-Xmx3G')).toBeUndefined()
})

test.each([
  ['-Xms24M\n-Xmx24M', '-Xms24G\n-Xmx24G'],
  ['-Xms4m\n-Xmx8m\n-Xmn800M', '-Xms4G\n-Xmx8G\n-Xmn800M'],
])('one fix corrects the unit of %j', (tiny, intended) => {
  const withOptions = (lines: string) => `#- cassandra: 4.1\n#- cluster: 1x1\n#- dc1/db1/jvm-server.options\n${lines}\n`
  checkFix('jvm/startup-refused', withOptions(tiny), withOptions(intended))
})
