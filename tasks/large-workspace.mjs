/**
 * Writes the files of a large installation as people keep them: one cluster of many nodes in several datacenters, a
 * WireGuard gateway for each of these, schemas, and a foretell.yaml.
 *
 *     node tasks/large-workspace.mjs FOLDER [--nodes 1000] [--stripped]
 *
 * Each node has full-size default files (test/support/default-files.ts) with its own values. `--stripped` removes the comments,
 * as templates often do.
 */
import { createPrivateKey, createPublicKey } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { loadSources } from './load-sources.mjs'

const { generateDefaultJvmOptions, generateDefaultRackdc, generateDefaultYaml } = await loadSources(
  'test/support/default-files.ts',
)
const withoutComments = text => text.replace(/^[ \t]*(?:#.*)?\n/gm, '')

/** Nodes of one datacenter; a cluster has at least two and at most 20. */
const nodesOfDatacenter = 500

/** `{ path, text }` of each file. */
export function largeWorkspace({ nodes, stripped = false }) {
  const [yaml, rackdc, java] = [generateDefaultYaml('5.0'), generateDefaultRackdc(), generateDefaultJvmOptions()].map(
    text => (stripped ? withoutComments(text) : text),
  )
  const count = Math.min(20, Math.max(2, Math.ceil(nodes / nodesOfDatacenter)))
  const datacenters = Array.from({ length: count }, (_, i) => `dc${i + 1}`)
  const hosts = Array.from({ length: nodes }, (_, i) => {
    const [at, number] = [i % count, Math.floor(i / count)]
    return {
      folder: `${datacenters[at]}/db${i + 1}`,
      datacenter: datacenters[at],
      rack: `r${(number % 3) + 1}`,
      address: `10.${at + 1}.${number >> 7}.${(number & 127) + 1}`,
    }
  })
  const seeds = hosts.slice(0, count * 2).map(({ address }) => address)
  return [
    { path: 'foretell.yaml', text: 'cassandra: "5.0"\n' },
    { path: 'schema.cql', text: schema(datacenters) },
    ...gateways(datacenters),
    ...hosts.flatMap(({ folder, datacenter, rack, address }) => [
      {
        path: `${folder}/cassandra.yaml`,
        text: yaml
          .replace(/^cluster_name: .*/m, 'cluster_name: large')
          .replace(/^listen_address: .*/m, `listen_address: ${address}`)
          .replace(/^rpc_address: .*/m, `rpc_address: ${address}`)
          .replace(/^endpoint_snitch: .*/m, 'endpoint_snitch: GossipingPropertyFileSnitch')
          .replace(/- seeds: .*/, `- seeds: "${seeds.join(',')}"`),
      },
      {
        path: `${folder}/cassandra-rackdc.properties`,
        text: rackdc.replace(/^dc=.*/m, `dc=${datacenter}`).replace(/^rack=.*/m, `rack=${rack}`),
      },
      { path: `${folder}/jvm-server.options`, text: java },
    ]),
  ]
}

function schema(datacenters) {
  const keyspaces = Array.from({ length: 50 }, (_, i) => {
    const factors = datacenters.map(name => `'${name}': ${i % 5 === 0 ? 5 : 3}`).join(', ')
    const replication = `{'class': 'NetworkTopologyStrategy', ${factors}}`
    return `CREATE KEYSPACE service${i + 1} WITH replication = ${replication};\n`
  })
  return keyspaces.join('')
}

/** One for each datacenter; every two have a tunnel. */
function gateways(datacenters) {
  const ends = datacenters.map((name, i) => {
    const secret = Buffer.alloc(32, i + 1)
    return { name, number: i + 1, secret: secret.toString('base64'), open: publicHalf(secret) }
  })
  return ends.map(end => ({
    path: `gateways/${end.name}/wg0.conf`,
    text: [
      `[Interface]\nPrivateKey = ${end.secret}\nAddress = 10.255.0.${end.number}/32\nListenPort = 51820\nMTU = 1420\n`,
      ...ends
        .filter(other => other !== end)
        .map(
          ({ name, number, open }) =>
            `\n# ${name}\n[Peer]\nPublicKey = ${open}\nEndpoint = 192.0.2.${number}:51820\n` +
            `AllowedIPs = 10.255.0.${number}/32, 10.${number}.0.0/16\nPersistentKeepalive = 25\n`,
        ),
    ].join(''),
  }))
}

function publicHalf(secret) {
  const head = Buffer.from('302e020100300506032b656e04220420', 'hex')
  const key = createPrivateKey({ key: Buffer.concat([head, secret]), format: 'der', type: 'pkcs8' })
  return createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-32).toString('base64')
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder, ...words] = process.argv.slice(2)
  if (!folder || folder.startsWith('-')) {
    console.error('node tasks/large-workspace.mjs FOLDER [--nodes 1000] [--stripped]')
    process.exit(2)
  }
  const nodes = words.includes('--nodes') ? Number(words[words.indexOf('--nodes') + 1]) : 1000
  const files = largeWorkspace({ nodes, stripped: words.includes('--stripped') })
  for (const { path, text } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  console.log(`${files.length} files, ${(files.reduce((sum, { text }) => sum + text.length, 0) / 1e6).toFixed(0)} MB`)
}
