/** Clusters whose hosts may have a copied datacenter or rack, and what Foretell says about them. */

import { expect, test } from 'vitest'
import { expandOccurrences } from '../../../../server/src/core/findings/finding.ts'
import { buildTracedSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { listenOn, writeHost, writeKeyspace } from '../../../support/plain-hosts.ts'
import { wordFinding } from '../../../support/worded-finding.ts'

export interface Layout {
  readonly names?: string
  /** Three numbers stand for an address in 10.0.0.0/8. */
  readonly addresses?: string
  readonly datacenters?: readonly string[]
  /** The RF in each datacenter. */
  readonly factors?: readonly number[]
}

/** `racks` has a word for each host, and a slash between datacenters. By default, host n is db<n> at 10.8.0.<n>. */
export function writeCluster(racks: string, layout: Layout = {}): string {
  const { names, datacenters = ['porto', 'faro', 'braga'], factors = [3, 3] } = layout
  const places = racks
    .split(' / ')
    .flatMap((site, index) => site.split(' ').map(rack => `${datacenters[index]} ${rack}`))
  const addresses = (layout.addresses?.split(' ') ?? places.map((_, index) => `8.0.${index + 1}`)).map(address =>
    /^\d/.test(address) ? `10.${address}` : address,
  )

  const hosts = places.map((place, index) =>
    writeHost(names?.split(' ')[index] ?? `db${index + 1}`, listenOn(addresses[index]!), {
      place,
      seeds: addresses[0]!,
    }),
  )
  return hosts.join('') + writeKeyspace(factors.map((factor, index) => `'${datacenters[index]}': ${factor}`).join())
}

const listFindings = (text: string) => buildTracedSnapshot(parseFixture(text)).findings.flatMap(expandOccurrences)
export const findCopies = (text: string) =>
  listFindings(text)
    .filter(({ rule }) => rule === 'identity/unfinished-copy')
    .map(wordFinding)

/** Lists the headlines about copies, and then the questions that other helps begin with. */
function listSuspicions(text: string): readonly string[] {
  const findings = listFindings(text)
  const headlines = findings.flatMap(({ rule, headline }) => (rule === 'identity/unfinished-copy' ? headline : []))
  return [...headlines, ...new Set(findings.flatMap(({ advice }) => advice.otherReading?.split(', correct')[0] ?? []))]
}

type Row = readonly [name: string, text: string, ...suspicions: string[]]
export const testRows = (rows: readonly Row[]) =>
  test.each(rows)('%s', (_, text, ...suspicions) => expect(listSuspicions(text)).toEqual(suspicions))

export const askDc = 'If a node with dc=porto belongs in faro'
export const askRack = (nodes: string) => `If ${nodes} is really in another rack`
