/** Why a Java does not take an option, in words, and what to write instead. */
import { say, sentences } from '../../format/say.ts'
import { sayBytes } from '../../format/words.ts'
import type { OptionRefusal } from '../../validation/java/java-option.ts'

/** What took the place of flags that are gone. */
const successors: readonly (readonly [RegExp, string])[] = [
  [/^(?:CMS|UseCMS|UseConcMark|UseParNew|ParGC|ParallelCMS|ExplicitGCInvokesConcurrentAnd)/, 'G1 (-XX:+UseG1GC)'],
  [
    /^(?:Print(?:GC|Heap|Tenuring|Promotion|FLS|Adaptive|Reference)|UseGCLogFile|NumberOfGCLogFiles|GCLogFile)/,
    '-Xlog:gc*',
  ],
]

/** Options of one file that a Java dropped. */
export function sayGone(names: readonly string[], java: string): string {
  const instead = new Set(names.flatMap(name => successors.find(([pattern]) => pattern.test(name))?.[1] ?? []))
  return sentences(
    say`${java} has no ${names} any more.`,
    instead.size > 0 ? say`Use ${[...instead]} instead.` : say`Remove ${names.length === 1 ? 'it' : 'them'}.`,
  )
}

/** A sentence for each kind; `java` names the Java that reads the option. */
export function sayRefusal(refusal: OptionRefusal, java: string): string {
  const { name } = refusal
  switch (refusal.kind) {
    case 'misspelt':
      return `Java has no option ${name}. Write ${refusal.nearest}.`
    case 'gone':
      return sayGone([name], java)
    case 'too-new':
      return `${name} exists from Java ${refusal.since} on, and ${java} reads this file.`
    case 'locked':
      return `${name} is ${refusal.lock} and works only behind ${unlockFlag(refusal.lock)}. Put that line before it.`
    case 'without-sign':
      return `${name} is a switch: write -XX:+${name} or -XX:-${name}.`
    case 'sign-and-value':
      return refusal.isSwitch
        ? `${name} is a switch and takes no value: write -XX:+${name} or -XX:-${name}.`
        : `${name} wants a value: write -XX:${name}=….`
    case 'malformed':
      return `${name} takes ${wanted[refusal.type]}, not ${refusal.value || 'nothing'}.`
    case 'out-of-range':
      return `${name} must be ${boundsOf(refusal)}, not ${refusal.value}.`
    case 'malformed-size':
      return `${name} takes a number and k, m or g, not ${refusal.value || 'nothing'}: write ${name}8g.`
    case 'too-small':
      return `${refusal.value} is too small for ${name}: the least is ${refusal.least}.`
    case 'unknown-option':
      return `Java has no option ${name}. Correct it or remove it.`
    case 'unknown-word':
      return refusal.words.length > 0
        ? say`${name} takes ${refusal.words}, not ${refusal.value || 'nothing'}.`
        : `${name} has no \`${refusal.value}\`. \`java ${name}:help\` lists what it takes.`
    case 'without-modules':
      return `${name} names no modules. Write them on the same line, behind an equals sign.`
  }
}

const wanted = {
  boolean: 'no value',
  number: 'a whole number, with k, m or g for sizes',
  decimal: 'a number',
  text: 'a text',
} as const

function boundsOf({ name, least, most }: Extract<OptionRefusal, { kind: 'out-of-range' }>): string {
  const shown = (bound: number) => (/Size$/.test(name) && bound >= 1024 ? sayBytes(bound) : String(bound))
  if (least === undefined || (least <= 0 && most !== undefined)) return `at most ${shown(most!)}`
  return most === undefined ? `at least ${shown(least)}` : say`between ${shown(least)} and ${shown(most)}`
}

/** Of a word that is not the first of its line. */
export function sayCut(word: string, line: string): string {
  return sentences(
    `the start script cuts a line at its blanks, and java cannot use \`${word}\`.`,
    line.startsWith('-XX:OnOutOfMemoryError=')
      ? 'Write -XX:+ExitOnOutOfMemoryError.'
      : 'Write the value without blanks.',
  )
}

export function unlockFlag(lock: 'diagnostic' | 'experimental'): string {
  return lock === 'diagnostic' ? '-XX:+UnlockDiagnosticVMOptions' : '-XX:+UnlockExperimentalVMOptions'
}
