/** Splits the body or the constructor of a Java, Kotlin or Scala class into its members. */
import { type Code, getText } from './call-arguments.ts'

export interface Annotation {
  readonly name: string
  /** The index of its name. Its arguments follow. */
  readonly index: number
}

export interface Member {
  readonly annotations: readonly Annotation[]
  /** The indexes of its other tokens. An opening bracket stands for its whole group. */
  readonly indexes: readonly number[]
}

/** Reads the annotation at an index, and returns the index after it. */
export function readAnnotation(code: Code, start: number): { readonly annotation: Annotation; readonly next: number } {
  // Kotlin names a target, as in `@field:Column`. Of `@Embedded.Nullable` and `@a.b.Id`, the first class counts.
  let index = getText(code, start + 1) === ':' ? start + 2 : start
  let name = getText(code, index).replace('@', '')
  for (; getText(code, index + 1) === '.'; index += 2) if (!/^[A-Z]/.test(name)) name = getText(code, index + 2)
  const next = (getText(code, index + 1) === '(' ? (code.closing.get(index + 1) ?? index) : index) + 1
  return { annotation: { name, index }, next }
}

/** In Kotlin and Scala, a line that starts with one of these starts a member. */
const startPattern =
  /^(?:@|(?:va[lr]|fun|def|private|protected|internal|public|override|open|lateinit|suspend|companion|init|constructor|class|data|enum)$)/

/** Lists the members between the bracket at `open` and its closing one. */
export function listMembers(code: Code, open: number, isJava: boolean): readonly Member[] {
  const members = [{ annotations: [] as Annotation[], indexes: [] as number[] }]
  const separator = getText(code, open) === '(' ? ',' : ';'
  let typeDepth = 0

  for (let index = open + 1; index < (code.closing.get(open) ?? 0); ) {
    const { text, startsLine } = code.tokens[index]!
    const last = members.at(-1)!.indexes.at(-1)
    // The comma in `Map<String, Int>` separates no parameters, so the depth of `<` is counted.
    const isSeparator = text === separator && (separator === ';' || typeDepth <= 0)
    // A member can also end without a separator: in Java after its body, in Kotlin and Scala at the next declaration.
    const isAfterEnd =
      last !== undefined && (isJava ? getText(code, last) === '{' : startsLine && startPattern.test(text))
    if (isSeparator || isAfterEnd) members.push({ annotations: [], indexes: [] })
    typeDepth = Math.max(0, typeDepth + Number(text === '<') - Number(text === '>'))

    const read = text.startsWith('@') ? readAnnotation(code, index) : undefined
    if (read) members.at(-1)!.annotations.push(read.annotation)
    else if (!isSeparator) members.at(-1)!.indexes.push(index)
    index = read?.next ?? (code.closing.get(index) ?? index) + 1
  }

  return members.filter(({ indexes }) => indexes.length > 0)
}
