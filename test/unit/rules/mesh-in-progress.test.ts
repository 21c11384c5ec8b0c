/** In a full mesh, a node whose WireGuard file is still missing is not behind a gateway. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { writeHost, writeTunnel } from '../../support/plain-hosts.ts'

const places = ['porto r1', 'porto r2', 'faro r1', 'faro r2']
const hosts = [1, 2, 3, 4]

/** Host 3 has no WireGuard file. Each address is a /32, so no tunnel network shows that it is a member. */
function writeDraft(isListedByHost4: boolean): string {
  const parts = hosts.map(host => {
    const peers = hosts.filter(peer => peer !== host && (isListedByHost4 || host !== 4 || peer !== 3))
    const tunnel = writeTunnel(host, peers).replace('/24', '/32')
    return writeHost(`db${host}`, host, { place: places[host - 1]!, ...(host !== 3 && { tunnel }) })
  })
  return parts.join('')
}

test.each([true, false])('its route is not moved to its neighbor (listed there: %s)', isListed => {
  expect(getFindings('reach/broken-route', writeDraft(isListed))).toEqual([])
  expect(getFindings('drift/file-missing', writeDraft(isListed))).toHaveLength(1)
})
