/** Finds the setting whose value is being typed in a HOCON or Spring file. */

import { type SourceFile, withText } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { driverConfigRoot, isSpringCassandraName, parseClientConfig } from '../../syntax/client-config.ts'
import type { HoconExpression, HoconMember } from '../../syntax/hocon/hocon-tree.ts'
import { parseHocon } from '../../syntax/hocon/parse-hocon.ts'
import { parseSpringFile, toUniformName } from '../../syntax/spring/spring-documents.ts'

export interface ClientCursorContext {
  /** The last element of the key, in lower case and without separators: `localdatacenter`. */
  readonly key: string
  /** The word that is being typed. */
  readonly word: Span
  /** The file with a value at the cursor, so that it has no syntax error. */
  readonly finished: SourceFile
}

/** An empty value or an open quote is a syntax error, so the key is looked up after finishing the value. */
export function findClientCursorContext(file: SourceFile, offset: number): ClientCursorContext | undefined {
  const isWordCharacter = (index: number) => /[\w.-]/.test(file.text.charAt(index))
  let [start, end] = [offset, offset]
  while (isWordCharacter(start - 1)) start--
  while (isWordCharacter(end)) end++
  // This is the name of a variable.
  if (/\$\{\??$/.test(file.text.slice(Math.max(0, start - 3), start))) return undefined
  const value = start === end ? 'x' : ''
  for (const closer of ['', '"', "'", ']', '"]']) {
    const finished = withText(file, file.text.slice(0, end) + value + closer + file.text.slice(end))
    const parsed = parseClientConfig(finished)
    if (parsed?.problems.length !== 0) continue
    const key = parsed.format === 'hocon' ? findHoconKey(finished, start) : findSpringKey(finished, start)
    return key === undefined ? undefined : { key, word: createSpan(file, start, end), finished }
  }
  return undefined
}

const contains = ({ start, end }: Span, offset: number) => start <= offset && offset < end

function findSpringKey(file: SourceFile, offset: number): string | undefined {
  const property = parseSpringFile(file)
    .documents.flat()
    .find(({ text, span }) => text !== '' && contains(span, offset))
  const name = toUniformName(property?.name ?? '')
  return isSpringCassandraName(name) ? name.split('.').at(-1) : undefined
}

function findHoconKey(file: SourceFile, offset: number): string | undefined {
  const path = findPathInMembers(parseHocon(file).members, offset)
  return path?.[0] === driverConfigRoot ? toUniformName(path.at(-1)!) : undefined
}

function findPathInMembers(members: readonly HoconMember[], offset: number): readonly string[] | undefined {
  const field = members.find(member => member.kind === 'field' && contains(member.value.span, offset))
  if (field?.kind !== 'field') return undefined
  const rest = findPathInValue(field.value, offset)
  return rest && [...field.path, ...rest]
}

function findPathInValue({ parts }: HoconExpression, offset: number): readonly string[] | undefined {
  const part = parts.find(({ span }) => contains(span, offset))
  if (part?.kind === 'object') return findPathInMembers(part.members, offset)
  if (part?.kind !== 'array') return part?.kind === 'text' ? [] : undefined
  const item = part.items.find(({ span }) => contains(span, offset))
  return item && findPathInValue(item, offset)
}
