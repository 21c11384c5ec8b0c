/** Jinja filters for dictionaries, and filters that serialize values as YAML or JSON. */

import { defineFilter, getArgument, type JinjaFilter } from './evaluation-context.ts'
import { getAttribute } from './member-access.ts'
import { compareValues } from './operators.ts'
import {
  containsUnknown,
  type DictValue,
  dictValue,
  isIndeterminate,
  isTruthy,
  type JinjaValue,
  listValue,
  stringValue,
  unknownValue,
} from './value.ts'
import { dumpYaml } from './yaml-writer.ts'

const defineDictFilter = (filter: (value: DictValue, args: Parameters<JinjaFilter>[1]) => JinjaValue): JinjaFilter =>
  defineFilter((value, args) => (value.kind === 'dictionary' ? filter(value, args) : unknownValue))

const fromPairs = (entries: readonly (readonly [JinjaValue, JinjaValue])[]): JinjaValue => {
  const values = new Map<string, JinjaValue>()
  const keys = new Map<string, JinjaValue>()
  for (const [key, value] of entries) {
    if (isIndeterminate(key) || (key.kind !== 'text' && key.kind !== 'whole')) return unknownValue
    const name = key.kind === 'text' ? key.text : String(key.value)
    keys.set(name, key)
    values.set(name, value)
  }
  return dictValue(values, keys)
}

const toPairs = ({ entries, keys }: DictValue): readonly (readonly [JinjaValue, JinjaValue])[] =>
  [...entries].map(([key, value]) => [keys?.get(key) ?? stringValue(key), value])

/** Merges dictionaries, with later ones taking precedence. The merge is deep with `recursive=true`. */
function combineDicts(dictionaries: readonly JinjaValue[], isDeep: boolean): JinjaValue {
  const entries = new Map<string, readonly [JinjaValue, JinjaValue]>()
  for (const dict of dictionaries) {
    if (dict.kind !== 'dictionary') return unknownValue
    for (const [key, value] of toPairs(dict)) {
      const name = key.kind === 'text' ? key.text : String((key as { value?: unknown }).value)
      const previous = entries.get(name)
      const shouldRecurse = isDeep && previous?.[1].kind === 'dictionary' && value.kind === 'dictionary'
      entries.set(name, [previous?.[0] ?? key, shouldRecurse ? combineDicts([previous[1], value], true) : value])
    }
  }
  return fromPairs([...entries.values()])
}

const sortPairs = (value: DictValue): JinjaValue | undefined => {
  const pairs = toPairs(value)
  if (pairs.some(([key]) => key.kind !== 'text')) return undefined
  const lower = (key: JinjaValue) => (key.kind === 'text' ? { ...key, text: key.text.toLowerCase() } : key)
  return listValue(pairs.toSorted(([a], [b]) => compareValues(lower(a), lower(b)) ?? 0).map(pair => listValue(pair)))
}

const createYamlFilter =
  (defaultIndent: number): JinjaFilter =>
  (value, { positional, named }) => {
    if (isIndeterminate(value)) return unknownValue
    const indent = positional[0] ?? named.get('indent')
    const sortKeys = isTruthy(named.get('sort_keys') ?? { kind: 'truth', value: true })
    const width = named.get('width')
    const unsupported = [...named.keys()].filter(name => !['indent', 'sort_keys', 'width'].includes(name))
    if (unsupported.length > 0 || sortKeys === undefined || (width && width.kind !== 'whole')) return unknownValue
    if (indent && (indent.kind !== 'whole' || indent.value < 2n || indent.value > 9n)) return unknownValue
    return dumpYaml(value, {
      indent: indent ? Number(indent.value) : defaultIndent,
      width: width ? Number(width.value) : 80,
      sortKeys,
    })
  }

const toYamlFilter: JinjaFilter = (value, { positional, named }, context) => {
  const flow = named.get('default_flow_style')
  if (flow?.kind !== 'truth' || flow.value) return unknownValue
  const otherOptions = new Map([...named].filter(([name]) => name !== 'default_flow_style'))
  return createYamlFilter(2)(value, { positional, named: otherOptions }, context)
}

/** Supports only values that need no special escaping. */
const toJsonFilter = defineFilter((value, { positional, named }) => {
  if (named.size > 0 || positional.length > 0 || containsUnknown(value)) return unknownValue
  const json = formatJson(value)
  return json === undefined ? unknownValue : stringValue(json, value.span)
})

function formatJson(value: JinjaValue): string | undefined {
  const joinParts = (parts: readonly (string | undefined)[]) =>
    parts.includes(undefined) ? undefined : parts.join(', ')
  switch (value.kind) {
    case 'text':
      return /^[\x20-\x7e]*$/.test(value.text) ? JSON.stringify(value.text) : undefined
    case 'whole':
    case 'truth':
      return String(value.value)
    case 'nothing':
      return 'null'
    case 'list': {
      const items = joinParts(value.items.map(formatJson))
      return items === undefined ? undefined : `[${items}]`
    }
    case 'dictionary': {
      const entries = joinParts(
        [...value.entries].map(([key, item]) => {
          const json = formatJson(item)
          return json === undefined ? undefined : `${JSON.stringify(key)}: ${json}`
        }),
      )
      return entries === undefined ? undefined : `{${entries}}`
    }
    default:
      return undefined
  }
}

export const dictFilters: { readonly [name: string]: JinjaFilter } = {
  dict2items: defineDictFilter((value, args) => {
    const getKeyName = (index: number, defaultName: string) =>
      getArgument(args, index, `${defaultName}_name`) ?? stringValue(defaultName)
    return listValue(
      toPairs(value).map(([key, item]) =>
        fromPairs([
          [getKeyName(0, 'key'), key],
          [getKeyName(1, 'value'), item],
        ]),
      ),
    )
  }),
  items: defineDictFilter(value => listValue(toPairs(value).map(pair => listValue(pair)))),
  dictsort: defineDictFilter((value, { positional, named }) =>
    positional.length + named.size > 0 ? unknownValue : (sortPairs(value) ?? unknownValue),
  ),
  items2dict: defineFilter((value, { positional, named }) => {
    if (value.kind !== 'list' || positional.length + named.size > 0) return unknownValue
    return fromPairs(value.items.map(item => [getAttribute(item, 'key'), getAttribute(item, 'value')]))
  }),
  combine: defineFilter((value, { positional, named }) => {
    const isDeep = isTruthy(named.get('recursive') ?? { kind: 'truth', value: false })
    if (isDeep === undefined || named.has('list_merge')) return unknownValue
    return combineDicts([value, ...positional.flatMap(arg => (arg.kind === 'list' ? arg.items : [arg]))], isDeep)
  }),
  to_nice_yaml: createYamlFilter(4),
  to_yaml: toYamlFilter,
  to_json: toJsonFilter,
}
