/** Variables of a container as its entry point reads them. */
import { computedText, type MappedText } from '../../source/placed-text.ts'
import type { Container } from './container.ts'

/** As it is set; a placeholder where that may happen outside of what can be read; undefined where it is not set. */
export function findContainerVariable(container: Container, name: string): MappedText | undefined {
  const variable = container.variables.get(name)
  if (variable) return variable.value
  return container.mayHaveMoreVariables ? computedText(`\${${name}}`, container.declaration) : undefined
}

/** As `${NAME:-…}` reads it: an empty variable counts as none. */
export function findNonEmptyVariable(container: Container, name: string): MappedText | undefined {
  const value = findContainerVariable(container, name)
  return value?.text === '' ? undefined : value
}

export function getContainerAddress({ address, declaration }: Container): MappedText {
  return address ?? computedText('${address of the container}', declaration)
}

/** What a node that is its own seed has for a seed. */
export function getSelfSeed({ address, uniqueName, declaration }: Container): MappedText {
  return address ?? computedText(uniqueName, declaration)
}
