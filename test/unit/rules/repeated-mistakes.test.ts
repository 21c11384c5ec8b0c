/**
 * Property: a mistake that spoils a verdict on one gateway or node still does so on more of them. People copy one
 * WireGuard file to make the next, so the same mistake is often in all. A failure may become unknown, because wrong
 * routes also hide where the nodes are, but nothing may become OK.
 */
import { expect, test } from 'vitest'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { createSeededRandom } from '../../model-check/seeded-random.ts'
import {
  analyzeFiles,
  createNetwork,
  type Files,
  type Host,
  layouts,
  listNetworkFindings,
  writeNetwork,
} from '../../support/gateway-networks.ts'
import { shareOfRuns, sparse } from '../../support/test-size.ts'
import { unwrap } from '../../support/unwrap.ts'

const lans = /, 10\.[1-4]\.0\.\d+\/\d+/g

/** Each changes the text of a host's file. */
const mistakes: Readonly<Record<string, (text: string, host: Host) => string>> = {
  'no subnets': text => text.replace(lans, ''),
  'other subnets': text => text.replace(lans, entry => entry.replace('10.', '172.2')),
  'its own subnet': (text, { lan }) => text.replace(lans, lan ? `, ${lan}.0/24` : ''),
  'a missing comma': text => text.replaceAll(', ', ' '),
  'an unknown key': text => text.replace('MTU', 'Mtus'),
  'a malformed subnet': text => text.replace(lans, entry => `${entry}4`),
  'a byte order mark': text => `\uFEFF${text}`,
  'Table = off': text => text.replace('MTU', 'Table = off\nMTU'),
  'endpoints inside the tunnel': text => text.replaceAll('192.0.2.', '10.99.0.'),
  'no peers': text => text.slice(0, text.indexOf('[Peer]')),
  'a large MTU': text => text.replace('1420', '1500'),
}

const networks = (['mesh', 'hub', 'mixed', 'star'] as const).flatMap(shape =>
  Object.keys(mistakes).map(mistake => ({ shape, mistake })),
)
const firstSeed = Number(process.env.SEED ?? 1) * 1000

function judge(files: Files) {
  const snapshot = analyzeFiles(files)
  const request = { lose: [], level: 'EACH_QUORUM', operation: 'write', allUp: true, failOnOutage: true } as const
  const { clusters, gate } = unwrap(buildFailureReport(snapshot, request)).report
  const isReported =
    listNetworkFindings(snapshot).length > 0 ||
    snapshot.findings.some(({ rule }) => ['mtu/above-underlay', 'syntax/unsupported-encoding'].includes(rule))
  return { isOk: clusters[0]!.result === 'ok', passesGate: gate!.passed, isReported }
}

test.each(Array.from({ length: shareOfRuns(2 * networks.length, sparse) }, (_, index) => firstSeed + index))(
  'network %i',
  seed => {
    const random = createSeededRandom(seed)
    // The step is coprime with the number of networks, so that a few runs differ in both shape and mistake.
    const { shape, mistake } = networks[(seed * 13) % networks.length]!
    const options = {
      shape,
      siteCount: random.between(2, 3),
      style: random.oneOf(['subnet', 'hosts', 'wide'] as const),
    }
    const [layout, hasKeys] = [random.oneOf(Object.keys(layouts) as (keyof typeof layouts)[]), random.isTrue(0.5)]
    const hosts = createNetwork(options)
    const files = writeNetwork(hosts, layout, hasKeys)
    expect(judge(files)).toEqual({ isOk: true, passesGate: true, isReported: false })

    const remaining = hosts.filter(({ peers }) => peers)
    const spoiled: string[] = []
    let isSpoiled = false
    while (remaining.length > 0) {
      const [host] = remaining.splice(random.between(0, remaining.length - 1), 1) as [Host]
      const path = layouts[layout](host)[1]
      files.set(path, mistakes[mistake]!(files.get(path)!, host))
      spoiled.push(host.name)
      const result = judge(files)
      isSpoiled ||= !result.isOk
      const label = `${mistake} on ${spoiled}: ${JSON.stringify(options)}, ${layout}, keys: ${hasKeys}`
      expect(result, label).toMatchObject(
        isSpoiled ? { isOk: false, passesGate: false, isReported: true } : { isOk: true },
      )
    }
    // Only gateways have subnets, and only those need a route beyond the tunnel network.
    if (shape !== 'star') expect(isSpoiled, `${mistake}, ${shape}`).toBe(true)
  },
)
