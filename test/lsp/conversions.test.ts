/** Addresses and paths, snippets for clients without snippets, and what is sent of what changed. */
import { describe, expect, test } from 'vitest'
import { createDiagnosticsPublisher } from '../../server/src/lsp/published.ts'
import { stripTabStops } from '../../server/src/lsp/to-lsp.ts'
import { canonicalizeUri, createRoots, pathToUri, toStandalonePath, uriToPath } from '../../server/src/lsp/uri-paths.ts'

describe('addresses', () => {
  test.each([
    ['file:///c%3A/a%20b/', 'file:///c:/a b'],
    ['file:///C:/a b', 'file:///c:/a b'],
    ['vscode-vfs://github/x/y', 'vscode-vfs://github/x/y'],
    ['file:///100%/x', 'file:///100%/x'],
    ['file:////server/share/a%20b', 'file:////server/share/a b'],
    ['file:///c#/what?/x', 'file:///c#/what?/x'],
  ])('%s is %s', (uri, key) => {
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
  ])('on Windows a file has one path, whatever its capitals: %s', (folder, first, second) => {
    const roots = createRoots([{ uri: folder, name: 'conf' }])
    expect(uriToPath(roots, first)).toBe('DC1/Cassandra.yaml')
    expect(uriToPath(roots, second)).toBe('DC1/Cassandra.yaml')
    expect(uriToPath(createRoots([{ uri: 'file:///w', name: 'w' }]), 'file:///W/x')).toBeUndefined()
  })

  test('one folder gives the paths of the command line, several are told apart', () => {
    const singleRoot = createRoots([{ uri: 'file:///w/a', name: 'a' }])
    expect(uriToPath(singleRoot, 'file:///w/a/dc%201/x.cql')).toBe('dc 1/x.cql')
    expect(uriToPath(singleRoot, 'file:///w/ab/x.cql')).toBeUndefined()
    const twoRoots = createRoots([
      { uri: 'file:///w/a', name: 'conf' },
      { uri: 'file:///w/b', name: 'conf' },
    ])
    expect(uriToPath(twoRoots, 'file:///w/a/x.cql')).toBe('conf/x.cql')
    expect(uriToPath(twoRoots, 'file:///w/b/x.cql')).toBe('conf-2/x.cql')
  })

  test('of folders within folders the inner one counts', () => {
    const roots = createRoots([
      { uri: 'file:///w', name: 'w' },
      { uri: 'file:///w/in', name: 'in' },
    ])
    expect(uriToPath(roots, 'file:///w/in/x.cql')).toBe('in/x.cql')
  })

  test('a document that was never saved is named by its language', () => {
    expect(toStandalonePath('untitled:Untitled-1', 'cql')).toBe('Untitled-1.cql')
    expect(toStandalonePath('file:///etc/cassandra/cassandra.yaml')).toBe('etc/cassandra/cassandra.yaml')
  })
})

test('a name that no address can hold is answered all the same', () => {
  const [root] = createRoots([{ uri: 'file:///work', name: 'work' }])
  expect(pathToUri([root!], 'tokens/\ud800.txt')).toBe('file:///work/tokens/%EF%BF%BD.txt')
})

test('tab stops vanish for clients without snippets, escapes are undone', () => {
  expect(stripTabStops("{'class': '$1', '${2:dc1}': ${3|3,5|}}$0")).toBe("{'class': '', 'dc1': 3}")
  expect(stripTabStops('a \\$ b \\} c \\\\')).toBe('a $ b } c \\')
})

test('only what changed is sent, and nothing stays where nothing is wrong', () => {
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
