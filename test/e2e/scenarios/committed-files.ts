/** An excerpt of cassandra.yaml, and two WireGuard files without private keys. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Stage } from './stage-types.ts'

const tunnel = (host: number, peer: string): string => `[Interface]
Address = 10.8.0.${host}/24
ListenPort = 51820
PrivateKey = REDACTED
[Peer]
PublicKey = ${Buffer.alloc(32, 70 + host).toString('base64')}
${peer}
`

const files = {
  'db/cassandra.yaml': 'cluster_name: shop\nnum_tokens: 16\n',
  'vpn/office/wg0.conf': tunnel(1, 'AllowedIPs = 10.8.0.3/32'),
  'vpn/laptop/wg0.conf': tunnel(2, 'AllowedIPs = 10.8.0.0/24\nEndpoint = office.internal:51820'),
}

export const settings = { 'git.enabled': true }

export function write(folder: string): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

export async function run({ editor, step, picture }: Stage): Promise<void> {
  await step('the excerpt and the wrong address are problems', async () => {
    await editor.openFile('vpn/office/wg0.conf')
    await editor.page.locator('.squiggly-warning').first().waitFor()
    await editor.runCommand('Problems: Focus on Problems View')
    for (const hasText of ['looks like an excerpt', 'does not list 10.8.0.2'])
      await editor.page.locator('.monaco-list-row', { hasText }).first().waitFor()
    await picture('problems')
  })
}
