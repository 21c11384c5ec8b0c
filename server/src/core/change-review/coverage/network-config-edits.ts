/** Finds the edits of systemd-networkd and netplan files that `core/changes` compares by value. */
import { type BeforeAfter, matchByKeys } from '../../changes/match-by-keys.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import { baseName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { parseNetworkConfig } from '../../syntax/network-config/network-config.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { type FileEdit, listFileEdits } from './file-edits.ts'

/** The keys whose whole value is compared, and the sections and list items that are compared as a whole. */
const comparedKeyPattern =
  /^(?:WireGuardPeer|PublicKey|AllowedIPs|Endpoint|PersistentKeepalive|ListenPort|MTUBytes|Address|FirewallMark|peers|public|allowed-ips|endpoint|keepalive|port|mtu|addresses|mark)$/
const routeKeyPattern = /^(?:Route|RouteTable|Destination|routes|to)$/

export function listComparedNetworkEdits(interfaces: BeforeAfter<MeshInterface>): readonly FileEdit[] {
  const [before, after] = [interfaces.before.file, interfaces.after.file]
  if (!before.managed || !after.managed) return []
  const comparesRoutes = !before.managed.hasUnknownRoutes && !after.managed.hasUnknownRoutes
  const isCompared = ({ path, before: oldPart, after: newPart }: FileEdit) => {
    const keys = path.map(({ key }) => key)
    const key = keys.findLast(name => /^[A-Za-z-]+$/.test(name)) ?? ''
    if (key === 'RouteTable') return comparesRoutes && hasOtherRoutes(before, after)
    const isKnownKey = comparedKeyPattern.test(key) || (comparesRoutes && routeKeyPattern.test(key))
    // The same keys also occur in other devices of a netplan file, and in lines that the tool ignores.
    return (
      isKnownKey && (!oldPart || hasReadValue(before, oldPart.span)) && (!newPart || hasReadValue(after, newPart.span))
    )
  }
  return matchByKeys(before.managed.files, after.managed.files, [({ path }) => baseName(path)])
    .pairs.flatMap(pair => listFileEdits(parseNetworkConfig(pair.before), parseNetworkConfig(pair.after)))
    .filter(isCompared)
}

const hasOtherRoutes = (a: ParsedWireGuard, b: ParsedWireGuard): boolean =>
  a.managed!.routes.length !== b.managed!.routes.length

function hasReadValue({ settings, managed }: ParsedWireGuard, { file, start, end }: Span): boolean {
  const isInside = (span: Span) => span.file.path === file.path && start <= span.start && span.start < end
  return (
    settings.some(({ valueSpan, placeholder }) => !placeholder && isInside(valueSpan)) ||
    managed!.routes.some(({ span }) => isInside(span))
  )
}
