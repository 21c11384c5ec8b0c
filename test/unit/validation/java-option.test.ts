/** Tests the validation of JVM options against results recorded from OpenJDK 11.0.13, 17.0.15 and 21.0.8. */
import { expect, test } from 'vitest'
import { validateJavaOption } from '../../../server/src/core/validation/java/java-option.ts'

const initialState = { ignoresUnknown: false, unlocked: new Set<never>() }
const resultsByJava = (option: string): readonly string[] =>
  [11, 17, 21].map(java => validateJavaOption(option, [java], initialState)?.kind ?? 'taken')

test.each([
  ['-XX:+UseG1GC', 'taken', 'taken', 'taken'],
  ['-XX:UseG1GC', 'without-sign', 'without-sign', 'without-sign'],
  ['-XX:+UseG1GC=true', 'sign-and-value', 'sign-and-value', 'sign-and-value'],
  ['-XX:+MaxGCPauseMillis', 'sign-and-value', 'sign-and-value', 'sign-and-value'],
  ['-XX:MaxGCPauseMillis=300ms', 'malformed', 'malformed', 'malformed'],
  ['-XX:MaxGCPauseMillis=0x100', 'taken', 'taken', 'taken'],
  ['-XX:MaxGCPauseMillis=1k', 'taken', 'taken', 'taken'],
  ['-XX:G1HeapRegionSize=64m', 'out-of-range', 'out-of-range', 'taken'],
  ['-XX:MaxRAMPercentage=50.5', 'taken', 'taken', 'taken'],
  ['-XX:MaxRAMPercentage=101', 'out-of-range', 'out-of-range', 'out-of-range'],
  ['-XX:+useG1GC', 'misspelt', 'misspelt', 'misspelt'],
  ['-XX:+UseG1GCC', 'misspelt', 'misspelt', 'misspelt'],
  ['-XX:G1NewSizePercent=5', 'locked', 'locked', 'locked'],
  ['-XX:+DebugNonSafepoints', 'locked', 'locked', 'locked'],
  ['-XX:+PrintGCDetails', 'taken', 'taken', 'taken'],
  ['-XX:+PrintGCDateStamps', 'gone', 'gone', 'gone'],
  ['-XX:+UseConcMarkSweepGC', 'taken', 'gone', 'gone'],
  ['-XX:-UseParNewGC', 'gone', 'gone', 'gone'],
  ['-XX:+AggressiveOpts', 'taken', 'gone', 'gone'],
  ['-XX:MaxPermSize=256m', 'taken', 'gone', 'gone'],
  ['-XX:+UseBiasedLocking', 'taken', 'taken', 'gone'],
  ['-XX:+UseZGC', 'locked', 'taken', 'taken'],
  ['-XX:+ZGenerational', 'too-new', 'too-new', 'taken'],
  ['-XX:HeapDumpPath=', 'taken', 'taken', 'taken'],
  ['-Xmx8g', 'taken', 'taken', 'taken'],
  ['-Xmx8GB', 'malformed-size', 'malformed-size', 'malformed-size'],
  ['-Xss1k', 'too-small', 'too-small', 'too-small'],
  ['-xmx256m', 'misspelt', 'misspelt', 'misspelt'],
  ['-mx256m', 'taken', 'taken', 'taken'],
  ['-d64', 'gone', 'gone', 'gone'],
  ['-Dfoo', 'taken', 'taken', 'taken'],
])('%s', (option, ...expected) => expect(resultsByJava(option)).toEqual(expected))

test('for a Java version between two recorded ones, rejects only what both reject', () => {
  expect(validateJavaOption('-XX:+UseConcMarkSweepGC', [13], initialState)).toBeUndefined()
  expect(validateJavaOption('-XX:+PrintGCDateStamps', [13], initialState)?.kind).toBe('gone')
})

test('for a file shared by several Java versions, rejects only what all of them reject', () => {
  expect(validateJavaOption('-XX:+PrintGCDateStamps', [8, 11], initialState)).toBeUndefined()
  expect(validateJavaOption('-XX:+UseG1GC=true', [8, 11], initialState)?.kind).toBe('sign-and-value')
})

test('accepts an experimental option after the option that unlocks it', () => {
  const unlockedState = { ignoresUnknown: false, unlocked: new Set(['experimental'] as const) }
  expect(validateJavaOption('-XX:G1NewSizePercent=5', [17], unlockedState)).toBeUndefined()
})
