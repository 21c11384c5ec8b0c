/**
 * Models images that accept the official image's variables but interpret them differently. Each is translated to the
 * variables that the official entrypoint would need for the same result.
 */
import {
  concatMappedText,
  createBuiltInDefaultText,
  createComputedMappedText,
  emptyMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import type { Container, ContainerVariable } from './container.ts'

type Variables = Map<string, ContainerVariable>

const snitchVariable = 'CASSANDRA_ENDPOINT_SNITCH'

/**
 * Translates Google's sample image: it uses the pod's address, and setting both datacenter and rack also selects the
 * snitch.
 */
export function translateGoogleSampleImage(container: Container): Container {
  const variables: Variables = new Map(container.variables)
  for (const name of ['LISTEN_ADDRESS', 'BROADCAST_ADDRESS', 'BROADCAST_RPC_ADDRESS'])
    variables.delete(`CASSANDRA_${name}`)
  if (isSet(variables, 'CASSANDRA_DC') && isSet(variables, 'CASSANDRA_RACK')) setGossipingSnitch(container, variables)
  return { ...container, variables }
}

/** Translates an unknown image. If a datacenter or rack is set, the image is assumed to apply it. */
export function translateUnknownImageVariables(container: Container): Container {
  const variables: Variables = new Map(container.variables)
  const datacenter = variables.get('CASSANDRA_DC') ?? variables.get('CASSANDRA_DATACENTER')
  if (datacenter) variables.set('CASSANDRA_DC', datacenter)
  if (isSet(variables, 'CASSANDRA_DC') && !isSet(variables, snitchVariable)) setGossipingSnitch(container, variables)
  return { ...container, variables }
}

/**
 * Matches the loopback addresses in a default file, which every entrypoint must change before nodes can reach each
 * other.
 */
const loopbackLinePattern =
  /(?<![^\n])(?<key>(?:listen|rpc)_address:|[ \t]*- seeds:)[ \t]*["']?(?:localhost|127\.[\d.]+)(?::\d+)?["']?[ \t]*(?=\r?\n|$|[ \t]#)/g

export function maskLoopbackAddresses(yaml: MappedText, { declaration }: Container): MappedText {
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: match, index, groups } of yaml.text.matchAll(loopbackLinePattern)) {
    const end = index + groups!.key!.length
    parts.push(
      sliceMappedText(yaml, offset, end),
      createComputedMappedText(' "${as the image writes it}"', declaration),
    )
    offset = index + match.length
  }
  return concatMappedText([...parts, sliceMappedText(yaml, offset)])
}

function isSet(variables: Variables, name: string): boolean {
  return (variables.get(name)?.value.text ?? '') !== ''
}

function setGossipingSnitch({ image }: Container, variables: Variables): void {
  variables.set(snitchVariable, {
    value: createBuiltInDefaultText('GossipingPropertyFileSnitch', image.span),
    name: image.span,
  })
}

const jvmVariables = ['MAX_HEAP_SIZE', 'HEAP_NEWSIZE', 'JVM_OPTS', 'JVM_EXTRA_OPTS', 'LOCAL_JMX']

const canBeQuoted = ({ text }: MappedText): boolean => !/["\\`]/.test(text)

export const isRenderedJvmVariable = (name: string, value: MappedText): boolean =>
  jvmVariables.includes(name) && canBeQuoted(value) && findMappedSpan(value) !== undefined

/**
 * Returns assignments for the variables that size the heap and add JVM flags, and for the system properties among the
 * arguments of `cassandra`. The start script sees them before any of its own lines.
 */
export function renderJvmEnvAssignments({ variables }: Container, args: readonly MappedText[]): readonly MappedText[] {
  const renderAssignment = (prefix: string, value: MappedText) => {
    const span = findMappedSpan(value)
    if (!span || !canBeQuoted(value)) return []
    return [createBuiltInDefaultText(prefix, span), value, createBuiltInDefaultText('"\n', span)]
  }
  return [
    ...jvmVariables.flatMap(name => renderAssignment(`${name}="`, variables.get(name)?.value ?? emptyMappedText)),
    ...args.filter(({ text }) => text.startsWith('-D')).flatMap(arg => renderAssignment('JVM_OPTS="$JVM_OPTS ', arg)),
  ]
}
