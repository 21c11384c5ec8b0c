/** Parser for the nodetool commands that print one setting, such as `gettimeout` and `statushandoff`. */
import { located } from '../../source/span.ts'
import type { LineReader } from './line-reader.ts'
import type { SettingsOutput } from './saved-output.ts'

type Entries = readonly (readonly [name: string, value: string])[]

const timeoutSettings: ReadonlyMap<string, string> = new Map([
  ['read', 'read_request_timeout'],
  ['range', 'range_request_timeout'],
  ['write', 'write_request_timeout'],
  ['counterwrite', 'counter_write_request_timeout'],
  ['cascontention', 'cas_contention_timeout'],
  ['truncate', 'truncate_request_timeout'],
  ['misc', 'request_timeout'],
])

export function readNodetoolSetting(reader: LineReader): SettingsOutput | undefined {
  const line = reader.line!
  const entries = parseEntries(line.text)
  if (!entries) return undefined
  const span = reader.toSpan(line)
  reader.advance()
  const disabled = line.text.startsWith('Hinted') ? readDisabledDatacenters(reader) : []
  const settings = [...entries, ...disabled].map(([name, value]) => ({
    name: located(name, span),
    value: located(value, span),
  }))
  return { kind: 'nodetool-get', span: reader.getSpan(), isIncomplete: false, settings }
}

/** Like `system_views.settings`, the result has a setting under both its new and its old name. */
function parseEntries(text: string): Entries | undefined {
  const handoff = /^Hinted handoff is (not )?running$/.exec(text)
  if (handoff) return [['hinted_handoff_enabled', String(handoff[1] === undefined)]]
  const throughput = /^Current compaction throughput: (\d{1,9})(?:\.0)? Mi?B\/s$/.exec(text)?.[1]
  if (throughput)
    return [
      ['compaction_throughput', `${throughput}MiB/s`],
      ['compaction_throughput_mb_per_sec', throughput],
    ]
  const [, type, duration] = /^Current (?:max hint window|timeout for type (\w{1,30})): (\d{1,12}) ms$/.exec(text) ?? []
  const name = type === undefined ? 'max_hint_window' : timeoutSettings.get(type)
  if (duration === undefined || name === undefined) return undefined
  return [
    [name, `${duration}ms`],
    [`${name}_in_ms`, duration],
  ]
}

function readDisabledDatacenters(reader: LineReader): Entries {
  const names: string[] = []
  for (; ; reader.advance()) {
    const name = /^Data center (.{1,200}) is disabled$/.exec(reader.line?.text ?? '')?.[1]
    if (name === undefined) break
    names.push(name)
  }
  return names.length === 0 ? [] : [['hinted_handoff_disabled_datacenters', `[${names.join(', ')}]`]]
}
