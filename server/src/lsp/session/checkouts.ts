/**
 * Keeps the checkouts of one repository apart, because they have the same hosts. Roots of different repositories stay
 * together, because the schema or the clients of a cluster often have their own.
 */
import { groupBy } from '../../core/collections/group-by.ts'
import type { Checkout, LanguageServerHost } from '../host.ts'
import type { WorkspaceRoot } from '../protocol/uri-paths.ts'

/** Returns the prefixes of the roots in each checkout whose repository an earlier root has too. */
export function groupFurtherCheckouts(
  host: LanguageServerHost,
  roots: readonly WorkspaceRoot[],
): readonly (readonly string[])[] {
  const located = roots.flatMap(({ uri, prefix }) => {
    const checkout = host.identifyCheckout?.(uri)
    return checkout ? [{ ...checkout, prefix }] : []
  })

  const groups = [...groupBy(located, ({ root }) => root).values()]
  return groups
    .filter(([own], index) => groups.slice(0, index).some(([earlier]) => isSameRepository(own!, earlier!)))
    .map(group => group.map(({ prefix }) => prefix))
}

const isSameRepository = (a: Checkout, b: Checkout): boolean => isKnownTo(a, b) || isKnownTo(b, a)

const isKnownTo = ({ names }: Checkout, other: Checkout): boolean =>
  names.some(name => other.names.includes(name) || other.remotes.includes(name))
