/** Keeps the hidden values on a violation's own lines out of its texts, so that no rule has to remember them. */

import { unique } from '../collections/lists.ts'
import type { Entity } from '../model/entity.ts'
import { listMaskedRanges, maskHiddenValues } from '../model/node/hidden-values.ts'
import { hideVaultValues, maskVaultValues, readsVault, type VaultReader } from '../model/node/vault-values.ts'
import type { Violation } from '../rules/rule.ts'
import { findLineAt } from '../source/line-index.ts'
import { isHarmlessValue } from '../source/redact-secrets.ts'
import { createSpan, getSpanText, type Span } from '../source/span.ts'
import { findEntityCluster } from './entity-names.ts'

/** A message quotes one or two of the other places, and only the start of a block. */
const [maxRelated, maxLength] = [4, 4000]

export interface HiddenValues {
  /** The longest first. */
  readonly onLines: readonly string[]
  /** The finding may name an address or a number from any line of these. */
  readonly readers: readonly VaultReader[]
}

export function findHiddenValues(violation: Violation, subject: readonly Entity[]): HiddenValues {
  const { span, related = [], entities = [], relatedEntities = [] } = violation
  const spans = [span, ...related.slice(0, maxRelated).map(other => other.span)]
  const owners = [subject, entities, relatedEntities].flatMap(some => some.slice(0, maxRelated).flatMap(listReaders))
  return {
    onLines: unique(spans.flatMap(listOnLines)).sort((a, b) => b.length - a.length),
    readers: [...spans.map(({ file }) => file), ...owners].filter(readsVault),
  }
}

function listReaders(entity: Entity): readonly VaultReader[] {
  if (entity.kind === 'node' || entity.kind === 'host') return [entity]
  if (entity.kind === 'tunnel') return entity.hosts
  return [findEntityCluster(entity, () => undefined) ?? []].flat()
}

function listOnLines({ file, start, end, isAnchor }: Span): readonly string[] {
  if (isAnchor) return []
  const first = findLineAt(file, start).start
  const lines = createSpan(file, first, Math.min(findLineAt(file, end).end, first + maxLength))
  const [text, masked] = [getSpanText(lines), maskHiddenValues(lines)]
  if (text === masked) return []

  // The finding may be about one word of a value.
  const [from, to] = [start - first, end - first]
  return [...listMaskedParts(text, masked), ...listMaskedParts(text.slice(from, to), masked.slice(from, to))]
}

/** Each item of a list is a part. A short word or a number may be the rule's own, unless it is in quotes. */
function listMaskedParts(text: string, masked: string): readonly string[] {
  return listMaskedRanges(masked).map(({ start, end }) => {
    const value = text.slice(start, end)
    return value.length < 6 || /^[a-z]{1,11}$/i.test(value) || isHarmlessValue(value) ? `"${value}"` : value
  })
}

/** Replaces each value with dots. */
export const hideValues = (text: string, { onLines, readers }: HiddenValues): string =>
  maskVaultValues(replaceValues(text, onLines, '•••'), readers)

/** For a help or a detail. It may have a command, in which dots would look like something to run. */
export const pointToValues = (text: string, { onLines, readers }: HiddenValues): string =>
  replaceValues(hideVaultValues(text, readers), onLines, '<value in your file>')

/** Also replaces a value that the text has cut short. */
function replaceValues(text: string, values: readonly string[], replacement: string): string {
  return values.reduce((rest, value) => {
    const start = rest.indexOf(value.slice(0, 12))
    const cut = start < 0 ? '' : rest.slice(start, Math.max(start, rest.indexOf('…', start)))
    const isCut = cut.length >= 12 && value.startsWith(cut)
    const whole = rest.replaceAll(value, value.startsWith('"') ? `"${replacement}"` : replacement)
    return isCut ? whole.replace(`${cut}…`, replacement) : whole
  }, text)
}
