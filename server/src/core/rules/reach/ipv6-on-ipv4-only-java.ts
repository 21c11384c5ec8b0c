/** IPv6 addresses under a Java that was told to stay with IPv4. */

import { say, sentences } from '../../format/say.ts'
import { readAddress } from '../../ip/ip-network.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import { settingOf } from '../../model/thing.ts'
import { exampleCluster } from '../example-cluster.ts'
import { deleteLines } from '../line-edits.ts'
import { rule } from '../rule.ts'
import { unlessLoopback } from '../yields.ts'

const options = (line: string) => `#- dc1/db1/jvm-server.options\n${line}-XX:+UseThreadPriorities\n`
const addresses = {
  listen_address: 'fd00:20::11\n#               ^^^^^^^^^^^ 💡 warning[reach/ipv6-on-ipv4-only-java]: preferIPv4Stack',
  rpc_address: '10.20.1.11',
  seeds: '"fd00:20::11"',
}

export default rule({
  id: 'reach/ipv6-on-ipv4-only-java',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'IPv6 address under preferIPv4Stack',
  why: sentences(
    'With -Djava.net.preferIPv4Stack=true, which every shipped options file sets, Java opens IPv4 sockets only:',
    'it does not bind or dial an IPv6 address.',
  ),
  remedy: 'Take the flag out of the options, or use IPv4 addresses.',
  sources: [
    'Java: Networking Properties, java.net.preferIPv4Stack',
    'jvm-server.options of Cassandra: -Djava.net.preferIPv4Stack=true',
  ],
  yieldsTo: [unlessLoopback],
  bad: () => exampleCluster('1x1', { 'dc1/db1': addresses }, options('-Djava.net.preferIPv4Stack=true\n')),
  good: () => exampleCluster('1x1', { 'dc1/db1': { ...addresses, listen_address: 'fd00:20::11' } }, options('')),
  *check(node) {
    const flag = jvmFacts(node).properties.get('java.net.preferIPv4Stack')
    if (flag?.value !== 'true' || flag.placeholder) return
    for (const [setting, fact] of [
      ['listen_address', node.addresses.listen],
      ['broadcast_address', node.addresses.broadcast],
    ] as const) {
      if (fact.kind !== 'known' || readAddress(fact.value)?.family !== 6) continue
      yield {
        at: fact.span ?? node.span,
        message: sentences(
          say`With -Djava.net.preferIPv4Stack=true ${node} uses IPv4 only and cannot listen on ${fact.value}.`,
          say`Delete the flag from ${flag.file.path}.`,
        ),
        see: [{ at: flag.span, message: 'the flag' }],
        about: [settingOf(node, setting)],
        concerns: [node],
        fixes: () =>
          flag.fromScript ? [] : [{ title: 'Take the flag out', safe: false, edits: [deleteLines(flag.span)] }],
      }
    }
  },
})
