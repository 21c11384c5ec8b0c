/** Tests the WireGuard parser: spans, merged sections, placeholders, peer names, and robustness on arbitrary text. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { knownValue } from '../../../../server/src/core/source/fact.ts'
import { getSpanText, type Span } from '../../../../server/src/core/source/span.ts'
import { looksLikeWireGuard } from '../../../../server/src/core/syntax/wireguard/detection.ts'
import { parseWireGuard } from '../../../../server/src/core/syntax/wireguard/parser.ts'
import { isWgToolsAtLeast, validateWgSetconf } from '../../../../server/src/core/validation/wireguard/wg-setconf.ts'

const privateKey = 'foretellExampleKeyOfDb1///////////////////A='
const publicKey = 'kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8='
const parse = (text: string, path = 'wg0.conf') => parseWireGuard({ path, text })

describe('parsing', () => {
  test('merges repeated sections, keeps the last single value and appends to lists', () => {
    const parsed = parse(
      `[Interface]\r\nListenPort = 1\r\nAddress = 10.0.0.1/24\r\n[Peer]\nPublicKey = ${publicKey}\nAllowedIPs = 10.0.0.2\nAllowedIPs=10.0.0.3/32, fd00::3\n[interface] # again\nlistenport = 2\nADDRESS = fd00::1/64\n`,
    )
    expect(knownValue(parsed.interface.listenPort)).toBe(2)
    expect(parsed.interface.addresses.map(({ text }) => text)).toEqual(['10.0.0.1/24', 'fd00::1/64'])
    expect(parsed.interface.headers).toHaveLength(2)
    expect(parsed.peers[0]!.allowedIps.map(({ text, length }) => `${text} ${length}`)).toEqual([
      '10.0.0.2 32',
      '10.0.0.3/32 32',
      'fd00::3 128',
    ])
    expect(parsed.errors).toEqual([])
  })

  test('stores only the span of a secret', () => {
    const parsed = parse(
      `[Interface]\nPrivateKey = ${privateKey}\n[Peer]\nPublicKey = ${publicKey}\nPresharedKey = ${privateKey}\n`,
    )
    const secret = knownValue(parsed.interface.privateKey)!
    expect(getSpanText(secret.span)).toBe(privateKey)
    const serialized = JSON.stringify(parsed, (key, value: unknown) => (key === 'file' ? undefined : value))
    expect(serialized).not.toContain(privateKey.slice(0, 12))
  })

  test('does not quote a malformed secret in errors', () => {
    const parsed = parse(
      `[Interface]\nPrivateKey = ${privateKey.slice(1)}\nPrivateKeys = ${privateKey}\n${privateKey}\nPrivateKey: ${privateKey}\n`,
    )
    expect(parsed.errors.length).toBe(4)
    expect(JSON.stringify(parsed.errors, (key, value: unknown) => (key === 'file' ? undefined : value))).not.toContain(
      privateKey.slice(1, 20),
    )
  })

  test('records the host and port spans of an endpoint, with or without spaces', () => {
    for (const text of ['192.0.2.7:51820', '192.0.2.7 : 51820', '[2001:db8::7]:51820']) {
      const endpoint = knownValue(parse(`[Peer]\nPublicKey = ${publicKey}\nEndpoint = ${text}\n`).peers[0]!.endpoint)!
      expect(getSpanText(endpoint.portSpan)).toBe('51820')
      expect(getSpanText(endpoint.hostSpan)).toBe(endpoint.host)
    }
  })

  test('parses inet_aton forms, service names and truncated ports as glibc does', () => {
    const parseEndpointLine = (text: string) =>
      knownValue(parse(`[Peer]\nPublicKey = ${publicKey}\nEndpoint = ${text}\n`).peers[0]!.endpoint)
    expect(parseEndpointLine('192.0.2:51820')).toMatchObject({ form: 'short-ipv4', address: { bits: 0xc0000002n } })
    expect(parseEndpointLine('192.000.002.010:ntp')).toMatchObject({
      address: { bits: 0xc0000208n },
      port: 123,
      portKind: 'service',
    })
    expect(parseEndpointLine('0x7f.1:70000')).toMatchObject({ address: { bits: 0x7f000001n }, port: 4464 })
    expect(parseEndpointLine('*:*')).toMatchObject({ form: 'any', port: 0 })
    expect(parseEndpointLine('2001:db8::2:51820')).toMatchObject({ form: 'bare-ipv6', port: 51820 })
    expect(parseEndpointLine('db2.example.net:51820')).toMatchObject({ form: 'name' })
    for (const invalid of ['192.0.2.256:1', '192.0.2.x:1', ':1', '192.0.2.2:2147483648', 'a..b:1', '[fe80::1%]:1'])
      expect(parseEndpointLine(invalid), invalid).toBe(undefined)
  })

  test('wg accepts a section header with spaces, but wg-quick does not', () => {
    const parsed = parse('[ Interface ]\nListenPort = 1\nAddress = 10.0.0.1/24\n')
    expect(parsed.errors.map(({ kind, word }) => `${kind} ${word}`)).toEqual(['spaced-section Address'])
    expect(knownValue(parsed.interface.listenPort)).toBe(1)
  })

  test('keeps both the whole hook command and the part before # that old tools run', () => {
    const [hook] = parse('[Interface]\nPostUp = echo "a#b" # c\n').interface.hooks
    expect(hook).toMatchObject({ command: 'echo "a', fullCommand: 'echo "a#b" # c' })
  })

  test.each([
    '{{ wg_key }}',
    '$WG_KEY',
    '${KEY}',
    '<server public key>',
    '<--snip-->',
    'YOUR_PUBLIC_KEY',
    '[Insert client public key]',
    '...',
    'xxxx',
  ])('treats %s as a placeholder', value => {
    const parsed = parse(`[Interface]\nPrivateKey = ${value}\n[Peer]\nPublicKey = ${value}\nAllowedIPs = 10.0.0.2/32\n`)
    expect(parsed.errors).toEqual([])
    expect(parsed.peers[0]!.publicKey.kind).toBe('unknown')
  })

  test('notes that a template may omit or repeat lines', () => {
    const parsed = parse(
      '{% for p in peers %}\n[Peer]\n# {{ p.name }}\nPublicKey = {{ p.key }}\n{% if p.host %}\nEndpoint = {{ p.host }}:51820\n{% endif %}\n{% endfor %}\n',
      'wg0.conf.j2',
    )
    expect(parsed).toMatchObject({ template: true, linesMayBeElsewhere: true, errors: [] })
  })

  test('takes the peer name from a comment, but never from a key', () => {
    const readPeerName = (comment: string) =>
      parse(`[Interface]\n${comment}\n[Peer]\nPublicKey = ${publicKey}\n`).peers[0]!.name
    expect(readPeerName('# db2')).toBe('db2')
    expect(readPeerName('# Client: test1 (991ba03d-0052)')).toBe('test1')
    expect(readPeerName('# Name = node.dc1')).toBe('node.dc1')
    expect(readPeerName('# second peer of the office in Rome')).toBe(undefined)
    expect(readPeerName(`# ${privateKey}`)).toBe(undefined)
    expect(readPeerName(`# PrivateKey = ${privateKey}`)).toBe(undefined)
  })

  test('reports only the merge conflict in a conflicted file', () => {
    const parsed = parse('[Interface]\n<<<<<<< HEAD\nMTU = 1\n=======\nMTU = 2\n>>>>>>> x\n')
    expect(parsed.problems.map(({ kind }) => kind)).toEqual(['merge-conflict'])
    expect(validateWgSetconf(parsed, undefined).accepted).toBe(false)
  })
})

test('compares wireguard-tools versions numerically', () => {
  expect(isWgToolsAtLeast(undefined, '1.0.20250521')).toBe(false)
  expect(isWgToolsAtLeast('v1.0.20260223', '1.0.20250521')).toBe(true)
  expect(isWgToolsAtLeast('1.1', '1.0.20260223')).toBe(true)
})

describe('file detection', () => {
  test.each([
    ['hosts/db1/wg0.conf', '', true],
    ['wg12.conf.j2', '', true],
    ['office.conf', '[Interface]\nAddress = 10.0.0.1/24\n', true],
    ['office.conf', '# x\n[peer]\nAllowedIPs=10.0.0.2/32\n', true],
    ['wgserver.conf', 'server { listen 80; }', false],
    ['app.conf', '[Interface]\ncolour = blue\n', false],
    ['10-wg.netdev', '[WireGuard]\nPrivateKey = x\n', false],
    ['readme.md', '[Interface]\nAddress = 10.0.0.1/24\n', false],
  ])('%s %j', (path, text, expected) => {
    expect(looksLikeWireGuard(path, text)).toBe(expected)
  })
})

describe('arbitrary text', () => {
  const fragment = fc.constantFrom(
    '[Interface]',
    '[Peer]',
    '[ Peer ]',
    '\n',
    '\r\n',
    ' = ',
    '=',
    '#',
    ',',
    '\0',
    '\ufeff',
    'PublicKey',
    'AllowedIPs',
    'Endpoint',
    'Address',
    '10.0.0.1/24',
    '::1',
    '[',
    ']',
    ':',
    '51820',
    privateKey,
    '{{',
    '}}',
    '{%',
    '%}',
    '<<<<<<< ',
    '%',
    'é',
    '\ud800',
  )
  const anyText = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.array(fc.oneof(fragment, fc.string({ maxLength: 4 })), { maxLength: 60 }).map(parts => parts.join('')),
  )

  test('is parsed with all spans inside the text', () => {
    fc.assert(
      fc.property(anyText, text => {
        const parsed = parse(text)
        const isInBounds = ({ start, end }: Span) => 0 <= start && start <= end && end <= text.length
        const spans = [
          ...parsed.errors.map(({ span }) => span),
          ...parsed.settings.flatMap(({ keySpan, valueSpan, lineSpan }) => [keySpan, valueSpan, lineSpan]),
          ...parsed.peers.flatMap(peer => [peer.header, peer.block, ...peer.allowedIps.map(({ span }) => span)]),
          ...parsed.interface.addresses.map(({ span }) => span),
          parsed.interface.insertAt,
        ]
        expect(spans.filter(span => !isInBounds(span))).toEqual([])
      }),
      { numRuns: 500 },
    )
  })

  test('is parsed even with extremely long lines', () => {
    const parsed = parse(`[Peer]\nAllowedIPs = ${'10.0.0.1/32,'.repeat(100_000)}\n${'x'.repeat(2_000_000)}\n`)
    expect(parsed.longLines).toHaveLength(2)
  })
})
