/** The order and the spacing of the parts of a hover beside findings. */
import { expect, test } from 'vitest'
import { getHover, type HoverOptions } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const path = 'dc1/db1/cassandra.yaml'
const fixture = '#- cluster: 2x1\n#- */*/cassandra.yaml (patch)\nphi_convict_threshold: 5'
const documentation = '**phi_convict_threshold** · number'
const withLinks: HoverOptions = { toUri: () => 'uri', details: { name: 'foretell.showDetails', arguments: [] } }

function getParagraphs(options: HoverOptions, findingCount = 1): readonly string[] {
  const snapshot = buildSnapshot(parseFixture(fixture))
  const phi = snapshot.findings.find(({ rule }) => rule === 'detection/hasty-phi')!
  const findings = [phi, ...snapshot.findings.filter(finding => finding !== phi)].slice(0, findingCount)
  const offset = snapshot.parsed.get(path)!.file.text.indexOf('phi_convict')
  return getHover(snapshot, path, offset, { findings, ...options })!.markdown.split('\n\n')
}

test('without a finding, it starts with the documentation', () => {
  expect(getParagraphs({}, 0)[0]).toBe(documentation)
})

test('beside findings, it is one paragraph of advice that ends with the links', () => {
  expect(getParagraphs({})).toEqual([expect.stringMatching(/^\*\*Help:\*\* .* {2}\n.*heartbeat\.$/)])
  expect(getParagraphs(withLinks, 2)).toEqual([expect.stringMatching(/^\*\*Help.* {2}\n\[Details…\]\(<uri>\)$/s)])
})

test('while the workspace is being read, the documentation stays, and the links get a paragraph', () => {
  const paragraphs = getParagraphs({ ...withLinks, known: 'file' })
  expect([paragraphs[1], paragraphs.at(-1)]).toEqual([documentation, '[Details…](<uri>)'])
})

test('on request, each finding gets a section, and the documentation follows', () => {
  const paragraphs = getParagraphs({ isWhole: true }, 2)
  expect(paragraphs.filter(text => text.startsWith('## '))).toHaveLength(2)
  expect(paragraphs).toContain(documentation)
})
