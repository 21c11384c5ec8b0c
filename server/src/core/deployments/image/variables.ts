/** Variables of a container as its entry point reads them. */
import { made, type PlacedText } from '../../source/placed-text.ts'
import type { Container } from './container.ts'

/** As it is set; a placeholder where that may happen outside of what can be read; undefined where it is not set. */
export function variableOf(container: Container, name: string): PlacedText | undefined {
  const variable = container.variables.get(name)
  if (variable) return variable.value
  return container.variablesMayBeElsewhere ? made(`\${${name}}`, container.declaration) : undefined
}

/** As `${NAME:-…}` reads it: an empty variable counts as none. */
export function filledVariable(container: Container, name: string): PlacedText | undefined {
  const value = variableOf(container, name)
  return value?.text === '' ? undefined : value
}

export function addressOf({ address, declaration }: Container): PlacedText {
  return address ?? made('${address of the container}', declaration)
}

/** What a node that is its own seed has for a seed. */
export function itselfAsSeed({ address, ownName, declaration }: Container): PlacedText {
  return address ?? made(ownName, declaration)
}
