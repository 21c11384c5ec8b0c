/** Tests that the editor features and MCP show no password of a client or of saved output. */
import { expect, test } from 'vitest'
import type { CodeAction } from 'vscode-languageserver'
import { parseFixture } from '../../support/fixture.ts'
import { createRunningNodes, formatSettingsTable, formatStatus } from '../../support/saved-outputs.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'
import { driverFile, springFile, twoDatacenters } from '../clients/client-fixtures.ts'

const password = 'zq7hunter2xv'
const nodes = createRunningNodes(['UN', 'DN', 'UN']).map((node, i) => ({ ...node, address: `10.20.1.1${i + 1}` }))
const fixture = `${twoDatacenters}${driverFile(
  `advanced.auth-provider { class = PlainTextAuthProvider, username = shop, password = "${password}" }`,
  `basic.request.consistency = QUORUM, advanced.ssl-engine-factory.keystore-password = ${password}`,
)}${springFile('dc3', 'username: shop', `password: \${PASSWORD:${password}}`, 'request.consistency: two').replace('shop/', 'web/')}
#- cart/application.properties
spring.cassandra.contact-points=10.20.1.11
spring.cassandra.password=${password}
#- status.txt
ops@db1:~$ nodetool -u ops -pw ${password} status
${formatStatus(nodes)}
ops@db1:~$ cqlsh -u ops -p ${password} -e 'SELECT * FROM system_views.settings'
${formatSettingsTable({ listen_address: '10.20.1.11', server_encryption_options_keystore_password: password })}`
const files = Object.fromEntries(parseFixture(fixture).files.map(({ path, text }) => [path, text]))

test.each(Object.keys(files).filter(path => files[path]!.includes(password)))('the editor on %s', async path => {
  const lsp = await startLspSession(files)
  await lsp.open(path)
  const request = <A>(method: string, params: object = {}) =>
    lsp.request<A>(`textDocument/${method}`, { textDocument: { uri: lsp.uri(path) }, ...params })
  const lines = files[path]!.split('\n')
  const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } }
  const responses: unknown[] = [
    [...lsp.published.values()],
    await request('documentSymbol'),
    await request('codeLens'),
    await request('inlayHint', { range }),
    (await request<CodeAction[]>('codeAction', { range, context: { diagnostics: [] } })).map(({ title }) => title),
  ]
  for (const [line, text] of lines.entries())
    for (const character of [2, text.indexOf(password) + 1, text.length])
      for (const method of ['hover', 'completion'])
        responses.push(await request(method, { position: { line, character } }))
  for (const method of ['workspace/symbol', 'foretell/clusterTree', 'foretell/clusterMaps', 'foretell/simulate'])
    responses.push(await lsp.request(method, { query: '', lose: ['node:db1'] }))
  await lsp.end()
  expect(lsp.errors).toEqual([])
  expect(JSON.stringify(responses)).toContain('live/secret-in-output')
  expect(JSON.stringify(responses)).not.toContain('hunter2')
})
