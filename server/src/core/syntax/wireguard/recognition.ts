/** Whether a .conf file is WireGuard's: by name `wg` + digits + `.conf`, else by content. */
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName } from '../../source/source-file.ts'

const wireGuardNamePattern = /^wg\d+\.conf$/i
const interfaceKeyPattern =
  /^\s*(?:PrivateKey|ListenPort|FwMark|Address|MTU|Table|PreUp|PostUp|PreDown|PostDown|SaveConfig)\s*=/i
const peerKeyPattern = /^\s*(?:PublicKey|PresharedKey|AllowedIPs|PersistentKeepalive)\s*=/i
/** By header, the keys that its section has. */
const keyPatternsByHeader: ReadonlyMap<string, RegExp> = new Map([
  ['[interface]', interfaceKeyPattern],
  ['[peer]', peerKeyPattern],
])

/** How much of a file is looked at. */
const maxScanLength = 200_000

/** `path` may end in a template's suffix. Total; looks at the beginning of the text only. */
export function looksLikeWireGuard(path: string, text: string): boolean {
  const name = baseName(stripTemplateSuffix(path))
  if (wireGuardNamePattern.test(name)) return true
  if (!/\.conf$/i.test(name) && !/\.conf[.-](?:example|sample|dist|template)$/i.test(name)) return false
  let keyPattern: RegExp | undefined
  for (const line of text.slice(0, maxScanLength).split('\n')) {
    if (/^\s*\[/.test(line)) {
      const header = line.split('#', 1)[0]!.replace(/\s/g, '').toLowerCase()
      keyPattern = keyPatternsByHeader.get(header)
    } else if (keyPattern?.test(line)) return true
  }
  return false
}
