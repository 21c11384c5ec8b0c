/**
 * The names of consistency levels in source code, wherever they stand. A driver takes a level in more places than a
 * table can list, so a name that no known place explains still counts.
 */
import { type Code, getText, joinTokens, readString, type TokenRange } from './call-arguments.ts'
import { findAssignment, listUses, readLineBefore } from './constants.ts'

export interface LevelName extends TokenRange {
  /** Undefined if the code may not use it, as in a table of all levels. */
  readonly level: string | undefined
  readonly isTable?: true
}

const levelPattern = /^(?:any|one|two|three|all|(?:local_?|each_?)?quorum|(?:local_?)?serial|local_?one)$/i

/** Converts `LocalOne`, `localOne` or `local_one` to the spelling of CQL. Returns undefined for any other word. */
export const toLevelName = (name: string): string | undefined =>
  levelPattern.test(name) ? name.toUpperCase().replace(/^(LOCAL|EACH)_?/, '$1_') : undefined

const levelOwnerPattern = /consistenc|^(?:CL|gocql)$/i
const driverCallPattern = /^(?:(?:Simple|Batch|Bound)Statement|BatchQuery|ExecutionProfile)$/

const getName = (code: Code, index: number): string => readString(code, index) ?? getText(code, index)
const getReceiver = (code: Code, index: number): string | undefined =>
  getText(code, index - 1) === '.' ? getText(code, index - 2) : undefined

/** Reads `ConsistencyLevel.LOCAL_ONE`, `gocql.LocalOne`, `types.consistencies.localOne` or `"LOCAL_ONE"`. */
export function readLevelName(code: Code, range: TokenRange): string | undefined {
  const text = joinTokens(code, range, ' ').replaceAll(' . ', '.')
  if (!/^(?:"|[\w.]{1,200})(?: \( \))?$/.test(text)) return undefined
  const index = range.end - (text.endsWith('.name ( )') ? 5 : 1)
  const name = getName(code, index)
  const isConstant =
    text === '"' || name === name.toUpperCase() || levelOwnerPattern.test(getReceiver(code, index) ?? '')
  return isConstant ? toLevelName(name) : undefined
}

const maxDistance = 10

function isBesideConsistency(code: Code, index: number): boolean {
  for (let other = index - 1; other >= Math.max(0, index - maxDistance); other--) {
    if (getText(code, other) === ';' || (code.tokens[other + 1]!.startsLine && !/^[(=:]$/.test(getText(code, other))))
      break
    const name = getName(code, other)
    if (/consistenc/i.test(name) && !name.includes(' ')) return true
    // In `f(consistency=ONE, ALL)`, the word `consistency` describes ONE, and says nothing about ALL.
    if (toLevelName(name) && getText(code, other + 1) === ',') break
  }
  return false
}

const isImported = (code: Code, index: number): boolean => /^(?:import|from)\b/.test(readLineBefore(code, index))

/** Decides whether a word or string with the name of a level stands for one. */
function judgeName(code: Code, index: number, importsDriver: boolean): 'level' | 'possible' | undefined {
  const name = getName(code, index)
  const isString = code.tokens[index]!.kind === 'string'
  if (getText(code, index + 1) === '(' || findAssignment(code, index) || isImported(code, index)) return undefined

  // `ConsistencyLevel.ONE` is certain. A bare name is certain if its first use has such a receiver, as in an import.
  const receiver = getReceiver(code, index)
  const places = isString || receiver !== undefined ? [index] : listUses(code, index).slice(0, 1)
  if (places.some(place => levelOwnerPattern.test(getReceiver(code, place) ?? ''))) return 'level'

  // `one` and `all` are common names of variables, whereas `localQuorum` means a level in any spelling.
  const isCompound = /^(?:local|each)/i.test(name)
  if (!isString && !isCompound && name !== name.toUpperCase()) return undefined
  const isArgument = !isString && driverCallPattern.test(getText(code, code.enclosing[index]! - 1))
  if (isCompound || isArgument || isBesideConsistency(code, index)) return 'level'

  // Other systems have quorums too, and SERIAL is a type of SQL.
  if (name === 'QUORUM') return importsDriver ? 'level' : 'possible'
  return importsDriver && /^(?:quorum|SERIAL)$/.test(name) ? 'possible' : undefined
}

/** A file with more loose levels translates a setting into one of them. */
const maxLooseLevels = 2

/** Lists the names of levels outside the ranges that are already explained. */
export function listLooseLevels(
  code: Code,
  explained: readonly TokenRange[],
  importsDriver: boolean,
): readonly LevelName[] {
  const skipped = new Set(
    explained.flatMap(({ first, end }) => Array.from({ length: end - first }, (_, i) => first + i)),
  )
  const names = code.tokens.flatMap((_, index): LevelName[] => {
    const level = toLevelName(getName(code, index))
    const judgment = level && !skipped.has(index) && judgeName(code, index, importsDriver)
    if (!judgment) return []
    let first = index
    while (index - first < maxDistance && /^\w/.test(getReceiver(code, first) ?? '')) first -= 2
    const isCompared = /(?:[=!] =|\bcase)$/.test(readLineBefore(code, first))
    return [{ first, end: index + 1, level: judgment === 'level' && !isCompared ? level : undefined }]
  })
  const isTable = new Set(names.flatMap(({ level }) => level ?? [])).size > maxLooseLevels
  return isTable ? [{ ...names[0]!, level: undefined, isTable }] : names
}
