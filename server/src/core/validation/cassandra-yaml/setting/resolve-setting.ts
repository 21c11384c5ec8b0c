/**
 * One setting of one cassandra.yaml in one release: where the file writes it, what the loader makes of it, the default,
 * and why it may not be known. Whoever asks for a setting asks through a door beside this file: as written, as loaded,
 * as started. None of them works out names, units or defaults by itself.
 */

import { LruCache } from '../../../cache/lru-cache.ts'
import { memo } from '../../../cache/memo.ts'
import { parseQuantity, quantityType } from '../../../catalog/quantity.ts'
import { type ReleaseLine, releaseLines } from '../../../catalog/releases/release-lines.ts'
import { classShape, findProperty, nameInLine, type PlainValue, topClass } from '../../../catalog/settings-catalogue.ts'
import { absent, type Fact, known, type Unknown, unknown } from '../../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../../syntax/parsed-file.ts'
import { unitOfOldName } from '../load/convert-old-name.ts'
import { loadEntries, refusalsOfLoading } from '../load/load-settings.ts'
import {
  isBean,
  isMap,
  isQuantity,
  type LoadedField,
  type LoadedValue,
  loadedQuantity,
  unknownValue,
} from '../load/loaded-value.ts'
import {
  type FileInLine,
  fileInLine,
  mayBeSetElsewhere,
  parseName,
  type SettingName,
  type WrittenSetting,
  writtenSetting,
} from './written-setting.ts'

export interface ResolvedSetting {
  readonly asked: SettingName
  /** Where the file writes it; missing where it writes nothing of it. */
  readonly written: WrittenSetting | undefined
  /** What the loader made of it, under the line's own name; missing where the file does not set it. */
  readonly loaded: LoadedField | undefined
  /**
   * As the loader leaves it: with the default of the class of settings, or of the block that the file sets. Absent:
   * null, or no setting of the line.
   */
  readonly value: Fact<LoadedValue>
  /** A number in milliseconds, bytes or bytes a second, or plain. */
  readonly amount: Fact<number>
}

/** Whether the line has such a setting at all. */
export function existsInLine({ asked }: ResolvedSetting): boolean {
  return asked.field !== undefined
}

/** A setting by its newest name. */
export function resolveSetting(yaml: ParsedCassandraYaml, line: ReleaseLine, name: string): ResolvedSetting {
  return resolveInFile(askedFile(yaml, line), name)
}

/** A file with what it has answered so far. */
export interface AskedFile extends FileInLine {
  readonly resolved: Map<string, ResolvedSetting>
  readonly loaded: Map<string, LoadedField | undefined>
}

/** Bounded, because the resolved settings of a file take more memory than the file. */
const recentFiles = new LruCache<ParsedCassandraYaml, Map<ReleaseLine, AskedFile>>(12)

export function askedFile(yaml: ParsedCassandraYaml, line: ReleaseLine): AskedFile {
  const byLine = recentFiles.get(yaml) ?? recentFiles.set(yaml, new Map())
  if (!byLine.has(line)) {
    const { table, byField, misnamed, mayHoldMore } = fileInLine(yaml, line)
    byLine.set(line, { yaml, line, table, byField, misnamed, mayHoldMore, resolved: new Map(), loaded: new Map() })
  }
  return byLine.get(line)!
}

/** As `resolveSetting`, for whoever asks one file for many settings. */
export function resolveInFile(file: AskedFile, name: string): ResolvedSetting {
  // Most settings of most files: nothing writes them, so that one answer does for all files.
  const unset = unsetSetting(file.line, name)
  const { field, newest } = unset.asked
  const isWritten = field !== undefined && file.byField.has(field)
  if (!isWritten && !file.misnamed.has(newest))
    return field !== undefined && mayBeSetElsewhere(file, newest) ? setElsewhere(unset) : unset
  if (!file.resolved.has(name)) file.resolved.set(name, resolveWritten(file, unset.asked))
  return file.resolved.get(name)!
}

/** As `resolveSetting`, where no file sets anything. */
export function unsetSetting(line: ReleaseLine, name: string): ResolvedSetting {
  const known = unsetSettings[line].get(name)
  if (known) return known
  const asked = parseName(line, name)
  const found = follow(line, asked, undefined)
  const unset = resolution(line, asked, found)
  if (found.type !== '' || isTakenByOtherLine(asked)) unsetSettings[line].set(name, unset)
  return unset
}

/** Of the settings that some release has, and no others: names come from files too. */
const unsetSettings = Object.fromEntries(releaseLines.map(line => [line, new Map<string, ResolvedSetting>()])) as {
  readonly [L in ReleaseLine]: Map<string, ResolvedSetting>
}

function isTakenByOtherLine({ newest, nested }: SettingName): boolean {
  return nested.length === 0 && releaseLines.findLast(line => nameInLine(line, newest)) !== undefined
}

const notWritten: WrittenSetting = { entries: [], entry: undefined, misnamed: undefined, inBranches: false }

const setElsewhere = memo(({ asked }: ResolvedSetting): ResolvedSetting => {
  const doubt = unknown(`${asked.newest} may be set elsewhere`)
  return { asked, written: notWritten, loaded: undefined, value: doubt, amount: doubt }
})

function resolveWritten(file: AskedFile, asked: SettingName): ResolvedSetting {
  const { line } = file
  const written = writtenSetting(file, asked)
  const isWritten = written.entries.length > 0 && asked.field !== undefined
  const top = isWritten ? loadedField(file, asked.field, written) : undefined
  const found = follow(line, asked, top)
  const doubt = doubtOf(file, asked, written, { top, found: found.field })
  if (doubt) return { asked, written, loaded: found.field, value: doubt, amount: doubt }
  return resolution(line, asked, found, written)
}

