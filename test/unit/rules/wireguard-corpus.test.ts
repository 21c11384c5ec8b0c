/**
 * Tests the findings for unrelated WireGuard files in one folder, and for the meshes in whole repositories. Each
 * expected error is a real problem, and working meshes have no findings. The expected values for the corpus are
 * model-labelled.
 */
import { describe, expect, test } from 'vitest'
import { expandOccurrences } from '../../../server/src/core/findings/finding.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { compareByLocation } from '../../../server/src/core/workspace/checks/finding-order.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { describeCorpus, describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { fixtures } from '../../support/read-corpus.ts'

function getWireGuardFindings(files: readonly SourceFile[]) {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: files })
  const findings = workspace.snapshot().findings.flatMap(expandOccurrences)
  return findings
    .filter(({ rule }) => /^(?:wireguard|mesh|mtu|reach)\//.test(rule))
    .sort((a, b) => compareByLocation(a, b))
}
const formatFinding = (finding: ReturnType<typeof getWireGuardFindings>[number]) =>
  `${finding.span.file.path} ${finding.rule}`
const isWarningOrMisread = ({ severity, rule }: ReturnType<typeof getWireGuardFindings>[number]): boolean =>
  severity === 'warning' || (severity === 'info' && rule === 'wireguard/misread-value')

describe('unrelated files in one folder (fixtures)', () => {
  const findings = getWireGuardFindings(fixtures.read('wireguard'))

  test('reports errors for a peer that is the host itself, and a prefix shared by two peers', () => {
    expect(findings.filter(({ severity }) => severity === 'error').map(formatFinding)).toEqual([
      'own-key-as-peer.conf wireguard/peer-is-self',
      'shared-prefix.conf wireguard/stolen-prefix',
    ])
  })

  test('reports misread values and files that are rewritten on shutdown', () => {
    expect(findings.filter(isWarningOrMisread).map(formatFinding)).toEqual([
      'host-bits.conf wireguard/misread-value',
      'network-as-address.conf wireguard/misread-value',
    ])
    expect(findings.filter(({ severity }) => severity === 'info').map(formatFinding)).toContain(
      'save-config.conf wireguard/rewritten-at-down',
    )
  })

  test('reports nothing about meshes, MTUs or reachability', () => {
    expect(findings.filter(({ rule }) => !rule.startsWith('wireguard/')).map(formatFinding)).toEqual([])
  })
})

describeCorpus('unrelated files in one folder', corpus => {
  const findings = getWireGuardFindings(corpus.read('wireguard'))

  test('reports errors for a peer that is the host itself, and a prefix shared by two peers', () => {
    expect(findings.filter(({ severity }) => severity === 'error').map(formatFinding)).toEqual([
      'Hibios__WireGuardNode__wg0.conf wireguard/peer-is-self',
      'T20A026__SEC-350-01-ENS__wg0.conf wireguard/peer-is-self',
      'hyangrunning__wg__wg0.conf wireguard/stolen-prefix',
    ])
  })

  test('reports misread values and files that are rewritten on shutdown', () => {
    expect(findings.filter(isWarningOrMisread).map(formatFinding)).toEqual([
      'JoelHutton__setup__wg0.conf wireguard/misread-value',
      'Steccas__wireguard-bridge__wg0.conf wireguard/misread-value',
      'joshua-holmes__wireguard-config__server__wg0.conf wireguard/misread-value',
      'mneller__my-wireguard__etc__wireguard__wg0.conf wireguard/misread-value',
      'robertotics4__my-configurations__wg1.conf wireguard/misread-value',
    ])
    expect(findings.filter(({ severity }) => severity === 'info').map(formatFinding)).toContain(
      'hyangrunning__wg__wg0.conf wireguard/rewritten-at-down',
    )
  })

  test('reports nothing about meshes, MTUs or reachability', () => {
    expect(findings.filter(({ rule }) => !rule.startsWith('wireguard/')).map(formatFinding)).toEqual([])
  })
})

/**
 * The expected errors and warnings by repository. In erebe, fd00:cafe::254/123 has host bits. In hyangrunning, both clients
 * have 10.0.0.0/24.
 */
const expected: Readonly<Record<string, readonly string[]>> = {
  'wireguard-shared-prefix': ['wireguard/rewritten-at-down', 'wireguard/stolen-prefix'],
  'erebe__personal-server': ['wireguard/misread-value'],
  hyangrunning__wg: ['wireguard/stolen-prefix'],
}

describeFixturesAndCorpus('repositories', collection => {
  test.each(collection.readRepositories())('$name', ({ name, files }) => {
    const problems = getWireGuardFindings(files).filter(
      ({ severity }) => severity === 'error' || severity === 'warning',
    )
    const rules = new Set(problems.map(({ rule }) => rule))
    expect([...rules].sort()).toEqual(expected[name] ?? [])
  })
})
