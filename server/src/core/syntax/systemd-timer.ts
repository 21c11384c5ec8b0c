/** Reads a systemd timer and its service as the cron entries that they amount to. */
import { mapVerbatimText } from '../source/mapped-text.ts'
import { containsControlStructure, stripTemplateSuffix } from '../source/placeholder.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import type { CronEntry } from './crontab.ts'

export const isTimerPath = (path: string): boolean => stripTemplateSuffix(path).endsWith('.timer')
export const isServicePath = (path: string): boolean => stripTemplateSuffix(path).endsWith('.service')

/** Lists the values of the keys that start with one of the prefixes. A value includes its continuation lines. */
function listValues(file: SourceFile, ...prefixes: readonly string[]): readonly Span[] {
  const settings = file.text.matchAll(/^[ \t]{0,40}(\w{1,40})[ \t]{0,9}=[ \t@:+!-]{0,9}((?:\\\r?\n|.)*)/gm)
  return [...settings].flatMap(({ 0: line, 1: key, 2: value, index }) =>
    prefixes.some(prefix => key!.startsWith(prefix))
      ? createSpan(file, index + line.length - value!.length, index + line.trimEnd().length)
      : [],
  )
}

export function getServiceName(timer: SourceFile): string {
  const [unit] = listValues(timer, 'Unit')
  return unit ? getSpanText(unit) : baseName(stripTemplateSuffix(timer.path)).replace(/timer$/, 'service')
}

/** The week of systemd starts on Monday. */
const namedSchedules: ReadonlyMap<string, string> = new Map([
  ['daily', '0 0 * * *'],
  ['weekly', '0 0 * * mon'],
  ['monthly', '0 0 1 * *'],
])

/** Converts `weekly`, `Sat 02:00` and `*-*-01 02:00:00`. Returns undefined for every other form. */
function toCronSchedule(calendar: string): string | undefined {
  const match = /^(?:([a-z,.]{3,40}) )?(?:\*-\*-(\*|\d\d?) )?(\d\d?):(\d\d)(?::00)?$/.exec(calendar)
  if (!match) return namedSchedules.get(calendar)
  const [, weekdays = '*', day = '*', hour, minute] = match
  // With both, cron needs either to match, and systemd needs both.
  if (weekdays !== '*' && day !== '*') return undefined
  return `${minute} ${hour} ${day} * ${weekdays.replaceAll('..', '-').replace(/([a-z]{3})[a-z]{1,6}/g, '$1')}`
}

/** Returns undefined if anything but a simple `OnCalendar` decides when the service runs. */
export function parseTimer(timer: SourceFile, service: SourceFile): readonly CronEntry[] | undefined {
  const triggers = listValues(timer, 'On')
  const schedules = triggers.flatMap(span => toCronSchedule(getSpanText(span).toLowerCase()) ?? [])
  const isConditional =
    listValues(service, 'ExecCondition').length > 0 || containsControlStructure(`${timer.text}${service.text}`)
  if (schedules.length === 0 || schedules.length < triggers.length || isConditional) return undefined
  const hasDelay = listValues(timer, 'Randomized').length + listValues(service, 'ExecStartPre').length > 0
  return listValues(service, 'ExecStart').flatMap((span, index) =>
    schedules.map(schedule => ({ schedule, command: mapVerbatimText(span), mayWait: hasDelay || index > 0 })),
  )
}

/** The place of the schedule. */
export const locateTimer = (timer: SourceFile): Span => listValues(timer, 'On')[0] ?? createSpan(timer, 0, 0)
