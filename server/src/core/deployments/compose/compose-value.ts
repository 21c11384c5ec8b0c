/**
 * Scalars of compose files as text: Compose reads YAML 1.2's numbers and booleans, and writes them back its own way.
 */

import { made, type PlacedText } from '../../source/placed-text.ts'
import { placedScalar } from '../../syntax/yaml/placed-scalar.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { type Environment, interpolated } from './interpolation.ts'

/** Undefined where nothing is written, or no scalar. */
export function textOf(node: YamlNode | undefined, environment: Environment): PlacedText | undefined {
  if (node?.kind !== 'scalar') return undefined
  if (node.style !== 'plain' || node.tag === '!!str') return interpolated(placedScalar(node), environment)
  if (/^(?:~|null|Null|NULL)?$/.test(node.text)) return undefined
  const number = writtenBack(node.text)
  return number === node.text ? interpolated(placedScalar(node), environment) : made(number, node.span)
}

/** `1.10` → `1.1`, `0x10` → `16`, `True` → `true`. */
function writtenBack(text: string): string {
  if (/^(?:true|True|TRUE|false|False|FALSE)$/.test(text)) return text.toLowerCase()
  if (!/^[-+]?\.?\d/.test(text)) return text
  const plain = text.replaceAll('_', '')
  if (/^[-+]?(?:0|[1-9]\d*)$/.test(plain)) return String(BigInt(plain.replace('+', '')))
  const whole = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+)$/i.exec(plain)
  if (whole) return `${whole[1] === '-' ? '-' : ''}${BigInt(whole[2]!.replace(/^0o?(?=[0-7])/i, '0o'))}`
  if (/^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?$/i.test(text)) return asGoWrites(Number(text))
  return text
}

function asGoWrites(value: number): string {
  const written = Math.abs(value) < 1e-4 && value !== 0 ? value.toExponential() : String(value)
  return written.replace(/e([-+])(\d)$/, 'e$10$2')
}
