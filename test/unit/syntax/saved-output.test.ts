/** Tests the parsers of saved command output: whole outputs, pasted forms, and output that is cut off. */
import { describe, expect, test } from 'vitest'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'
import type { ParsedSavedOutput, SavedOutput } from '../../../server/src/core/syntax/saved-output/saved-output.ts'

function parse(text: string, path = 'saved.txt'): ParsedSavedOutput {
  const parsed = parseFile({ path, text })
  if (parsed.kind !== 'saved-output') throw new Error(`parsed as ${parsed.kind}`)
  return parsed
}

function parseOne<K extends SavedOutput['kind']>(kind: K, text: string) {
  const { outputs } = parse(text)
  expect(outputs.map(output => output.kind)).toEqual([kind])
  return outputs[0] as SavedOutput & { readonly kind: K }
}

const listNodes = (text: string) =>
  parse(text).outputs.flatMap(output =>
    'nodes' in output
      ? output.nodes.map(({ address, datacenter, rack, state, mode, tokenCount }) =>
          [address?.value, datacenter?.value, rack?.value, state?.value, mode, tokenCount?.value].join('|'),
        )
      : [],
  )

const id = (n: number) => `0a1b2c3d-0000-4000-8000-00000000000${n}`
const statusBlock = (datacenter: string, ...rows: string[]) => `Datacenter: ${datacenter}
==========
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address    Load      Tokens  Owns  Host ID                               Rack
${rows.join('\n')}

`
const note = "Note: Non-system keyspaces don't have the same replication settings\n"
const status =
  statusBlock(
    'Site A',
    `UN  10.0.0.1   1,5 KiB   16      ?     ${id(1)}  rack 1`,
    `DN  10.0.0.2   ?  16  ?  null  r2`,
  ) +
  statusBlock('west', `UJ  [fd00:0:0:0:0:0:0:3]:7000  812 bytes  4  ?  ${id(3)}  r1`) +
  note
const statusNodes = [
  '10.0.0.1|Site A|rack 1|up|normal|16',
  '10.0.0.2|Site A|r2|down|normal|16',
  'fd00::3|west|r1|up|joining|4',
]

const ringBlock = (datacenter: string, lastToken: string, ...rows: string[]) => `
Datacenter: ${datacenter}
==========
Address   Rack        Status State   Load            Owns                Token
                                                                         ${lastToken}
${rows.join('\n')}
`
const ring = `${ringBlock(
  'east',
  '170141183460469231731687303715884105727',
  '10.0.0.1  europe-west1-bUp     Normal  1.5 KiB         ?                   5',
  '10.0.0.2  rack 2      Down   Leaving ?               ?                   70',
  '10.0.0.1  europe-west1-bUp     Normal  1.5 KiB         ?                   170141183460469231731687303715884105727',
)}${ringBlock('west', '', '10.0.0.3  r1          ?      Joining ?               ?                   9')}
  Warning: "nodetool ring" is used to output all the tokens of a node.
`

const describeCluster = `Cluster Information:
\tName: prod
\tSnitch: org.apache.cassandra.locator.GossipingPropertyFileSnitch
\tNodeProximity: org.apache.cassandra.locator.NetworkTopologyProximity
\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner
\tSchema versions:
\t\t${id(9)}: [10.0.0.1]

\t\tUNREACHABLE: [10.0.0.2]

Stats for all nodes:
\tLive: 1
Error: Non-system keyspaces don't have the same replication settings

Data Centers: 
\tSite A #Nodes: 2 #Down: 1

Database versions:
\t: [10.0.0.2:7000]

\t4.1.10: [10.0.0.1:7000]

Keyspaces:
\tsystem_traces -> Replication class: SimpleStrategy {replication_factor=2}
\tshop -> Replication class: NetworkTopologyStrategy {Site A=3, west=2}
\tsystem_schema -> Replication class: LocalStrategy {}
\tsystem -> Replication class: LocalStrategy {}
`

const gossipNode = (head: string, state: string) =>
  `${head}\n  generation:17\n  heartbeat:3\n  DC:8:east\n  RELEASE_VERSION:5:4.1.10\n  STATUS_WITH_PORT:9:${state}\n  TOKENS:2:<hidden>\n`
const gossip = [
  gossipNode('db1/10.0.0.1:7000', 'NORMAL,-5'),
  gossipNode('/10.0.0.2', 'shutdown,true'),
  gossipNode('/10.0.0.3', 'BOOT_REPLACE,10.0.0.9:7000'),
  gossipNode('/10.0.0.4', 'LEFT,7,1700000000'),
].join('')

const peers = ` peer     | data_center | tokens
----------+-------------+-------------
 10.0.0.2 |        east | {'-3', '20'}
 10.0.0.7 |        null |        null

(2 rows)
`

