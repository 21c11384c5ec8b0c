/**
 * Images that take the official one's variables and make something else of them: told as the variables that the
 * official entry point would need for the same.
 */
import { cut, joined, made, noText, type PlacedText, placeOf, shipped } from '../../source/placed-text.ts'
import type { Container, ContainerVariable } from './container.ts'

type Variables = Map<string, ContainerVariable>

const snitch = 'CASSANDRA_ENDPOINT_SNITCH'

/** Google's sample: addresses are the pod's, and datacenter and rack together bring their snitch with them. */
export function asGoogleSample(container: Container): Container {
  const variables: Variables = new Map(container.variables)
  for (const name of ['LISTEN_ADDRESS', 'BROADCAST_ADDRESS', 'BROADCAST_RPC_ADDRESS'])
    variables.delete(`CASSANDRA_${name}`)
  if (isSet(variables, 'CASSANDRA_DC') && isSet(variables, 'CASSANDRA_RACK')) setGossiping(container, variables)
  return { ...container, variables }
}

/** Where datacenter or rack are said, the image is taken to mean them. */
export function asMeant(container: Container): Container {
  const variables: Variables = new Map(container.variables)
  const datacenter = variables.get('CASSANDRA_DC') ?? variables.get('CASSANDRA_DATACENTER')
  if (datacenter) variables.set('CASSANDRA_DC', datacenter)
  if (isSet(variables, 'CASSANDRA_DC') && !isSet(variables, snitch)) setGossiping(container, variables)
  return { ...container, variables }
}

/** Lines of a stock file, which every entry point has to change before nodes find each other. */
const localLine =
  /(?<![^\n])(?<key>(?:listen|rpc)_address:|[ \t]*- seeds:)[ \t]*["']?(?:localhost|127\.[\d.]+)(?::\d+)?["']?[ \t]*(?=\r?\n|$)/g

export function withoutLocalAddresses(yaml: PlacedText, { declaration }: Container): PlacedText {
  const parts: PlacedText[] = []
  let from = 0
  for (const { 0: whole, index, groups } of yaml.text.matchAll(localLine)) {
    const end = index + groups!.key!.length
    parts.push(cut(yaml, from, end), made(' "${as the image writes it}"', declaration))
    from = index + whole.length
  }
  return joined([...parts, cut(yaml, from)])
}

function isSet(variables: Variables, name: string): boolean {
  return (variables.get(name)?.value.text ?? '') !== ''
}

function setGossiping({ image }: Container, variables: Variables): void {
  variables.set(snitch, { value: shipped('GossipingPropertyFileSnitch', image.span), name: image.span })
}

/** Variables that size the heap and add flags, as the start script finds them: before all of its own lines. */
export function jvmVariables({ variables }: Container): readonly PlacedText[] {
  return ['MAX_HEAP_SIZE', 'HEAP_NEWSIZE', 'JVM_OPTS', 'JVM_EXTRA_OPTS', 'LOCAL_JMX'].flatMap(name => {
    const value = variables.get(name)?.value ?? noText
    const at = placeOf(value)
    if (!at || /["\\`\n]/.test(value.text)) return []
    return [shipped(`${name}="`, at), value, shipped('"\n', at)]
  })
}
