/** One cause is one problem, however many clients or peers it has, and one fix ends it. */
import { describe, expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { getQuickFixes } from '../../../server/src/core/editor/quick-fix.ts'
import { isErrorOrWarning } from '../../../server/src/core/findings/finding.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { listProblems } from '../../../server/src/lsp/diagnostics/diagnostics.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const load = (fixture: string): Snapshot => buildTracedSnapshot(parseFixture(fixture))
const listWarnings = ({ findings }: Snapshot) =>
  listProblems(findings).filter(finding => isErrorOrWarning(finding) && finding.effect !== 'exposes')
const listHeadlines = (snapshot: Snapshot): string =>
  listWarnings(snapshot)
    .map(({ headline }) => headline)
    .join('\n')

function applyOnlyFix(snapshot: Snapshot): Snapshot {
  const fixes = getQuickFixes(listWarnings(snapshot))
  expect(fixes).toHaveLength(1)
  const { edits } = fixes[0]!
  return snapshot.withTexts(new Map(edits.map(({ span: { file } }) => [file.path, applyEdits(file, edits)])))
}

describe('RF 2', () => {
  const client = (folder: string, level: string, datacenter = 'dc2'): string => `#- ${folder}/application.conf
datastax-java-driver.basic {
  contact-points = ["10.20.${datacenter.at(-1)}.11:9042", "10.20.${datacenter.at(-1)}.12:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = ${datacenter}
  request.consistency = ${level}
}
`
  const schema = (first = 3, comment = ''): string =>
    `#- cluster: 2x3\n#- db/schema.cql\n${comment}CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${first}, 'dc2': 2};\n`

  test.each([[['api']], [['api', 'billing']], [['api', 'web', 'worker']]])(
    'is one warning on the 2 with the clients %s',
    names => {
      const snapshot = load(schema() + names.map(name => client(name, 'LOCAL_QUORUM')).join(''))
      expect(
        listWarnings(snapshot).map(({ span }) => getSpanText(span)),
        listHeadlines(snapshot),
      ).toEqual(['2'])
      expect(listHeadlines(applyOnlyFix(snapshot))).toBe('')
      const { path, text } = snapshot.parsed.get('api/application.conf')!.file
      expect(getHover(snapshot, path, text.indexOf('LOCAL_QUORUM'))!.markdown).toContain(
        '**Help:** Raise the replication factor',
      )
    },
  )

  test('does not stand for ALL, or for the factor of another datacenter', () => {
    const snapshot = load(
      schema(2) + client('api', 'LOCAL_QUORUM') + client('web', 'LOCAL_QUORUM', 'dc1') + client('audit', 'ALL'),
    )
    expect(
      listWarnings(snapshot)
        .map(({ span }) => getSpanText(span))
        .sort(),
      listHeadlines(snapshot),
    ).toEqual(['2', '2', 'ALL'])
  })

  test('is suppressed by one comment', () => {
    const comment = '-- foretell: ignore failure/lost-with-one-node the data is a cache\n'
    expect(listHeadlines(load(schema(3, comment) + client('api', 'LOCAL_QUORUM')))).not.toContain('one node')
  })
})

describe('a copied host', () => {
  const base = '#- cluster: 1x4\n#- mesh: 3\n'
  const { text } = load(base).parsed.get('dc1/db3/wg0.conf')!.file
  const copy = `${base}#- dc1/db4/wg0.conf\n${text.replace('10.20.1.13', '10.20.1.14').replace('KeyOfDb3', 'KeyOfDb4')}`

  test('is one problem on its address, whose fix also links it to the original', () => {
    const snapshot = load(copy)
    expect(listHeadlines(snapshot)).toBe('No host lists db4 as a peer, so its tunnels will never come up')
    expect(getSpanText(listWarnings(snapshot)[0]!.span)).toBe('10.20.1.14/24')
    expect(listHeadlines(applyOnlyFix(snapshot))).toBe('')
  })

  test('gets a placeholder for a key that no file shows', () => {
    const snapshot = load(copy.replace(/PrivateKey = .*/, 'PostUp = wg set %i private-key /etc/wireguard/key'))
    expect(listHeadlines(snapshot)).toMatch(/^No host lists db4 .*\(unconfirmed\)$/)
    expect(applyOnlyFix(snapshot).parsed.get('dc1/db3/wg0.conf')!.file.text).toContain('<public-key-of-db4>')
  })
})
