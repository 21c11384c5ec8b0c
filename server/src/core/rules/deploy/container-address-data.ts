/** Tells the deploy/* rules whether an address is the one that the container gets when it starts. */
import { containerAddressPlaceholder } from '../../deployments/image/container.ts'
import type { Fact } from '../../source/fact.ts'
import { getSpanText } from '../../source/span.ts'

export function isContainerAddress(address: Fact<string>): boolean {
  return (
    address.kind === 'unknown' &&
    address.span !== undefined &&
    getSpanText(address.span).includes(containerAddressPlaceholder)
  )
}
