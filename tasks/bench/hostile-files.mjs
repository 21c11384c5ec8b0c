/** Files of a size that only an enemy or a runaway script writes: `most` is the size asked for, `text` makes any. */

const lines = (count, line) => Array.from({ length: count }, (_, i) => line(i)).join('')
const settings = 'cluster_name: large\nnum_tokens: 16\ncommitlog_sync: batch\n'
const addressOf = i => `10.${(i >> 16) + 1}.${(i >> 8) & 255}.${i & 255}`
const keyOf = i => Buffer.from(String(i).padStart(32, '0')).toString('base64')

export const hostileFiles = [
  {
    what: 'unknown keys',
    name: 'cassandra.yaml',
    most: 400_000,
    text: count => settings + lines(count, i => `key_${i}: 1\n`),
  },
  {
    what: 'unknown keys in one line',
    name: 'cassandra.yaml',
    most: 60_000,
    text: count => `${settings}audit_logging_options: { ${lines(count, i => `key_${i}: 1, `)}}\n`,
  },
  {
    what: 'unknown flags',
    name: 'jvm-server.options',
    most: 100_000,
    text: count => lines(count, i => `-XX:+UseThing${i}Collector\n`),
  },
  {
    what: 'peers',
    name: 'wg0.conf',
    most: 100_000,
    text: count =>
      `[Interface]\nAddress = 10.0.0.1/8\n${lines(count, i => `[Peer]\nPublicKey = ${keyOf(i)}\nAllowedIPs = ${addressOf(i)}/32\n`)}`,
  },
  {
    what: 'lines',
    name: 'cassandra-topology.properties',
    most: 600_000,
    text: count => lines(count, i => `${addressOf(i)}=dc1:r${i % 3}\n`),
  },
  {
    what: 'lines',
    name: 'jvm-server.options',
    most: 600_000,
    text: count => lines(count, i => `-Dcassandra.key${i}=1\n`),
  },
]
