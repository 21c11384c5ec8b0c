/** Reads the variables of a container as its entrypoint sees them. */
import { createComputedMappedText, type MappedText } from '../../source/mapped-text.ts'
import { type Container, containerAddressPlaceholder } from './container.ts'

/** Returns the value of a variable, a placeholder if an unreadable source may set it, or undefined if it is not set. */
export function findContainerVariable(container: Container, name: string): MappedText | undefined {
  const variable = container.variables.get(name)
  if (variable) return variable.value
  return container.mayHaveMoreVariables ? createComputedMappedText(`\${${name}}`, container.declaration) : undefined
}

/** Reads a variable like `${NAME:-…}`, where an empty value counts as unset. */
export function findNonEmptyVariable(container: Container, name: string): MappedText | undefined {
  const value = findContainerVariable(container, name)
  return value?.text === '' ? undefined : value
}

export function getContainerAddress({ address, declaration }: Container): MappedText {
  return address ?? createComputedMappedText(containerAddressPlaceholder, declaration)
}

/** Returns the seed entry for a node that is its own seed. */
export function getSelfSeed({ address, uniqueName, declaration }: Container): MappedText {
  return address ?? createComputedMappedText(uniqueName, declaration)
}