/** From its own entries alone: of a thousand files one setting may be all that is asked. */
function loadedField({ line, loaded }: AskedFile, field: string, { entries }: WrittenSetting) {
  if (!loaded.has(field)) loaded.set(field, loadEntries(entries, line).fields.get(field))
  return loaded.get(field)
}

function resolution(
  line: ReleaseLine,
  asked: SettingName,
  { field, fallback, type }: Found,
  written?: WrittenSetting,
): ResolvedSetting {
  const value = field ? field.value : loadedDefault(fallback ?? null, type, line)
  const fact = value === null ? absent : known(value, field?.span)
  return { asked, written, loaded: field, value: fact, amount: amountOf(asked, fact, type) }
}

const whyNoNumber = memo(({ name }: SettingName) => unknown(`${name} is no number`).why)

function amountOf(asked: SettingName, fact: Fact<LoadedValue>, type: string): Fact<number> {
  const { own, nested } = asked
  if (fact.kind !== 'known') return fact
  const { value, span } = fact
  if (isQuantity(value)) return known(value.amount, span)
  if (typeof value !== 'number') return { kind: 'unknown', why: whyNoNumber(asked), ...(span && { span }) }
  // Lines from 4.1 on convert while loading; before, the plain number is in the unit of its name.
  const hasUnit = own !== undefined && nested.length === 0 && !quantityType(type)
  return known(value * ((hasUnit ? unitOfOldName(own)?.amount : undefined) ?? 1), span)
}

/** What stands at the end of a path of names: what is loaded there, else the default and its type. */
interface Found {
  readonly field: LoadedField | undefined
  readonly fallback: PlainValue | undefined
  readonly type: string
}

function follow(line: ReleaseLine, { field = '', nested }: SettingName, top: LoadedField | undefined): Found {
  const property = findProperty(line, topClass, field)?.property
  let found: Found = { field: top, fallback: property?.default, type: property?.type ?? '' }
  for (const segment of nested) {
    // Below a placeholder, or below nothing, there is no more to find.
    if (found.field?.value === unknownValue || found.field?.value === null) return found
    found = step(line, found, segment)
  }
  return found
}

function step(line: ReleaseLine, { field, fallback, type }: Found, segment: string): Found {
  const name = nestedName(line, type, segment)
  const property = findProperty(line, type, name)?.property
  // A block that the file sets has the defaults of its class, also where nothing stands in for the whole.
  const classDefault = field ? property?.default : undefined
  return {
    field: fieldWithin(field, name),
    fallback: isObject(fallback) && Object.hasOwn(fallback, name) ? fallback[name] : classDefault,
    type: property?.type ?? '',
  }
}

/** A field of a block; where it has no place of its own (an argument of a constructor) at the place of the block. */
function fieldWithin(field: LoadedField | undefined, name: string): LoadedField | undefined {
  if (isBean(field?.value)) {
    const inner = field.value.fields.get(name)
    return inner && !inner.span && field.span ? { ...inner, span: field.span } : inner
  }
  const value = isMap(field?.value) ? field.value.entries.get(name) : undefined
  return field && value !== undefined ? { ...field, value } : undefined
}

/** The line's name of a field in a block, which is asked for by its newest name. */
function nestedName(line: ReleaseLine, className: string, segment: string): string {
  const found = findProperty(line, className, segment)
  if (found) return found.name
  for (const later of releaseLines)
    for (const [old, renamed] of Object.entries(classShape(later, className)?.replaced ?? {}))
      if (renamed.by === segment && findProperty(line, className, old)) return old
  return segment
}

/** `top`: what is loaded of the top-level setting; `found`: of the very setting. */
function doubtOf(
  file: FileInLine,
  { name, newest, field }: SettingName,
  { entries, entry, misnamed, inBranches }: WrittenSetting,
  { top, found }: { readonly top: LoadedField | undefined; readonly found: LoadedField | undefined },
): Unknown | undefined {
  if (entry && inBranches) return unknown(`${newest} is set in several branches of the template`, entry.key.span)
  if (found) return found.value === unknownValue ? unknown(`${name} is a placeholder`, found.span) : undefined
  const last = entries.at(-1)
  if (!last && misnamed) return unknown(`${misnamed.key.text} is no setting of ${file.line}`, misnamed.key.span)
  if (field === undefined || !last) return undefined
  if (!top) return unknown(`${name} has a value that Cassandra refuses`, last.value?.span ?? last.key.span)
  if (file.yaml.keysMayBeElsewhere) return unknown(`${name} may be set by the template`)
  const isBlockRefused = refusalsOfLoading(file.yaml, file.line).some(({ path }) =>
    entries.some(({ key }) => path.startsWith(`${key.text}.`)),
  )
  return isBlockRefused ? unknown(`Cassandra refuses a line beside ${name}`, last.key.span) : undefined
}

function isObject(value: PlainValue | undefined): value is { readonly [key: string]: PlainValue } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** A default of the catalogue as the loader would have made it. */
function loadedDefault(plain: PlainValue, type: string, line: ReleaseLine): LoadedValue {
  const quantity = quantityType(type)
  if (quantity && typeof plain === 'string') {
    const parsed = parseQuantity(plain, quantity)
    return parsed.ok ? loadedQuantity(parsed.value) : null
  }
  if (Array.isArray(plain)) return plain.map(item => loadedDefault(item as PlainValue, '', line))
  if (isObject(plain)) {
    const entries = new Map<string, LoadedValue>()
    for (const [key, value] of Object.entries(plain))
      entries.set(key, loadedDefault(value, findProperty(line, type, key)?.property.type ?? '', line))
    return { kind: 'map', entries }
  }
  return plain === 'NaN' ? Number.NaN : (plain as LoadedValue)
}
