/**
 * Property test with corrupted files in a small cluster. Analysis must always finish, spans must lie within their
 * files, and fixes must apply and converge.
 */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatMessage, listFixes } from '../../server/src/core/findings/finding.ts'
import { collectSafeFixEdits } from '../../server/src/core/findings/safe-fixes.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { Span } from '../../server/src/core/source/span.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { generateDefaultYaml } from '../support/default-files.ts'
import { fixtures } from '../support/read-corpus.ts'
import { shareOfRuns } from '../support/test-size.ts'

// The default file is mostly comments. Remove them so that the mutations hit settings.
const defaultSettings = generateDefaultYaml('3.11').replace(/^[ \t]*#.*\n|^\s*\n/gm, '')
const tunnel = `[Interface]
PrivateKey = yAnz5TF+lXXJte14tji3zlMNq+hd2rYUIgJBgB3fBmk=
Address = 10.0.0.1/24
ListenPort = 51820
PostUp = iptables -A INPUT -p tcp --dport 7000 -j ACCEPT

[Peer]
PublicKey = HIgo9xNzJMWLKASShiTqIybxZ0U3wGLiUeJ1PKf8ykw=
AllowedIPs = 10.0.0.2/32, 10.1.0.5/24
Endpoint = 192.0.2.1:51820
`
const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE TABLE shop.t (a int PRIMARY KEY) WITH gc_grace_seconds = 60;
`
const cluster: readonly SourceFile[] = [
  ...fixtures.read('multi-node/compose-with-mounted-files'),
  { path: 'config/node1/cassandra.yaml', text: defaultSettings },
  { path: 'config/node1/wg0.conf', text: tunnel },
  { path: 'config/node1/jvm-server.options', text: '-Xms8G\n-Xmx8G\n-XX:+UseG1GC\n' },
  { path: 'schema/shop.cql', text: schema },
  {
    path: 'foretell.yaml',
    text: 'workloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }\nlongestOutage: 6h\n',
  },
]

type Mutation = (text: string, offset: number, secondOffset: number) => string
const insert =
  (inserted: string): Mutation =>
  (text, offset) =>
    text.slice(0, offset) + inserted + text.slice(offset)

const mutations: readonly Mutation[] = [
  (text, offset) => text.slice(0, offset),
  (text, offset) => text.slice(offset),
  (text, offset, secondOffset) =>
    text.slice(0, Math.min(offset, secondOffset)) + text.slice(Math.max(offset, secondOffset)),
  (text, offset, secondOffset) => text + text.slice(Math.min(offset, secondOffset), Math.max(offset, secondOffset)),
  (text, offset) => {
    const lines = text.split('\n')
    const line = offset % lines.length
    return [...lines.slice(0, line), lines[line]!, ...lines.slice(line)].join('\n')
  },
  text => text.replaceAll('\n', '\r\n'),
  text => text.replaceAll('\n', '\r'),
  text => `\ufeff${text}`,
  (text, offset, secondOffset) =>
    insert('<<<<<<< ours\na: 1\n=======\na: 2\n>>>>>>> theirs\n')(
      text,
      text.lastIndexOf('\n', offset) + 1,
      secondOffset,
    ),
  ...[
    '\0',
    '\x07',
    '\ufffd',
    '\ud800',
    '\u2028',
    '\x85',
    '\t',
    '"',
    "'",
    '/*',
    '$$',
    '{{ x',
    '{% if a %}',
    '${A}',
    '#',
    ':',
    '- ',
    '*a ',
    '&a ',
    '!b ',
  ].map(insert),
  insert('['.repeat(3000)),
  insert('\n[Peer]\n'.repeat(500)),
  insert('x'.repeat(50_000)),
  insert(`\na: &a [x]\nb: &b [${'*a,'.repeat(9)}]\nc: &c [${'*b,'.repeat(9)}]\nd: [${'*c,'.repeat(9)}]\n`),
]

const corruptionArbitrary = fc.record({
  file: fc.nat(cluster.length - 1),
  steps: fc.array(fc.record({ mutation: fc.constantFrom(...mutations), at: fc.nat(), other: fc.nat() }), {
    minLength: 1,
    maxLength: 3,
  }),
})

function getAllFindings(files: readonly SourceFile[]) {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  return workspace.snapshot().findings
}

function isWithinFile({ file, start, end }: Span): boolean {
  return start >= 0 && start <= end && end <= file.text.length
}

test('a corrupted file yields valid spans and fixes that converge', () => {
  fc.assert(
    fc.property(corruptionArbitrary, ({ file, steps }) => {
      let { text } = cluster[file]!
      for (const { mutation, at, other } of steps)
        text = mutation(text, at % (text.length + 1), other % (text.length + 1))
      let files = cluster.map((source, i) => (i === file ? { path: source.path, text } : source))
      let findings = getAllFindings(files)
      for (const finding of findings) {
        expect(isWithinFile(finding.span), finding.rule).toBe(true)
        expect(
          finding.related.every(({ span }) => isWithinFile(span)),
          finding.rule,
        ).toBe(true)
        expect(formatMessage(finding)).not.toMatch(/undefined|NaN|\[object/)
        for (const fix of listFixes(finding))
          expect(
            fix.edits.every(({ span }) => isWithinFile(span)),
            `${finding.rule}: ${fix.title}`,
          ).toBe(true)
      }
      // Like --fix, repeat until no more fixes are offered.
      for (let round = 0; ; round++) {
        const edits = collectSafeFixEdits(findings)
        const fixed = files.map(source => ({ path: source.path, text: applyEdits(source, edits) }))
        if (fixed.every((source, i) => source.text === files[i]!.text)) break
        expect(round, 'rounds of fixes').toBeLessThan(20)
        files = fixed
        findings = getAllFindings(files)
      }
    }),
    { numRuns: shareOfRuns(60) },
  )
}, 120_000)
