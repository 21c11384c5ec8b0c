/** JVM options with which java, or cassandra-env.sh before it, stops. */

import { addTo } from '../../collections/groups.ts'
import type { JvmFlag } from '../../model/node/jvm-facts.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { settingIn } from '../../model/thing.ts'
import type { Span } from '../../source/span.ts'
import type { OptionRefusal } from '../../validation/java/java-option.ts'
import { insertAbove } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { optionName } from './flag-words.ts'
import { heapConflicts } from './heap-conflicts-table.ts'
import { javaOfRelease } from './java-of-release-table.ts'
import { sayCut, sayGone, sayRefusal, unlockFlag } from './option-refusal-words.ts'
import { propertyRefusals } from './property-refusals-table.ts'
import { type RefusedOption, refusedOptionsOf } from './refused-options-table.ts'

export default rule({
  id: 'jvm/startup-refused',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'JVM options with which Cassandra does not start',
  why: 'java stops at the first option that it does not know, that is locked, or whose value it cannot read, and cassandra-env.sh wants heap sizes in pairs. The node is down before Cassandra writes a line to its log.',
  remedy: 'Use the options of the Java that reads the file, one a line, and set -Xms and -Xmx together and equal.',
  sources: [
    'Asked of OpenJDK 11.0.13, 17.0.15 and 21.0.8; for Java 8 the source of jdk8u',
    'cassandra-env.sh (Please set or unset MAX_HEAP_SIZE and HEAP_NEWSIZE in pairs)',
    'JEP 363: Remove the Concurrent Mark Sweep Garbage Collector',
    'Cassandra: DatabaseDescriptor.getReplaceAddress, StorageService.prepareForReplacement',
  ],
  yieldsTo: [{ rule: 'migration/version-contradicted', sharing: 'node' }],
  bad: `
#- cluster: 1x1
#- dc1/db1/jvm11-server.options
-Xms8G
-Xmx8GB
#^^^^^^ 💡 error[jvm/startup-refused]: k, m or g
-XX:+PrintGCDateStamps
#^^^^^^^^^^^^^^^^^^^^^ 💡 error[jvm/startup-refused]: Java 11 has no PrintGCDateStamps
-XX:MaxGCPauseMillis=300ms
#^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[jvm/startup-refused]: a whole number
-XX:OnOutOfMemoryError=kill -9 %p
#                           ^^ error[jvm/startup-refused]: ExitOnOutOfMemoryError
--add-exports java.base/jdk.internal.misc=ALL-UNNAMED
`,
  good: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
-Xms8G
-Xmx8G
`,
  *check(node) {
    const { flags } = jvmFacts(node)
    for (const { at, message, see, fixes } of heapConflicts(node, flags))
      yield { ...report(node, at, message), ...(see ? { see } : {}), ...(fixes ? { fixes } : {}) }
    yield* refusedOptions(node, flags)
    yield* commentsBehindOptions(node)
    for (const { at, message } of propertyRefusals(node)) yield report(node, at, message)
    yield* unsupportedJava(node)
  },
})

function report(node: Node, at: Span, message: string): Report {
  return {
    at,
    message: `${sayNode(node)} does not start: ${message}`,
    about: [settingIn(node, optionName(at))],
    concerns: [node],
  }
}

/** Options that are gone from one Java are one finding a file: they came there together. */
function* refusedOptions(node: Node, flags: readonly JvmFlag[]): Generator<Report> {
  const gone = new Map<string, RefusedOption[]>()
  for (const refused of refusedOptionsOf(node, flags)) {
    const { flag, refusal, java } = refused
    const cutOff = wordBehind(flag)
    if (refusal.kind !== 'gone' || cutOff) {
      const message = cutOff ? sayCut(flag.text, cutOff) : sayRefusal(refusal, java)
      yield { ...report(node, flag.span, message), fixes: () => (cutOff ? [] : fixesOf(refused)) }
      continue
    }
    const key = `${java} ${flag.file.path}`
    addTo(gone, key, refused)
  }
  for (const there of gone.values()) {
    const { flag, java } = there[0]!
    const names = there.map(({ refusal }) => refusal.name)
    yield {
      ...report(node, flag.span, sayGone(names, java)),
      see: there.slice(1, 20).map(one => ({ at: one.flag.span, message: sayGone([one.refusal.name], java) })),
      fixes: () => [commentedOut(there.map(one => one.flag))].filter(fix => fix.edits.length > 0),
    }
  }
}

const lineStart = ({ span }: JvmFlag): number => span.file.text.lastIndexOf('\n', span.start - 1) + 1

/** Of a word that an option stands before: the line up to it. */
function wordBehind(flag: JvmFlag): string {
  return flag.fromScript ? '' : flag.span.file.text.slice(lineStart(flag), flag.span.start).trim()
}

function fixesOf({ flag, refusal }: RefusedOption): readonly Fix[] {
  if (flag.fromScript) return []
  if (refusal.kind === 'locked') {
    const unlock = unlockFlag(refusal.lock)
    return [{ title: `Put ${unlock} before it`, safe: false, edits: [insertAbove(flag.span, unlock)] }]
  }
  const meant = meantOption(flag.text, refusal)
  return meant === undefined
    ? []
    : [{ title: `Write ${meant}`, safe: false, edits: [{ at: flag.span, newText: meant }] }]
}

/** The option as java takes it, where only its spelling or the unit is wrong. */
function meantOption(text: string, refusal: OptionRefusal): string | undefined {
  switch (refusal.kind) {
    case 'misspelt':
      return text.replace(refusal.name, refusal.nearest)
    case 'sign-and-value':
      return /^-XX:\+\w+=true$/.test(text) ? text.slice(0, -'=true'.length) : undefined
    case 'malformed':
    case 'malformed-size': {
      // `300ms`, `70%`, `16MB`, `8GB`
      const [, number, unit = ''] = /^(\d+) *(?:ms|%|([kmgt])i?b)$/i.exec(refusal.value) ?? []
      return number && text.slice(0, text.length - refusal.value.length) + number + unit.toLowerCase()
    }
    default:
      return undefined
  }
}

function commentedOut(flags: readonly JvmFlag[]): Fix {
  const edits = flags
    .filter(({ fromScript, span }) => !fromScript && (span.start === 0 || span.file.text[span.start - 1] === '\n'))
    .map(({ span }) => ({ at: { ...span, end: span.start }, newText: '#' }))
  return { title: flags.length === 1 ? 'Comment it out' : 'Comment them out', safe: false, edits }
}

/** The start script splits lines at blanks: java takes `#` for the class that it should run. */
function* commentsBehindOptions(node: Node): Generator<Report> {
  for (const { audience, lines } of node.jvmOptions) {
    if (audience === 'clients') continue
    for (const { taken, certain, placeholder, text, span } of lines) {
      const behind = taken && certain && !placeholder ? text.search(/\s#/) : -1
      if (behind < 0) continue
      const start = span.start + behind + 1
      const at = { file: span.file, start, end: span.start + text.length }
      yield {
        ...report(node, at, 'a comment behind an option is handed to java, too. Put it on a line of its own.'),
        fixes: () => [
          {
            title: 'Put the comment above',
            safe: true,
            edits: [insertAbove(span, text.slice(behind + 1)), { at: { ...at, start: start - 1 }, newText: '' }],
          },
        ],
      }
    }
  }
}

/** The start script's own check of the Java that foretell.yaml declares. */
function* unsupportedJava(node: Node): Generator<Report> {
  const { java, span } = node.declared
  if (java === undefined) return
  const wanted = node.release.candidates.map(javaOfRelease)
  if (wanted.some(one => one === undefined || one.takes(java))) return
  const message = `Cassandra ${node.release.line} needs ${wanted[0]!.words}, and Java ${java} is declared.`
  yield report(node, span ?? node.span, message)
}
