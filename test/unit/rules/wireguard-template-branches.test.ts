/** A WireGuard template with a branch for each host describes no host that has all its lines. */
import { expect, test } from 'vitest'
import { open } from '../../support/cluster-layouts.ts'

const peer = `[Peer]\nPublicKey = ${Buffer.alloc(32, 7).toString('base64')}\nAllowedIPs = 10.4.0.2/32\n`
const isReported = (own: string) =>
  open({ 'wg0.conf.j2': `[Interface]\n${own}${peer}` }).check.findings.some(
    ({ rule }) => rule === 'wireguard/peer-is-self',
  )

test('an address in a branch may be that of the peer', () => {
  const inBranch = (host: number) => `{% if number == ${host} %}\nAddress = 10.4.0.${host}/24\n{% endif %}\n`
  expect(isReported(inBranch(1) + inBranch(2))).toBe(false)
  expect(isReported('Address = 10.4.0.2/24\n')).toBe(true)
})
