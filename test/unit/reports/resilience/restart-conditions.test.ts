/** The conditions of a restart in `resilience` are those that the gate has for the offered nodes. */

import { expect, test } from 'vitest'
import { runCommand } from '../../cli/run-command.ts'

const racks = ['a', 'b', 'c', 'a', 'b', 'c']
const toAddress = (index: number) => `10.0.0.${index + 1}`

function createOutput(down: number | undefined, authRf: number): string {
  const rows = racks.map(
    (rack, index) =>
      `${index === down ? 'DN' : 'UN'}  ${toAddress(index)}  1.00 GiB  16  50.0%  00000000-0000-4000-8000-00000000000${index}  ${rack}`,
  )
  const live = racks.flatMap((_, index) => (index === down ? [] : toAddress(index)))
  return `Datacenter: east
================
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address  Load  Tokens  Owns (effective)  Host ID  Rack
${rows.join('\n')}

Cluster Information:
\tName: prod
\tSnitch: org.apache.cassandra.locator.GossipingPropertyFileSnitch
\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner
\tSchema versions:
\t\t00000000-0000-3000-8000-000000000001: [${live.join(', ')}]

Keyspaces:
\tshop -> Replication class: NetworkTopologyStrategy {east=3}
\tsystem_auth -> Replication class: NetworkTopologyStrategy {east=${authRf}}
\tsystem_traces -> Replication class: NetworkTopologyStrategy {east=3}
\tsystem_schema -> Replication class: LocalStrategy {}
\tsystem -> Replication class: LocalStrategy {}
`
}

test.each([
  { down: 0, offered: 3, authRf: 3, mayFail: false },
  { down: 4, offered: 1, authRf: 3, mayFail: false },
  { down: 4, offered: 1, authRf: 1, mayFail: true },
  { down: undefined, offered: 1, authRf: 3, mayFail: false },
  { down: undefined, offered: 1, authRf: 1, mayFail: true },
])('with node $down down and RF $authRf for roles', async ({ down, offered, authRf, mayFail }) => {
  const run = (command: string) => runCommand(command.split(' '), [['status.txt', createOutput(down, authRf)]])
  const { output } = await run('resilience')
  const gate = await run(`simulate status.txt --lose ${toAddress(offered)} --fail-on-outage`)

  const restarts = output.slice(output.indexOf('Rolling restart')).replace(/\s+/g, ' ')
  expect(restarts).toContain(down === undefined ? toAddress(offered) : `can restart ${toAddress(offered)}`)
  expect(restarts.includes('Logins may fail')).toBe(mayFail)
  expect(gate.status !== 0).toBe(mayFail)
})
