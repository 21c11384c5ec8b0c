/** Tests default routes on gateways, and the findings about WireGuard files that are only worth knowing. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'

const createGateway = (site: number, allowed: string, extra = '') => `#- gateways/gw-dc${site}/wg0.conf
[Interface]
PrivateKey = <secret>
Address = 192.168.250.${site}/30
ListenPort = 51820
PostUp = sysctl -w net.ipv4.ip_forward=1
${extra}
[Peer]
PublicKey = <key of the other gateway>
Endpoint = 198.51.100.${3 - site}:51820
AllowedIPs = 192.168.250.${3 - site}/32, ${allowed}
`

const listDefaultRoutes = (second: string) =>
  getFindings('wireguard/default-route', `#- cluster: 2x3\n${createGateway(1, '10.20.2.0/24')}${second}`).map(
    ({ span, severity }) => `${severity} ${span.file.path}`,
  )

test.each(['10.20.1.0/24, ::/0', '0.0.0.0/1, 128.0.0.0/1'])('a default route on a gateway is reported: %s', allowed => {
  expect(listDefaultRoutes(createGateway(2, allowed))).toEqual(['warning gateways/gw-dc2/wg0.conf'])
})

test('a gateway with `Table = off` has no default route', () => {
  expect(listDefaultRoutes(createGateway(2, '0.0.0.0/0', 'Table = off'))).toEqual([])
})

test.each([
  [30, 'info', false],
  [31, 'warning', true],
])('a keepalive of %d s behind NAT is of severity %s', (seconds, severity, safe) => {
  const hub = createGateway(1, '10.20.2.0/24').replace(/Endpoint.*\n/, '')
  const spoke = `${createGateway(2, '10.20.1.0/24')}PersistentKeepalive = ${seconds}\n`
  const findings = getFindings('mesh/slow-keepalive', hub + spoke)
  expect(findings.map(finding => [finding.severity, finding.fixes()[0]!.safe])).toEqual([[severity, safe]])
})
