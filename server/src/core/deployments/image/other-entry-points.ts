/**
 * Images that take the official one's variables and make something else of them: told as the variables that the
 * official entry point would need for the same.
 */
import {
  computedText,
  concatMapped,
  defaultText,
  emptyMappedText,
  findMappedSpan,
  type MappedText,
  sliceMapped,
} from '../../source/placed-text.ts'
import type { Container, ContainerVariable } from './container.ts'

type Variables = Map<string, ContainerVariable>

const snitchVariable = 'CASSANDRA_ENDPOINT_SNITCH'

/** Google's sample: addresses are the pod's, and datacenter and rack together bring their snitch with them. */
export function translateGoogleSample(container: Container): Container {
  const variables: Variables = new Map(container.variables)
  for (const name of ['LISTEN_ADDRESS', 'BROADCAST_ADDRESS', 'BROADCAST_RPC_ADDRESS'])
    variables.delete(`CASSANDRA_${name}`)
  if (isSet(variables, 'CASSANDRA_DC') && isSet(variables, 'CASSANDRA_RACK')) setGossipingSnitch(container, variables)
  return { ...container, variables }
}

/** Where datacenter or rack are said, the image is taken to mean them. */
export function translateUnknownImage(container: Container): Container {
  const variables: Variables = new Map(container.variables)
  const datacenter = variables.get('CASSANDRA_DC') ?? variables.get('CASSANDRA_DATACENTER')
  if (datacenter) variables.set('CASSANDRA_DC', datacenter)
  if (isSet(variables, 'CASSANDRA_DC') && !isSet(variables, snitchVariable)) setGossipingSnitch(container, variables)
  return { ...container, variables }
}

/** Lines of a stock file, which every entry point has to change before nodes find each other. */
const loopbackLinePattern =
  /(?<![^\n])(?<key>(?:listen|rpc)_address:|[ \t]*- seeds:)[ \t]*["']?(?:localhost|127\.[\d.]+)(?::\d+)?["']?[ \t]*(?=\r?\n|$)/g

export function maskLoopbackAddresses(yaml: MappedText, { declaration }: Container): MappedText {
  const parts: MappedText[] = []
  let offset = 0
  for (const { 0: match, index, groups } of yaml.text.matchAll(loopbackLinePattern)) {
    const end = index + groups!.key!.length
    parts.push(sliceMapped(yaml, offset, end), computedText(' "${as the image writes it}"', declaration))
    offset = index + match.length
  }
  return concatMapped([...parts, sliceMapped(yaml, offset)])
}

function isSet(variables: Variables, name: string): boolean {
  return (variables.get(name)?.value.text ?? '') !== ''
}

function setGossipingSnitch({ image }: Container, variables: Variables): void {
  variables.set(snitchVariable, { value: defaultText('GossipingPropertyFileSnitch', image.span), name: image.span })
}

/** Variables that size the heap and add flags, as the start script finds them: before all of its own lines. */
export function renderJvmVariables({ variables }: Container): readonly MappedText[] {
  return ['MAX_HEAP_SIZE', 'HEAP_NEWSIZE', 'JVM_OPTS', 'JVM_EXTRA_OPTS', 'LOCAL_JMX'].flatMap(name => {
    const value = variables.get(name)?.value ?? emptyMappedText
    const span = findMappedSpan(value)
    if (!span || /["\\`\n]/.test(value.text)) return []
    return [defaultText(`${name}="`, span), value, defaultText('"\n', span)]
  })
}
