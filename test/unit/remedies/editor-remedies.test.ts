/** Remedies as the editor offers them: as quick fixes, as plans, and as trials in the what-if panel. */

import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import type { WhatIfQuestion } from '../../../server/src/core/reports/what-if/what-if-question.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { writeCluster } from './cluster-spec.ts'
import { listActions, load, oneNode, rfTwo, twoRacks, twoSites } from './remedy-fixtures.ts'

describe('the editor', () => {
  test('a new rack opens its plan with the number of nodes and their racks', () => {
    expect(listActions(writeCluster(twoRacks), 'failure/lost-with-one-rack')[0]).toMatchObject({
      title: 'Plan: Add a rack with 2 nodes to east…',
      plan: { cluster: 'prod', link: { procedure: 'add-node' }, answers: { dc: 'east', count: '2', 'rack 2': 'r3' } },
    })
  })

  test('a help that names a plan opens it', () => {
    expect(listActions(writeCluster(twoSites), 'security/internode-plaintext')).toMatchObject([
      { plan: { link: { procedure: 'internode-encryption' }, answers: { to: 'all' } } },
    ])
  })

  test('a level is changed in the file of the client', () => {
    const client = (level: string) =>
      `spring:\n  cassandra:\n    contact-points: 10.0.0.1,10.0.0.2\n    local-datacenter: east\n    keyspace-name: shop\n    request:\n      consistency: ${level}\n`
    const files = writeCluster({ ...rfTwo, replication: { east: 3 }, workload: undefined })
    const [action] = listActions(files.set('app/application.yml', client('all')), oneNode)
    const edits = action && 'edits' in action ? action.edits : []
    expect(applyEdits(edits[0]!.span.file, edits)).toBe(client('QUORUM'))
  })

  test('a failover is added to a workload in flow style', () => {
    const config = (rest: string) =>
      `workloads: [{ keyspace: shop, clients: [east]${rest} }]\nassertions: [shop survives any 1 datacenter]\n`
    const [action] = listActions(writeCluster(twoSites).set('foretell.yaml', config('')), 'assertions/failed')
    const edits = action && 'edits' in action ? action.edits : []
    expect(applyEdits(edits[0]!.span.file, edits)).toBe(config(', failover: [west]'))
  })

  test.each([
    [rfTwo, 'node:east-1'],
    [twoRacks, 'rack:east/r1'],
  ])('trying a remedy changes the simulation, and not the workspace (%#)', (spec, target) => {
    const snapshot = load(writeCluster(spec))
    const lose = [target]
    const simulate = (trial?: WhatIfQuestion['trial']) =>
      runToCompletion(askWhatIf(snapshot, { lose, cluster: 'prod', trial }))
    const { remedies = [] } = simulate().answer!
    expect(remedies).not.toEqual([])
    for (const { title } of remedies)
      expect(simulate({ title, lose })).toMatchObject({ question: { trial: { title } }, answer: { result: 'ok' } })
    expect(simulate({ title: remedies[0]!.title, lose }).answer!.trialPlan).toMatchObject({ answers: { dc: 'east' } })
    expect(simulate({ title: 'No longer offered', lose })).toMatchObject({
      answer: { result: 'fails' },
    })
  })
})
