/**
 * Tests LSP conversions: URIs and paths, snippets for clients without snippet support, and publishing only changed
 * diagnostics.
 */
import { describe, expect, test } from 'vitest'
import { createDiagnosticsPublisher } from '../../../../server/src/lsp/diagnostics/diagnostics-publisher.ts'
import { parseWhatIfParams } from '../../../../server/src/lsp/protocol/from-lsp.ts'
import { stripTabStops } from '../../../../server/src/lsp/protocol/to-lsp.ts'
import {
  canonicalizeUri,
  createWorkspaceRoots,
  pathToUri,
  uriToPath,
} from '../../../../server/src/lsp/protocol/uri-paths.ts'

describe('URIs', () => {
  test.each([
    ['file:///c%3A/a%20b/', 'file:///c:/a b'],
    ['file:///C:/a b', 'file:///c:/a b'],
    ['vscode-vfs://github/x/y', 'vscode-vfs://github/x/y'],
    ['file:///100%/x', 'file:///100%/x'],
    ['file:////server/share/a%20b', 'file:////server/share/a b'],
    ['file:///c#/what?/x', 'file:///c#/what?/x'],
  ])('normalizes %s to %s', (uri, key) => {
    expect(canonicalizeUri(uri)).toBe(key)
  })

  test.each([
    [
      'file:///c%3A/Users/me/conf',
      'file:///C:/users/Me/conf/DC1/Cassandra.yaml',
      'file:///c:/Users/me/conf/dc1/cassandra.yaml',
    ],
    [
      'file://server/share/conf',
      'file://SERVER/Share/conf/DC1/Cassandra.yaml',
      'file://server/share/conf/dc1/cassandra.yaml',
    ],
  ])('maps a Windows file to one path regardless of case: %s', (folder, first, second) => {
    const roots = createWorkspaceRoots([{ uri: folder, name: 'conf' }])
    expect(uriToPath(roots, first)).toBe('DC1/Cassandra.yaml')
    expect(uriToPath(roots, second)).toBe('DC1/Cassandra.yaml')
    expect(uriToPath(createWorkspaceRoots([{ uri: 'file:///w', name: 'w' }]), 'file:///W/x')).toBeUndefined()
  })

  test("uses the CLI's paths for one folder, and unique prefixes for several", () => {
    const singleRoot = createWorkspaceRoots([{ uri: 'file:///w/a', name: 'a' }])
    expect(uriToPath(singleRoot, 'file:///w/a/dc%201/x.cql')).toBe('dc 1/x.cql')
    expect(uriToPath(singleRoot, 'file:///w/ab/x.cql')).toBeUndefined()
    const twoRoots = createWorkspaceRoots([
      { uri: 'file:///w/a', name: 'conf' },
      { uri: 'file:///w/b', name: 'conf' },
    ])
    expect(uriToPath(twoRoots, 'file:///w/a/x.cql')).toBe('conf/x.cql')
    expect(uriToPath(twoRoots, 'file:///w/b/x.cql')).toBe('conf-2/x.cql')
  })

  test('uses the innermost of nested folders', () => {
    const roots = createWorkspaceRoots([
      { uri: 'file:///w', name: 'w' },
      { uri: 'file:///w/in', name: 'in' },
    ])
    expect(uriToPath(roots, 'file:///w/in/x.cql')).toBe('in/x.cql')
  })
})

test('encodes a path with an unpaired surrogate without throwing', () => {
  const [root] = createWorkspaceRoots([{ uri: 'file:///work', name: 'work' }])
  expect(pathToUri([root!], 'tokens/\ud800.txt')).toBe('file:///work/tokens/%EF%BF%BD.txt')
})

test('removes tab stops and escapes for clients without snippet support', () => {
  expect(stripTabStops("{'class': '$1', '${2:dc1}': ${3|3,5|}}$0")).toBe("{'class': '', 'dc1': 3}")
  expect(stripTabStops('a \\$ b \\} c \\\\')).toBe('a $ b } c \\')
})

test('publishes only changed diagnostics and clears those that are gone', () => {
  const sent: string[] = []
  const published = createDiagnosticsPublisher((uri, diagnostics) =>
    sent.push(`${uri} ${diagnostics.map(({ message }) => message)}`),
  )
  const range = { start: { line: 0, character: 0 }, end: { line: 0, character: 1 } }
  const createDiagnostics = (message: string) => [{ range, message }]
  published.update(
    new Map([
      ['a', createDiagnostics('1')],
      ['b', createDiagnostics('2')],
    ]),
  )
  published.update(
    new Map([
      ['a', createDiagnostics('1')],
      ['b', createDiagnostics('3')],
    ]),
  )
  published.update(new Map([['b', createDiagnostics('3')]]))
  published.update(
    new Map([
      ['b', createDiagnostics('3')],
      ['c', []],
    ]),
  )
  expect(sent).toEqual(['a 1', 'b 2', 'b 3', 'a '])
})

test('a trial keeps the keyspace for which its remedy was offered', () => {
  const trial = { title: 'Raise the RF of carts to 3', lose: ['node:db1'], keyspace: 'carts' }
  expect(parseWhatIfParams({ lose: [], trial }).trial).toEqual(trial)
})
