/** Attribute and subscript access on Jinja values: dictionary entries, list items, characters and methods. */
import { findMethod } from './methods.ts'
import { formatPythonStr } from './python-format.ts'
import { isIndeterminate, type JinjaValue, stringValue, undefinedValue, unknownValue } from './value.ts'

/**
 * Converts a value to a dictionary key. A string and a number that print the same are one key, because real files never
 * rely on the difference.
 */
export function toDictKey(value: JinjaValue): string | undefined {
  return isIndeterminate(value) ? undefined : formatPythonStr(value)
}

/** Evaluates `value.name`: a method of a string, list or dictionary, or else a dictionary entry. */
export function getAttribute(value: JinjaValue, name: string): JinjaValue {
  switch (value.kind) {
    case 'unknown':
    case 'undefined':
      return value
    case 'thing':
      return value.get(name)
    case 'dictionary':
      return findMethod(value, name) ?? value.entries.get(name) ?? undefinedValue
    default:
      return findMethod(value, name) ?? undefinedValue
  }
}

/** Evaluates `value[key]`. */
export function getItem(value: JinjaValue, key: JinjaValue): JinjaValue {
  if (isIndeterminate(value)) return value
  if (isIndeterminate(key)) return unknownValue
  const keyText = toDictKey(key)
  if (keyText === undefined) return unknownValue
  if (value.kind === 'thing') return value.get(keyText)
  if (value.kind === 'dictionary') return value.entries.get(keyText) ?? findMethod(value, keyText) ?? undefinedValue
  if (key.kind !== 'whole') return findMethod(value, keyText) ?? undefinedValue
  const index = Number(key.value)
  if (value.kind === 'list') return value.items.at(index) ?? undefinedValue
  if (value.kind !== 'text') return unknownValue
  const character = [...value.text].at(index)
  return character === undefined ? undefinedValue : stringValue(character, value.span)
}
