/**
 * Reads the scalars of a Compose file as text. Compose parses YAML 1.2 numbers and booleans, and converts them back to
 * strings in its own format.
 */

import { createComputedMappedText, type MappedText } from '../../source/mapped-text.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type ComposeInterpolationVariables, interpolateCompose } from './interpolation.ts'

/** Returns the interpolated text of a scalar. Returns undefined for a missing, null or non-scalar node. */
export function readComposeScalar(
  node: YamlNode | undefined,
  environment: ComposeInterpolationVariables,
): MappedText | undefined {
  if (node?.kind !== 'scalar') return undefined
  if (node.style !== 'plain' || node.tag === '!!str') return interpolateCompose(toMappedScalar(node), environment)
  if (/^(?:~|null|Null|NULL)?$/.test(node.text)) return undefined
  const normalized = normalizeScalar(node.text)
  return normalized === node.text
    ? interpolateCompose(toMappedScalar(node), environment)
    : createComputedMappedText(normalized, node.span)
}

/** `1.10` → `1.1`, `0x10` → `16`, `True` → `true`. */
function normalizeScalar(text: string): string {
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return text.toLowerCase()
  if (!/^[-+]?\.?\d/.test(text)) return text
  const plain = text.replaceAll('_', '')
  if (/^[-+]?(?:0|[1-9]\d*)$/.test(plain)) return String(BigInt(plain.replace('+', '')))
  const radixMatch = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+)$/i.exec(plain)
  if (radixMatch) return `${radixMatch[1] === '-' ? '-' : ''}${BigInt(radixMatch[2]!.replace(/^0o?(?=[0-7])/i, '0o'))}`
  if (/^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i.test(text)) return formatGoFloat(Number(text))
  return text
}

function formatGoFloat(value: number): string {
  const text = Math.abs(value) < 1e-4 && value !== 0 ? value.toExponential() : String(value)
  return text.replace(/e([-+])(\d)$/, 'e$10$2')
}
