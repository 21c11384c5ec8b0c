/**
 * Fixtures for the protocol probes: a small cluster with a file of every format, and a client with full capabilities.
 */
import type { ClientCapabilities } from 'vscode-languageserver'
import { exampleHostConfig } from '../../../support/example-mesh.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

export function createFilesOfEveryFormat(): Record<string, string> {
  const files = createTwoDcFiles()
  const schema = files['schema.cql']!
  return {
    ...files,
    'schema.cql': `${schema}CREATE TABLE shop.orders (\n  id uuid,\n  day date,\n  PRIMARY KEY (id, day)\n);\nCONSISTENCY LOCAL_QUORUM\n`,
    'foretell.yaml':
      'cassandra: "5.0"\nrules:\n  seeds/too-few: warning\nassertions:\n  - shop LOCAL_QUORUM from dc1 survives any 1 rack\n',
    'dc1/db11/wg0.conf': exampleHostConfig(1, 3, { peers: { 3: undefined } }),
    'dc1/db12/wg0.conf': exampleHostConfig(2, 3),
    'dc1/db13/wg0.conf': exampleHostConfig(3, 3),
    'dc1/db11/jvm-server.options': '-Xms4G\n-Xmx4G\n-XX:+UseG1GC\n-XX:MaxGCPauseMillis=300\n',
    'dc1/db11/cassandra-env.sh': 'MAX_HEAP_SIZE="4G"\nif [ "$1" = x ]; then\n  JVM_OPTS="$JVM_OPTS -Xss256k"\nfi\n',
    'old/cassandra.yaml': 'cluster_name: old\nlisten_address: 10.9.0.1\nendpoint_snitch: PropertyFileSnitch\n',
    'old/cassandra-topology.properties': '# where\n# they are\n10.9.0.1=east:r1\n10.9.0.2=east:r2\ndefault=east:r1\n',
  }
}

/** The path of one file of each format. */
export const pathByFormat = {
  'cassandra.yaml': 'dc1/db11/cassandra.yaml',
  rackdc: 'dc1/db11/cassandra-rackdc.properties',
  topology: 'old/cassandra-topology.properties',
  WireGuard: 'dc1/db11/wg0.conf',
  CQL: 'schema.cql',
  'JVM options': 'dc1/db11/jvm-server.options',
  'cassandra-env.sh': 'dc1/db11/cassandra-env.sh',
  'foretell.yaml': 'foretell.yaml',
} as const

const withResolveSupport = (...properties: string[]) => ({ resolveSupport: { properties } })

export const fullCapabilities: ClientCapabilities = {
  window: { workDoneProgress: true, showDocument: { support: true }, showMessage: {} },
  workspace: {
    configuration: true,
    workspaceFolders: true,
    didChangeConfiguration: { dynamicRegistration: true },
    didChangeWatchedFiles: { dynamicRegistration: true },
    codeLens: { refreshSupport: true },
    symbol: withResolveSupport('location.range'),
  },
  textDocument: {
    publishDiagnostics: { tagSupport: { valueSet: [1, 2] } },
    completion: {
      completionItem: { snippetSupport: true, ...withResolveSupport('documentation', 'detail') },
      completionList: { itemDefaults: ['editRange'] },
    },
    codeAction: { dataSupport: true, ...withResolveSupport('edit') },
    codeLens: withResolveSupport('command'),
    inlayHint: withResolveSupport('tooltip'),
  },
}
