/**
 * Tests that the language server reads and watches the token files that foretell.yaml references, whatever their names
 * are.
 */
import { afterEach, expect, test } from 'vitest'
import { type SimulateResponse, simulateRequest } from '../../../../server/src/lsp/protocol/custom-requests.ts'
import { type LspSession, startLspSession } from '../lsp-session.ts'
import { createTwoDcFiles } from '../two-datacenters.ts'

let lsp: LspSession
afterEach(async () => {
  expect(lsp.errors).toEqual([])
  await lsp.end()
})

const nodeNames = [1, 2].flatMap(datacenter => [1, 2, 3].map(rack => `db${datacenter}${rack}`))
const config = `version: 1\nnodes:\n${nodeNames.map(name => `  ${name}: { tokens: "ring of prod.log" }\n`).join('')}`
const ringOutput = nodeNames
  .map((name, i) => `10.20.${name[2]}.${name[3]}  r${name[3]}  Up  Normal  1 GiB  ?  ${i * 77}\n`)
  .join('')

async function getSimulationBasis(): Promise<string> {
  const { report } = await lsp.request<SimulateResponse>(simulateRequest, {
    lose: ['node:db11', 'node:db12'],
    keyspace: 'half',
  })
  const { clusters } = report as { clusters: { outcomes: { ring: { basis: string } }[] }[] }
  return [...new Set(clusters[0]!.outcomes.map(outcome => outcome.ring.basis))].join()
}

test('reads token files at startup and follows their changes on disk', async () => {
  const schema = "CREATE KEYSPACE half WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 2};\n"
  lsp = await startLspSession({
    ...createTwoDcFiles(),
    'schema.cql': schema,
    'foretell.yaml': config,
    'ring of prod.log': ringOutput,
  })
  expect(await getSimulationBasis()).toBe('exact')
  const notifyChange = (path: string, type: number) =>
    lsp.runAndWait(() =>
      lsp.client.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: lsp.uri(path), type }] }),
    )
  lsp.disk.set('ring of prod.log', 'to be asked for\n')
  await notifyChange('ring of prod.log', 2)
  expect(await getSimulationBasis()).not.toBe('exact')
  lsp.disk.set('ring of prod.log', ringOutput)
  await notifyChange('ring of prod.log', 2)
  expect(await getSimulationBasis()).toBe('exact')
  lsp.disk.delete('ring of prod.log')
  await notifyChange('ring of prod.log', 3)
  expect(await getSimulationBasis()).not.toBe('exact')
})

test('reads a token file when an edit of foretell.yaml references it', async () => {
  const schema = "CREATE KEYSPACE half WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 2};\n"
  lsp = await startLspSession({
    ...createTwoDcFiles(),
    'schema.cql': schema,
    'foretell.yaml': 'version: 1\n',
    'ring of prod.log': ringOutput,
  })
  expect(await getSimulationBasis()).not.toBe('exact')
  await lsp.open('foretell.yaml')
  await lsp.edit('foretell.yaml', config)
  expect(await getSimulationBasis()).toBe('exact')
})
