/**
 * Tests the parsers for JVM option files and cassandra-env.sh: the flags that the start scripts pass to Java, and their
 * spans.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { getSpanText } from '../../../../server/src/core/source/span.ts'
import { parseEnvironmentScript } from '../../../../server/src/core/syntax/jvm/environment-script.ts'
import { parseJvmOptions } from '../../../../server/src/core/syntax/jvm/jvm-options.ts'

const parseOptions = (text: string, path = 'db1/jvm11-server.options') => parseJvmOptions({ path, text })
const parseScript = (text: string) => parseEnvironmentScript({ path: 'db1/cassandra-env.sh', text })
const listAssignments = (text: string) =>
  parseScript(text).assignments.map(assignment => [
    assignment.name,
    assignment.value,
    assignment.placeholder ? 'unknown' : 'known',
    assignment.unconditional,
  ])
const listFlags = (text: string) => parseScript(text).flags.map(flag => [flag.text, flag.unconditional])

test('skips comments and marks the lines that the start script ignores', () => {
  const parsed = parseOptions('# heap\n-Xms4G\r\n-Xmx4G\n\n  -Xmn1G\nXX:+UseG1GC\n#-Xss256k\n')
  expect(parsed.lines.map(line => [getSpanText(line.span), line.passedToJvm])).toEqual([
    ['-Xms4G', true],
    ['-Xmx4G', true],
    ['-Xmn1G', false],
    ['XX:+UseG1GC', false],
  ])
  expect(parsed).toMatchObject({ java: 11, audience: 'server', template: false })
})

test('derives the Java version and the audience from the file name', () => {
  expect(parseOptions('', 'jvm.options')).toMatchObject({ java: undefined, audience: 'server' })
  expect(parseOptions('', 'jvm8-clients.options')).toMatchObject({ java: 8, audience: 'clients' })
  expect(parseOptions('', 'jvm17-server.options.j2')).toMatchObject({ java: 17, audience: 'server', template: true })
})

test('marks lines inside a template condition as uncertain', () => {
  const parsed = parseOptions('{% if g1 %}\n-XX:+UseG1GC\n{% endif %}\n-Xmx{{ heap }}\n-Xss1m')
  expect(parsed.lines.map(line => [line.text, line.unconditional, line.placeholder])).toEqual([
    ['-XX:+UseG1GC', false, false],
    ['-Xmx{{ heap }}', true, true],
    ['-Xss1m', true, false],
  ])
  expect(parsed.template).toBe(true)
})

test('parses the assignments and flags of a script', () => {
  expect(listAssignments('MAX_HEAP_SIZE="4G"\n#HEAP_NEWSIZE="800M"\nexport JMX_PORT=7199\nX=$Y')).toEqual([
    ['MAX_HEAP_SIZE', '4G', 'known', true],
    ['JMX_PORT', '7199', 'known', true],
    ['X', '$Y', 'unknown', true],
  ])
  expect(
    listFlags('JMX_PORT=7199\nJVM_OPTS="$JVM_OPTS -Xss256k -Dport=$JMX_PORT"\nJVM_OPTS="$JVM_OPTS -Da=$UNSET"'),
  ).toEqual([
    ['-Xss256k', true],
    ['-Dport=7199', true],
    ['-Da=$UNSET', true],
  ])
  const parsed = parseScript('JVM_OPTS="$JVM_OPTS -Dcassandra.replace_address=10.0.0.1"')
  expect(getSpanText(parsed.flags[0]!.span)).toBe('-Dcassandra.replace_address=10.0.0.1')
})

test('treats an unquoted placeholder as one unknown value', () => {
  const { assignments, flags } = parseEnvironmentScript({
    path: 'cassandra-env.sh.j2',
    text: 'MAX_HEAP_SIZE={{ heap.size }}\nJVM_OPTS="$JVM_OPTS -Xms${MAX_HEAP_SIZE}"\n',
  })
  expect(assignments[0]!.placeholder).toBe(true)
  expect(flags.map(({ placeholder }) => placeholder)).toEqual([true])
})

test.each([
  "$(ip -4 -o route get 1 | cut -d ' ' -f 7)",
  '$(echo "$(hostname -s)" | tr -d ")")',
  '`hostname -f`',
  '${NAME:-$(uname -n)}',
  '$((BASE -1))',
])('does not split the expansion %s into flags', expansion => {
  const { flags } = parseScript(`JVM_OPTS="$JVM_OPTS -Dhost=${expansion} ${expansion} -ea"\n`)
  expect(flags.map(({ text, placeholder }) => [text, placeholder])).toEqual([
    [`-Dhost=${expansion}`, true],
    ['-ea', false],
  ])
})

test('evaluates conditions on known variables and marks other branches as uncertain', () => {
  const jmxScript = (local: string) => `
if [ "x$LOCAL_JMX" = "x" ]; then
    LOCAL_JMX=${local}
fi
if [ "$LOCAL_JMX" = "yes" ]; then
  JVM_OPTS="$JVM_OPTS -Dlocal"
else
  JVM_OPTS="$JVM_OPTS -Dremote"
fi`
  expect(listFlags(jmxScript('yes'))).toEqual([['-Dlocal', true]])
  expect(listFlags(jmxScript('no'))).toEqual([['-Dremote', true]])
  expect(listFlags('if [ "$OTHER" = "1" ]; then\n JVM_OPTS="$JVM_OPTS -Da"\nfi\nJVM_OPTS="$JVM_OPTS -Db"')).toEqual([
    ['-Da', false],
    ['-Db', true],
  ])
  expect(listFlags('[ -n "$A" ] && JVM_OPTS="$JVM_OPTS -Da"\nJVM_OPTS="$JVM_OPTS -Db"')).toEqual([
    ['-Da', false],
    ['-Db', true],
  ])
  expect(listAssignments('case "`uname`" in\n Linux)\n  A=1\n ;;\n *)\n  A=2\n ;;\nesac\nB=3')).toEqual([
    ['A', '1', 'known', false],
    ['A', '2', 'known', false],
    ['B', '3', 'known', true],
  ])
})

test('does not count a function definition as a call, and marks its assignments as uncertain', () => {
  const parsed = parseScript('configure()\n{\n  A=1\n}\nconfigure_jmx 7199\n')
  expect(parsed.calls.map(call => call.name)).toEqual(['configure_jmx'])
  expect(parsed.assignments.map(assignment => assignment.unconditional)).toEqual([false])
})

test('parses 200,000 flags without overflowing the stack', () => {
  expect(parseScript(`JVM_OPTS="${'-a '.repeat(200_000)}"`).flags).toHaveLength(200_000)
})

const anyText = fc.string({
  unit: fc.oneof(
    fc.constantFrom(
      'if ',
      'then\n',
      'else ',
      'fi\n',
      '[ "$A" = "b" ]',
      ';',
      '"',
      "'",
      '`',
      '$(',
      ')',
      '(',
      '{',
      '}',
      'JVM_OPTS=',
      '-Xmx4G',
      '\\',
      '\n',
      '#',
      ' ',
      'case ',
      'esac',
      '${',
      '{% if %}',
    ),
    fc.string({ unit: 'binary', maxLength: 3 }),
  ),
  maxLength: 60,
})

test('parses arbitrary text and keeps spans inside it', () => {
  fc.assert(
    fc.property(anyText, text => {
      const parsed = parseScript(text)
      const spans = [
        ...parsed.assignments.flatMap(assignment => [assignment.span, assignment.valueSpan]),
        ...parsed.flags.map(flag => flag.span),
        ...parsed.calls.map(call => call.span),
        ...parseOptions(text).lines.map(line => line.span),
      ]
      for (const span of spans) {
        expect(span.start).toBeGreaterThanOrEqual(0)
        expect(span.end).toBeGreaterThanOrEqual(span.start)
        expect(span.end).toBeLessThanOrEqual(text.length)
      }
    }),
    { numRuns: 500 },
  )
})
