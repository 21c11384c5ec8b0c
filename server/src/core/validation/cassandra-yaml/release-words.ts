/** How a message says that its release was inferred, and from what. */
import { isReleaseLine, type Release } from '../../catalog/release.ts'

/** Said at the end of a message whose release was inferred; empty when it is stated. */
export function takenFor(release: Release): string {
  if (release.stated || !isReleaseLine(release.line)) return ''
  const evidence = release.namedBy === undefined ? 'the keys present' : `the name ${release.namedBy}`
  return ` (taken for ${release.line} from ${evidence}; say so in foretell.yaml)`
}