const keys = ['aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=', 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8='] as const
const secretKey = 'foretellExampleKeyOfDb1///////////////////A='
const wgShow = `interface: wg0
  public key: ${keys[0]}
  private key: (hidden)
  listening port: 51820

peer: ${keys[1]}
  preshared key: (hidden)
  allowed ips: 10.9.0.2/32, 10.2.0.0/24
  latest handshake: 1 hour, 1 minute, 2 seconds ago
  transfer: 604 B received, 1.50 KiB sent
  persistent keepalive: every 25 seconds
`

describe('nodetool status', () => {
  test('reads every field, whatever its width', () => {
    expect(listNodes(status)).toEqual(statusNodes)
    const { nodes, isIncomplete, mayBeIncomplete } = parseOne('status', status)
    expect(nodes.map(({ loadBytes, hostId, port }) => [loadBytes, hostId, port])).toEqual([
      [1536, id(1), undefined],
      [undefined, undefined, undefined],
      [812, id(3), 7000],
    ])
    expect([isIncomplete, mayBeIncomplete, parse(status).skipped]).toEqual([false, false, []])
  })

  test('reads the token of the layout for single tokens', () => {
    const text = `Datacenter: a\n--  Address  Load  Owns (effective)  Host ID  Token  Rack\nUN  10.0.0.1  1 KB  100,0%  ${id(1)}  -7  r1\n`
    expect(parseOne('status', text).nodes[0]).toMatchObject({ tokens: [-7n], ownership: { value: 1 } })
  })

  test('starts another view when a datacenter repeats', () => {
    const view = statusBlock('a', `UN  10.0.0.1  1 KiB  16  100.0%  ${id(1)}  r1`)
    expect(parse(view + view).outputs).toHaveLength(2)
  })

  test.each([
    ['the Datacenter line is missing', status.slice(status.indexOf('--'))],
    ['it ends in a heading', status.slice(0, status.lastIndexOf('Status='))],
    ['it ends after the column names', status.slice(0, status.indexOf('UJ'))],
    ['a row is cut', status.slice(0, status.indexOf(id(3)))],
    ['rows are elided', status.replace('DN', '...\nDN')],
    ['other text separates its rows', status.replace('UN', `UN  10.0.0.8  1 KiB  16  ?  null  r1\nsee this:\nUN`)],
    ['the ownership does not add up', statusBlock('a', `UN  10.0.0.1  1 KiB  16  66.7%  ${id(1)}  r1`)],
  ])('is incomplete if %s', (_, text) => {
    const { outputs, skipped } = parse(text)
    expect(outputs[0]?.isIncomplete).toBe(true)
    expect(skipped).not.toEqual([])
  })

  test('may be incomplete without its closing note', () => {
    const text = status.slice(0, status.indexOf('Datacenter: west'))
    expect(parseOne('status', text)).toMatchObject({ isIncomplete: false, mayBeIncomplete: true })
    expect(parse(text).skipped[0]?.reason).toContain('may be cut off')
  })
})

describe('nodetool ring', () => {
  test('collects the tokens of each node', () => {
    expect(listNodes(ring)).toEqual([
      '10.0.0.1|east|europe-west1-b|up|normal|2',
      '10.0.0.2|east|rack 2|down|leaving|1',
      '10.0.0.3|west|r1|unknown|joining|1',
    ])
    expect(parseOne('ring', ring).nodes[0]?.tokens).toEqual([5n, 2n ** 127n - 1n])
    expect(parse(ring).skipped).toEqual([])
  })

  test('gives no tokens for a block that does not end with its lone token', () => {
    const { nodes, isIncomplete } = parseOne('ring', ring.slice(0, ring.lastIndexOf('5727')))
    expect([isIncomplete, nodes.map(({ tokens, tokenCount }) => tokens ?? tokenCount)]).toEqual([
      true,
      [undefined, undefined],
    ])
  })

  test('does not merge nodes whose addresses are masked', () => {
    const { outputs, skipped } = parse(ring.replaceAll(/10\.0\.0\.\d/g, '10.x.x.x'))
    expect([outputs, skipped.map(({ reason }) => reason)]).toEqual([[], [expect.stringContaining('masked')]])
  })
})

test('nodetool describecluster has states, versions and replication', () => {
  const output = parseOne('describecluster', describeCluster)
  expect(output.nodes.map(({ state, version }) => [state?.value, version?.value])).toEqual([
    ['up', '4.1.10'],
    ['down', undefined],
  ])
  expect(output.keyspaces[1]?.options.map(({ key, value }) => [getSpanText(key.span), value.value])).toEqual([
    ['Site A', '3'],
    ['west', '2'],
  ])
  expect(output).toMatchObject({
    isIncomplete: false,
    clusterName: { value: 'prod' },
    datacenters: [{ nodes: 2, down: 1 }],
  })
  const cut = describeCluster.slice(0, describeCluster.indexOf('\tshop'))
  expect(parseOne('describecluster', cut).isIncomplete).toBe(true)
})

test('nodetool gossipinfo shows only a shutdown as down, and leaves out former members', () => {
  expect(listNodes(gossip)).toEqual([
    '10.0.0.1|east|||normal|',
    '10.0.0.2|east||down|normal|',
    '10.0.0.3|east|||joining|',
  ])
  expect(parseOne('gossipinfo', gossip).nodes[2]?.replaces).toBe('10.0.0.9')
})

test('outputs can follow each other without prompts', () => {
  const info = `ID : ${id(1)}\nGossip active : false\nRack : r1\nExceptions : 0\nToken : (invoke with -T/--tokens to see all 16 tokens)\n`
  const { outputs, skipped } = parse(
    `${info}ReleaseVersion: 5.0.9\n${gossip}${status}${describeCluster}${ring}${peers}${wgShow}`,
  )
  expect(outputs.map(({ kind }) => kind)).toEqual([
    'info',
    'version',
    'gossipinfo',
    'status',
    'describecluster',
    'ring',
    'system-peers',
    'wg-show',
  ])
  expect(skipped).toEqual([])
  expect(outputs[0]).toMatchObject({ nodes: [{ isGossipActive: { value: false }, tokenCount: { value: 16 } }] })
})

describe.each([
  ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
  ['collapsed spaces', (text: string) => text.replace(/[ \t]+/g, ' ')],
  ['no-break spaces', (text: string) => text.replaceAll('  ', '\u00a0 ')],
  ['a comment prefix', (text: string) => text.replace(/^/gm, '# ')],
  ['a Compose prefix', (text: string) => text.replace(/^/gm, 'db1-1  | ')],
  ['timestamps', (text: string) => text.replace(/^/gm, (_, offset) => `12:00:${offset} INFO > `)],
  ['a code fence', (text: string) => `Here:\n\n\`\`\`console\n$ run\n${text}\`\`\`\nAny idea?`],
])('pasted with %s', (_, paste) => {
  test.each(Object.entries({ status, ring, describeCluster, gossip, peers }))('%s', (_, text) => {
    expect(listNodes(paste(text))).toEqual(listNodes(text))
    expect(parse(paste(text)).skipped).toEqual([])
  })
})

describe('cqlsh', () => {
  test('leaves out a peer of nulls, and needs the row count', () => {
    expect(parseOne('system-peers', peers)).toMatchObject({ isIncomplete: false, nodes: [{ tokens: [-3n, 20n] }] })
    expect(parseOne('system-peers', peers.replace('(2 rows)', '')).isIncomplete).toBe(true)
    expect(parseOne('system-peers', peers.replace('(2 rows)', '(3 rows)')).isIncomplete).toBe(true)
  })

  test('joins pages, and drops secrets and nulls from settings', () => {
    const text = ` name | value\n------+------\n max_hint_window | 3h\n server_encryption_options.keystore_password | hunter22\n
---MORE---\n name | value\n------+------\n cdc_raw_directory | null\n num_tokens | 16\n\n(4 rows)\n`
    const { settings, isIncomplete } = parseOne('settings-table', text)
    expect([isIncomplete, settings.map(({ name }) => name.value)]).toEqual([false, ['max_hint_window', 'num_tokens']])
    expect(parse(text).secrets.map(({ span }) => getSpanText(span))).toEqual(['hunter22'])
  })

  test('reads expanded rows and JSON', () => {
    const expanded = '@ Row 1\n-------+----\n broadcast_address | 10.0.0.1\n data_center | east\n\n\n(1 rows)\n'
    expect(listNodes(expanded)).toEqual(['10.0.0.1|east||||'])
    const json =
      ' [json]\n--------\n {"keyspace_name": "a", "replication": {"class": "x.SimpleStrategy", "replication_factor": "2"}}\n\n(1 rows)'
    expect(parseOne('keyspaces', json).keyspaces).toMatchObject([
      { name: { value: 'a' }, strategy: { value: 'SimpleStrategy' } },
    ])
  })

  test('ignores the tables of other databases', () => {
    expect(parseFile({ path: 'psql.txt', text: ' name | value\n------+------\n color | red\n(1 row)\n' }).kind).toBe(
      'unrecognised',
    )
  })
})

test('a log gives the settings of the last start', () => {
  const start = (tokens: number) =>
    `INFO Config.java:1 - Node configuration:[data_file_directories=[Ljava.lang.String;@68746f22; num_tokens=${tokens}; write_request_timeout=2s]\n`
  const output = parseOne('log-settings', `${start(4)}${start(16)}INFO Cassandra version: 5.0.9\n`)
  expect(output.settings.map(({ value }) => value.value)).toEqual(['16', '2s'])
  expect(output.version?.value).toBe('5.0.9')
  expect(parse(start(4).slice(0, 110))).toMatchObject({ outputs: [], skipped: [{}] })
})

describe('wg show', () => {
  test('reads the plain and the colored form', () => {
    const peer = {
      hasPresharedKey: true,
      handshakeAgeSeconds: { value: 3662 },
      sentBytes: 1536,
      keepaliveSeconds: { value: 25 },
    }
    expect(parseOne('wg-show', wgShow).peers).toMatchObject([peer])
    const colored = wgShow.replace(/^( *)([a-z ]+):/gm, '$1\u001b[1m$2\u001b[0m:')
    expect(parseOne('wg-show', colored).peers).toMatchObject([peer])
  })

  test('reads a dump, and keeps its secrets out of the tree', () => {
    const dump = `wg1\t${secretKey}\t${keys[0]}\t51820\toff\nwg1\t${keys[1]}\t${secretKey}\t(none)\t(none)\t0\t0\t148\toff\n`
    const output = parseOne('wg-show', dump)
    expect(output).toMatchObject({ interfaceName: 'wg1', peers: [{ handshakeAgeSeconds: undefined, sentBytes: 148 }] })
    expect(JSON.stringify(output, (key, value) => (key === 'file' ? undefined : value))).not.toContain(
      'foretellExample',
    )
    expect(parse(dump).secrets.map(({ kind }) => kind)).toEqual(['private-key', 'preshared-key'])
  })
})

test.each([
  ['ops@db2:~$ nodetool status', 'db2'],
  ['[ops@db2 ~]$ nodetool -h 10.0.0.5 status', '10.0.0.5'],
  ['ops@laptop:~$ kubectl exec -it db-0 -- nodetool status', 'db-0'],
  ['ops@laptop:~$ ssh -i key.pem "$host" nodetool status', undefined],
])('the host of %s is %s', (command, host) => {
  expect(parseOne('status', `${command}\n${status}`).host).toBe(host)
})

test.each([
  ['ScyllaDB', status.replaceAll('Up/Down', 'Up/Down/eXcluded')],
  ['DataStax Enterprise', status.replaceAll('/Moving', '/Moving/Stopped')],
  ['DataStax Enterprise', 'ReleaseVersion: 4.0.0.677\n'],
])('output of %s says so', (product, text) => {
  expect(parse(text).skipped.map(({ reason }) => reason)).toEqual([expect.stringContaining(product)])
})

test.each([
  ['lost line breaks', status.replaceAll('\n', ' ')],
  ['a JSON string', JSON.stringify({ stdout: status })],
  ['an error', "nodetool: Failed to connect to '127.0.0.1:7199'\n"],
])('%s is listed as skipped', (_, text) => {
  expect(parse(text)).toMatchObject({ outputs: [], skipped: [{}] })
})

test.each(Object.entries({ status, ring, describeCluster, gossip, peers, wgShow }))(
  'no prefix of %s throws',
  (_, text) => {
    for (let end = 0; end < text.length; end++)
      expect(parseFile({ path: 'saved.txt', text: text.slice(0, end) }).problems).toEqual([])
  },
)

describe('text after a row of status', () => {
  const readRacks = (...column: string[]) => {
    const rows = column.map((rack, index) => `UN  10.0.0.${index + 1}  1 KiB  16  ?  ${id(index)}  ${rack}`)
    return listNodes(statusBlock('east', ...rows) + note).map(node => node.split('|')[2])
  }

  test.each(['```', ' ```', '{code}', '</code></pre>', '[/code]', '  <-- this one', ' ← slow'])(
    '%j is dropped',
    text => {
      expect(readRacks('r1', 'r2', `r2${text}`)).toEqual(['r1', 'r2', 'r2'])
      expect(readRacks('rack 1', `rack 2${text}`)).toEqual(['rack 1', 'rack 2'])
    },
  )

  test.each([' (seed)', ' down', ' # new', '"', '.', '**', ' 2', 'ops@db1:~$'])('%j makes the rack unknown', text => {
    expect(readRacks('r1', 'r2', `r2${text}`)).toEqual(['r1', 'r2', ''])
    expect(readRacks('left', 'right', `right${text}`)).toEqual(['left', 'right', ''])
    expect(readRacks('rack 1', `rack 2${text}`)).toEqual(['rack 1', ''])
  })

  test('a remark on every row is no name either', () => {
    expect(readRacks('r1 old', 'r1 new')).toEqual(['', ''])
  })

  test.each([
    ['r1', 'r10', 'r1-b'],
    ['North Hall', 'South Hall'],
    ['"r1"', '"r2"'],
    ['fra/1', 'fra/2'],
  ])('%s and %s are names', (...column) => {
    expect(readRacks(...column)).toEqual(column)
  })
})
