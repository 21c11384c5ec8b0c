/**
 * Finds the values that are secret by where they come from, whatever they look like: a vault, a Kubernetes Secret, or a
 * variable that also feeds a secret.
 */

import { memoize } from '../../cache/memoize.ts'
import { getLineStarts, getLineText } from '../../source/line-index.ts'
import { isSecretName, redactLine } from '../../source/redact-secrets.ts'
import { findSegmentIndex, getOriginChain, isRendered } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanKey, getSpanText, type Span } from '../../source/span.ts'
import type { Node } from './node.ts'

/** Lists everything that a part of a rendered file is made of. */
function listOrigins({ file, start, end }: Span): readonly Span[] {
  if (!isRendered(file)) return []
  const segments = file.segments.slice(
    findSegmentIndex(file.segments, start),
    findSegmentIndex(file.segments, end - 1) + 1,
  )
  return segments.flatMap(({ origins, kind }) => (kind === 'shipped' ? [] : origins.flatMap(getOriginChain)))
}

/** Lists the variables that fill the secrets of a rendered file. */
const listSecretSources = memoize((file: SourceFile): ReadonlySet<string> => {
  if (!isRendered(file)) return new Set()
  const sources = getLineStarts(file).flatMap((lineStart, line) => {
    const text = getLineText(file, line)
    const start = isSecretName(text) ? redactLine(text).indexOf('•') : -1
    return start < 0 ? [] : listOrigins(createSpan(file, lineStart + start, lineStart + text.length))
  })
  if (sources.length === 0) return new Set()

  // These fill the other settings too: the text of a template, the declaration, from which a plan's values come, and
  // the image, which quotes each of its defaults.
  const providers = file.segments.flatMap(({ origins, kind }) => (kind === 'shipped' ? origins : []))
  const shared = new Set([file.declaration, ...new Set(providers)].flatMap(getOriginChain).map(getSpanKey))
  const keys = sources.filter(span => !getSpanText(span).includes('\n')).map(getSpanKey)
  return new Set(keys.filter(key => !shared.has(key)))
})

const isVaultFile = memoize(({ path }: SourceFile) => /(?:^|[._-])(?:vault|secrets?)(?:[._-]|$)/i.test(baseName(path)))
const secretKindPattern = /^kind: {1,9}Secret\b/m

/** A quick precheck for the files that another is rendered from. */
export const mayHoldVaultValue = memoize(
  (file: SourceFile): boolean => isVaultFile(file) || file.text.includes('vault_') || hasSecretObject(file),
)

const hasSecretObject = memoize(({ text }: SourceFile): boolean => secretKindPattern.test(text))

export function isInSecretStore({ file, start }: Span): boolean {
  if (isVaultFile(file)) return true
  if (!hasSecretObject(file)) return false

  const { text } = file
  const end = text.indexOf('\n---', start)
  return secretKindPattern.test(text.slice(text.lastIndexOf('\n---', start) + 1, end < 0 ? undefined : end))
}

const isVaultOrigin = (origin: Span): boolean =>
  isInSecretStore(origin) || (getSpanText(origin).includes('vault_') && !getSpanText(origin).includes('\n'))

export const comesFromVault = (span: Span): boolean => listOrigins(span).some(isVaultOrigin)

export function hasSecretOrigin(span: Span, node: Node | undefined): boolean {
  const parsed = node ? [node.yaml, node.environmentScript, ...node.jvmOptions] : []
  const files = [span.file, ...parsed.flatMap(each => each?.file ?? [])]
  return listOrigins(span).some(
    origin => isVaultOrigin(origin) || files.some(file => listSecretSources(file).has(getSpanKey(origin))),
  )
}
