/** Resolves the type of a plain YAML scalar like PyYAML, which reads and writes Ansible's files. */
import { resolveImplicitType } from '../../../syntax/yaml/snake-yaml.ts'

export type PyYamlType = 'bool' | 'int' | 'float' | 'null' | 'timestamp' | 'str' | 'special'

const floatPattern = /^(?:[-+]?[0-9][0-9_]*\.[0-9_]*(?:[eE][-+][0-9]+)?|\.[0-9][0-9_]*(?:[eE][-+][0-9]+)?)$/
/** Infinity, NaN, base-60 floats, `<<` and `=`. */
const specialPattern = /^(?:[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN)|[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+\.[0-9_]*|<<|=)$/

/** Resolves the type like SnakeYAML, except that a float needs a decimal point. */
export function resolvePyYamlType(text: string): PyYamlType {
  if (floatPattern.test(text)) return 'float'
  if (specialPattern.test(text)) return 'special'
  const type = resolveImplicitType(text, 'snake-1')
  return type === 'float' || type === 'merge' ? 'str' : type
}
