/** What a plain scalar of YAML is to PyYAML, which reads and writes Ansible's files. */
import { resolveImplicitType } from '../../../syntax/yaml/snake-yaml.ts'

export type PyYamlType = 'bool' | 'int' | 'float' | 'null' | 'timestamp' | 'str' | 'special'

const floatPattern = /^(?:[-+]?[0-9][0-9_]*\.[0-9_]*(?:[eE][-+][0-9]+)?|\.[0-9][0-9_]*(?:[eE][-+][0-9]+)?)$/
/** Infinite, no number, or to the base of 60. */
const specialPattern = /^(?:[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN)|[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+\.[0-9_]*|<<|=)$/

/** As SnakeYAML but for fractions, which need a point. */
export function resolvePyYamlType(text: string): PyYamlType {
  if (floatPattern.test(text)) return 'float'
  if (specialPattern.test(text)) return 'special'
  const type = resolveImplicitType(text, 'snake-1')
  return type === 'float' || type === 'merge' ? 'str' : type
}
