/**
 * Regular expressions that a file brings along, in time that grows with pattern times text whatever they are: every
 * pair of a step and a place is tried once. What templates use of them is understood; all else is no pattern here.
 */

type Step =
  | { readonly kind: 'take'; readonly fits: (sign: string) => boolean }
  | { readonly kind: 'ask'; readonly holds: (text: string, at: number) => boolean }
  /** Goes on at each of these, the first one first. */
  | { readonly kind: 'choose'; readonly next: readonly number[] }
  | { readonly kind: 'mark'; readonly slot: number }
  | { readonly kind: 'end' }

export interface LinearPattern {
  readonly steps: readonly Step[]
  readonly groups: number
}

export interface PatternMatch {
  readonly start: number
  readonly end: number
  /** From 1 on what the groups hold; undefined for one that took no part. */
  readonly groups: readonly (string | undefined)[]
}

/** Repetitions are written out. */
const mostSteps = 2000

interface Reader {
  readonly source: string
  at: number
  groups: number
  readonly steps: Step[]
}

class Unreadable extends Error {}

/** Undefined for what is not understood. */
export function readPattern(source: string): LinearPattern | undefined {
  const reader: Reader = { source, at: 0, groups: 0, steps: [] }
  try {
    readChoice(reader)
    if (reader.at < source.length) return undefined
    reader.steps.push({ kind: 'end' })
    return { steps: reader.steps, groups: reader.groups }
  } catch (error) {
    if (error instanceof Unreadable) return undefined
    throw error
  }
}

/** `a|b`: the steps of the first way are moved behind the choice. */
function readChoice(reader: Reader): void {
  const start = reader.steps.length
  readSequence(reader)
  if (reader.source[reader.at] !== '|') return
  reader.at++
  const first = reader.steps.splice(start)
  const behind = start + 1 + first.length + 1
  reader.steps.push({ kind: 'choose', next: [start + 1, behind] }, ...moved(first, 1))
  const leave = reader.steps.push({ kind: 'end' }) - 1
  readChoice(reader)
  reader.steps[leave] = { kind: 'choose', next: [reader.steps.length] }
}

function moved(steps: readonly Step[], by: number): readonly Step[] {
  return steps.map(step => (step.kind === 'choose' ? { ...step, next: step.next.map(to => to + by) } : step))
}

function readSequence(reader: Reader): void {
  while (reader.at < reader.source.length && !'|)'.includes(reader.source[reader.at]!)) {
    const start = reader.steps.length
    const groups = reader.groups
    readItem(reader)
    readRepetition(reader, start, reader.groups > groups)
    if (reader.steps.length > mostSteps) throw new Unreadable()
  }
}

/** How often an item stands; without `most` as often as it goes. */
interface Repetition {
  readonly least: number
  readonly most: number | undefined
  readonly isLazy: boolean
}

const plainRepetitions: { readonly [sign: string]: Omit<Repetition, 'isLazy'> } = {
  '*': { least: 0, most: undefined },
  '+': { least: 1, most: undefined },
  '?': { least: 0, most: 1 },
}

function readCount(reader: Reader): Repetition | undefined {
  const pattern = /[*+?]|\{(\d{1,3})(,?)(\d{0,3})\}/y
  pattern.lastIndex = reader.at
  const [sign, least, comma, most] = pattern.exec(reader.source) ?? []
  if (sign === undefined) return undefined
  reader.at += sign.length
  const isLazy = reader.source[reader.at] === '?'
  if (isLazy) reader.at++
  const plain = plainRepetitions[sign]
  if (plain) return { ...plain, isLazy }
  return { least: Number(least), most: comma ? Number(most || Number.NaN) || undefined : Number(least), isLazy }
}

function readRepetition(reader: Reader, start: number, hasGroups: boolean): void {
  const count = readCount(reader)
  if (!count) return
  const { least, most, isLazy } = count
  const item = reader.steps.splice(start)
  const copies = most ?? least
  if (copies * item.length > mostSteps || (hasGroups && copies > 1)) throw new Unreadable()
  const push = () => reader.steps.push(...moved(item, reader.steps.length - start))
  const choose = (inside: number, behind: number): Step => ({
    kind: 'choose',
    next: isLazy ? [behind, inside] : [inside, behind],
  })
  for (let i = 0; i < copies; i++) {
    if (i >= least) reader.steps.push(choose(reader.steps.length + 1, reader.steps.length + 1 + item.length))
    push()
  }
  if (most !== undefined) return
  const loop = reader.steps.length
  reader.steps.push(choose(loop + 1, loop + item.length + 2))
  push()
  reader.steps.push({ kind: 'choose', next: [loop] })
}

function readItem(reader: Reader): void {
  const sign = reader.source[reader.at++]!
  const { steps } = reader
  switch (sign) {
    case '(':
      readGroup(reader)
      break
    case '[':
      steps.push({ kind: 'take', fits: readClass(reader) })
      break
    case '.':
      steps.push({ kind: 'take', fits: one => one !== '\n' })
      break
    case '^':
      steps.push({ kind: 'ask', holds: (_, at) => at === 0 })
      break
    case '$':
      // As Python does it: before a line break at the end, too.
      steps.push({
        kind: 'ask',
        holds: (text, at) => at === text.length || (at === text.length - 1 && text[at] === '\n'),
      })
      break
    case '\\':
      readEscape(reader)
      break
    case '*':
    case '+':
    case '?':
      throw new Unreadable()
    case '{':
      if (/\d/.test(reader.source[reader.at] ?? '')) throw new Unreadable()
      steps.push({ kind: 'take', fits: one => one === sign })
      break
    default:
      steps.push({ kind: 'take', fits: one => one === sign })
  }
}

