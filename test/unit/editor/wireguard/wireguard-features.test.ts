/**
 * Tests editor features in WireGuard files (hover, completion, definitions, inlay hints, code lenses) and that none of
 * them shows a secret.
 */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../../server/src/core/editor/completion.ts'
import { findDefinition, findReferences } from '../../../../server/src/core/editor/definition.ts'
import { getDocumentSymbols } from '../../../../server/src/core/editor/document-symbols.ts'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { getInlayHints } from '../../../../server/src/core/editor/inlay-hints.ts'
import { getSemanticTokens } from '../../../../server/src/core/editor/semantic-tokens.ts'
import { offsetToPosition } from '../../../../server/src/core/source/line-index.ts'
import { getSpanText, type Span } from '../../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { getCodeLenses } from '../../../support/code-lenses.ts'
import { exampleKeys, exampleMesh } from '../../../support/example-mesh.ts'
import { parseFixture } from '../../../support/fixture.ts'

const mesh = exampleMesh(
  3,
  {
    1: { peers: { 3: undefined } },
    2: { interface: { MTU: '1380' }, peers: { 1: { PresharedKey: exampleKeys[3].private } } },
  },
  true,
)
const snapshot = buildSnapshot(parseFixture(mesh))
const path = 'dc1/db1/wg0.conf'
const parsed = snapshot.parsed.get(path)!
const { text } = parsed.file
const findOffset = (needle: string) => text.indexOf(needle) + 1
const formatSpan = (span: Span) =>
  `${span.file.path}:${offsetToPosition(span.file, span.start).line + 1} ${getSpanText(span)}`

describe('hover', () => {
  test('on a peer shows its node, the MTU and the problems of the tunnel', () => {
    const markdown = getHover(snapshot, path, findOffset('[Peer]'))!.markdown
    expect(markdown).toContain('**db2** · dc1/r2 · 10.20.1.12')
    expect(markdown).toContain('the preshared keys differ')
    expect(markdown).toContain('The MTU is 1420 on this host and 1380 on the peer.')
    expect(markdown).toContain('The path allows up to 1440 (assumed path MTU 1500, minus 60 bytes of overhead)')
  })
  test('on a key documents the key', () => {
    expect(getHover(snapshot, path, findOffset('ListenPort'))!.markdown).toContain('UDP port')
    expect(getHover(snapshot, path, findOffset('PrivateKey'))!.markdown).toContain('aAie12XC…')
  })
  test('never shows a secret in any file', () => {
    for (const [filePath, { file }] of snapshot.parsed)
      for (let offset = 0; offset <= file.text.length; offset += 3)
        expect(getHover(snapshot, filePath, offset)?.markdown ?? '').not.toMatch(/foretellExampleKey/)
  })
})

describe('completion', () => {
  test('offers a Peer section for a host that is not listed yet', () => {
    const items = getCompletions(snapshot, path, text.length)
    const block = items.find(({ label }) => label === '[Peer] db3')!
    expect(block.insertText).toBe(
      `# db3\n[Peer]\nPublicKey = ${exampleKeys[2].public}\nAllowedIPs = 10.20.1.13/32\nEndpoint = 192.0.2.3:51820\nPersistentKeepalive = 25\n`,
    )
    expect(items.map(({ label }) => label)).not.toContain('[Peer] db2')
    expect(items.map(({ label }) => label)).toContain('PresharedKey')
    expect(items.map(({ label }) => label)).not.toContain('ListenPort')
    expect(JSON.stringify(items, (key, value: unknown) => (key === 'replace' ? undefined : value))).not.toContain(
      'foretellExampleKey',
    )
  })
  test('takes public keys and endpoints from other hosts when no file has a private key', () => {
    const complete = (block: string) => {
      const files = mesh.replaceAll(/^PrivateKey.*\n/gm, '').replace('#- dc1/db2/wg0.conf', `${block}\n$&`)
      const fixture = parseFixture(files)
      const items = getCompletions(buildSnapshot(fixture), path, fixture.cursor!.offset)
      return items.map(({ insertText }) => insertText)
    }
    expect(complete('[Peer]\nPublicKey = $0')).toEqual([exampleKeys[2].public])
    expect(complete(`[Peer]\nPublicKey = ${exampleKeys[2].public}\nEndpoint = $0`)).toEqual(['192.0.2.3:51820'])
  })
  test('offers the values of PersistentKeepalive', () => {
    const items = getCompletions(snapshot, path, text.indexOf('25', text.indexOf('PersistentKeepalive')))
    expect(items.map(({ label }) => label)).toEqual(['25', 'off'])
  })
})

describe('definition and references', () => {
  test('resolve a public key to its interface and to every Peer section that uses it', () => {
    expect(findDefinition(snapshot, path, findOffset(exampleKeys[1].public))!.targets.map(formatSpan)).toEqual([
      'dc1/db2/wg0.conf:1 [Interface]',
    ])
    expect(findReferences(snapshot, path, findOffset(exampleKeys[1].public)).map(span => span.file.path)).toEqual([
      'dc1/db2/wg0.conf',
      'dc1/db1/wg0.conf',
      'dc1/db3/wg0.conf',
    ])
  })
  test('resolve an address to its interface and to the prefixes that route it', () => {
    expect(findDefinition(snapshot, path, findOffset('10.20.1.12/32'))!.targets.map(formatSpan)).toEqual([
      'dc1/db2/wg0.conf:3 10.20.1.12/24',
    ])
    expect(findReferences(snapshot, path, findOffset('10.20.1.11/24')).map(formatSpan)).toEqual([
      'dc1/db1/wg0.conf:3 10.20.1.11/24',
      'dc1/db2/wg0.conf:9 10.20.1.11/32',
      'dc1/db3/wg0.conf:9 10.20.1.11/32',
    ])
  })
})

describe('annotations and outline', () => {
  test('an inlay hint shows the host name after each Peer header', () => {
    expect(
      getInlayHints(snapshot, path, { file: parsed.file, start: 0, end: text.length }).map(
        ({ text: label, span }) => `${offsetToPosition(span.file, span.start).line + 1} ${label}`,
      ),
    ).toEqual(['7 db2'])
  })
  test('code lenses simulate an outage of the node or the tunnel', () => {
    expect(
      getCodeLenses(snapshot, path).map(({ title, command }) => `${title} ${JSON.stringify(command?.arguments[0])}`),
    ).toEqual([
      'Simulate outage of node db1… {"lose":["node:db1"],"cluster":"prod"}',
      'Simulate outage of a tunnel… {"lose":["tunnel:db1/db2"],"cluster":"prod"}',
    ])
  })
  test('the outline shows host names and no secrets', () => {
    const symbols = getDocumentSymbols(snapshot, 'dc1/db2/wg0.conf')
    expect(symbols.map(({ name, detail }) => `${name} ${detail ?? ''}`.trim())).toEqual([
      'Interface of host db2',
      'db1 10.20.1.11/32',
      'db3 10.20.1.13/32',
    ])
    expect(JSON.stringify(symbols, (key, value: unknown) => (/span/i.test(key) ? undefined : value))).not.toContain(
      'foretellExampleKey',
    )
  })
  test('semantic tokens are in order and do not overlap', () => {
    const tokens = getSemanticTokens(snapshot, path)
    expect(tokens.length).toBeGreaterThan(10)
    expect(tokens.every(({ span }, i) => i === 0 || tokens[i - 1]!.span.end <= span.start)).toBe(true)
  })
})
