/** Detects whether a .conf file is a WireGuard configuration, by a name such as `wg0.conf` or else by its content. */
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName } from '../../source/source-file.ts'

const wireGuardNamePattern = /^wg\d+\.conf$/i
const interfaceKeyPattern =
  /^\s*(?:PrivateKey|ListenPort|FwMark|Address|MTU|Table|PreUp|PostUp|PreDown|PostDown|SaveConfig)\s*=/i
const peerKeyPattern = /^\s*(?:PublicKey|PresharedKey|AllowedIPs|PersistentKeepalive)\s*=/i
/** The keys of each section, by section header. */
const keyPatternsByHeader: ReadonlyMap<string, RegExp> = new Map([
  ['[interface]', interfaceKeyPattern],
  ['[peer]', peerKeyPattern],
])

/**
 * Returns whether a file is a WireGuard configuration. `path` may have a template suffix. Accepts any text.
 */
export function looksLikeWireGuard(path: string, text: string): boolean {
  const name = baseName(stripTemplateSuffix(path))
  if (wireGuardNamePattern.test(name)) return true
  if (!/\.conf$/i.test(name) && !/\.conf[.-](?:example|sample|dist|template)$/i.test(name)) return false
  let keyPattern: RegExp | undefined
  for (const line of text.split('\n')) {
    if (/^\s*\[/.test(line)) {
      const header = line.split('#', 1)[0]!.replace(/\s/g, '').toLowerCase()
      keyPattern = keyPatternsByHeader.get(header)
    } else if (keyPattern?.test(line)) return true
  }
  return false
}