function readGroup(reader: Reader): void {
  const isKept = reader.source[reader.at] !== '?'
  if (!isKept && !reader.source.startsWith('?:', reader.at)) throw new Unreadable()
  if (!isKept) reader.at += 2
  const group = isKept ? ++reader.groups : 0
  if (isKept) reader.steps.push({ kind: 'mark', slot: 2 * group })
  readChoice(reader)
  if (reader.source[reader.at++] !== ')') throw new Unreadable()
  if (isKept) reader.steps.push({ kind: 'mark', slot: 2 * group + 1 })
}

const isWord = (sign: string | undefined) => sign !== undefined && /\w/.test(sign)

function readEscape(reader: Reader): void {
  const sign = reader.source[reader.at]
  if (sign === 'b') {
    reader.at++
    reader.steps.push({ kind: 'ask', holds: (text, at) => isWord(text[at - 1]) !== isWord(text[at]) })
  } else reader.steps.push({ kind: 'take', fits: escaped(reader) })
}

const classes: { readonly [letter: string]: RegExp } = { d: /\d/, D: /\D/, w: /\w/, W: /\W/, s: /\s/, S: /\S/ }
const controls: { readonly [letter: string]: string } = { n: '\n', t: '\t', r: '\r' }

function escaped(reader: Reader): (sign: string) => boolean {
  const letter = reader.source[reader.at++]
  const known = letter === undefined ? undefined : classes[letter]
  if (known) return one => known.test(one)
  if (letter === undefined || (/[A-Za-z0-9]/.test(letter) && controls[letter] === undefined)) throw new Unreadable()
  return one => one === (controls[letter] ?? letter)
}

function readClass(reader: Reader): (sign: string) => boolean {
  const { source } = reader
  const isNot = source[reader.at] === '^'
  if (isNot) reader.at++
  const parts: ((sign: string) => boolean)[] = []
  do {
    const first = source[reader.at]
    if (first === undefined || first === '[') throw new Unreadable()
    if (first === '\\') {
      reader.at++
      parts.push(escaped(reader))
      continue
    }
    const last = source[reader.at + 1] === '-' && source[reader.at + 2] !== ']' ? source[reader.at + 2] : first
    if (last === undefined || last === '\\' || last < first) throw new Unreadable()
    reader.at += last === first ? 1 : 3
    parts.push(one => first <= one && one <= last)
  } while (source[reader.at] !== ']')
  reader.at++
  return one => parts.some(fits => fits(one)) !== isNot
}

/** The first match that begins at or behind `from`; with `isThere` right there. */
export function matchIn(pattern: LinearPattern, text: string, from = 0, isThere = false): PatternMatch | undefined {
  const tried = new Uint8Array(pattern.steps.length * (text.length + 1))
  for (let start = from; start <= (isThere ? from : text.length); start++) {
    const marks = matchAt(pattern, text, start, tried)
    if (!marks) continue
    const groups = Array.from({ length: pattern.groups + 1 }, (_, group) => {
      const [begin, end] = [marks[2 * group], marks[2 * group + 1]]
      return group === 0 || begin === undefined || end === undefined ? undefined : text.slice(begin, end)
    })
    return { start, end: marks[1]!, groups }
  }
  return undefined
}

interface Place {
  readonly step: number
  readonly at: number
  readonly marks: readonly (number | undefined)[]
}

/** Where groups begin and end; 1 is the end of the whole. */
function matchAt(
  { steps }: LinearPattern,
  text: string,
  start: number,
  tried: Uint8Array,
): readonly (number | undefined)[] | undefined {
  const waiting: Place[] = [{ step: 0, at: start, marks: [] }]
  for (let place = waiting.pop(); place; place = waiting.pop()) {
    const key = place.step * (text.length + 1) + place.at
    if (tried[key] === 1) continue
    tried[key] = 1
    const step = steps[place.step]!
    if (step.kind === 'end') return Object.assign([...place.marks], { 1: place.at })
    waiting.push(...placesBehind(step, place, text))
  }
  return undefined
}

/** Where it goes on; the last one is tried first. */
function placesBehind(step: Exclude<Step, { kind: 'end' }>, place: Place, text: string): readonly Place[] {
  const { at, marks } = place
  const next = { ...place, step: place.step + 1 }
  switch (step.kind) {
    case 'choose':
      return step.next.map(to => ({ ...place, step: to })).reverse()
    case 'mark':
      return [{ ...next, marks: Object.assign([...marks], { [step.slot]: at }) }]
    case 'ask':
      return step.holds(text, at) ? [next] : []
    case 'take':
      return at < text.length && step.fits(text[at]!) ? [{ ...next, at: at + 1 }] : []
  }
}

/** Every match replaced by what `next` makes of it. */
export function replaceIn(pattern: LinearPattern, text: string, next: (match: PatternMatch) => string): string {
  let replaced = ''
  let from = 0
  let search = 0
  for (let found = matchIn(pattern, text, search); found; found = matchIn(pattern, text, search)) {
    replaced += text.slice(from, found.start) + next(found)
    from = found.end
    search = found.end > found.start ? found.end : found.end + 1
    if (search > text.length) break
  }
  return replaced + text.slice(from)
}
