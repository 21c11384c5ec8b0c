/** Tests on the samples and the scenario cases that the panel's banner is never more reassuring than the verdict. */

import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { buildClusterMaps } from '../../../../server/src/core/reports/map/cluster-map.ts'
import type { Banner } from '../../../../server/src/core/reports/what-if/banner.ts'
import type { WhatIfAnswer } from '../../../../server/src/core/reports/what-if/what-if-answer.ts'
import { ask, load } from '../../../support/ask-panel.ts'
import { readFolder } from '../../../support/read-corpus.ts'
import { share } from '../../../support/test-size.ts'

const listFolders = (parent: string): readonly string[] =>
  readdirSync(parent, { withFileTypes: true }).flatMap(entry => (entry.isDirectory() ? `${parent}/${entry.name}` : []))

/** Asks about nothing, the worst failure of each kind, two nodes, and a node with each of those failures. */
function listAnswers(folder: string): readonly WhatIfAnswer[] {
  const snapshot = load(readFolder(folder))
  return buildClusterMaps(snapshot).flatMap(({ cluster, isMesh, sites }) => {
    const atRest = isMesh ? undefined : ask(snapshot, { cluster })
    if (!atRest) return []

    const nodes = sites.flatMap(({ racks }) => racks.flatMap(rack => rack.nodes.map(({ name }) => `node:${name}`)))
    const targets = atRest.scorecard!.rows.flatMap(({ target }) => target || [])
    const failures = [nodes.slice(0, 2), ...targets.flatMap(target => [[target], [target, nodes.at(-1)!]])]
    return [atRest, ...failures.flatMap(lose => ask(snapshot, { cluster, lose }) ?? [])]
  })
}

const readBanner = ({ headline, sentences }: Banner): string =>
  [headline, ...sentences.map(phrases => phrases.map(({ text }) => text).join(''))].join('\n')

/** Returns the status of `simulate` or, with nothing down and nothing wrong, that of the worst single failure. */
function findVerdictStatus({ status, caveat, lose, scorecard, doubtsOnlyLogins }: WhatIfAnswer): Banner['status'] {
  const worst = (['FAIL', 'UNKNOWN', 'WARN'] as const).find(sign => scorecard!.rows.some(row => row.status === sign))
  if (lose.length === 0 && worst === 'FAIL' && (status === 'OK' || doubtsOnlyLogins)) return 'AT RISK'
  if (lose.length === 0 && status === 'OK') return worst ?? 'OK'
  return status === 'OK' && caveat?.status === 'WARN' ? 'WARN' : status
}

function expectStatus(answer: WhatIfAnswer, label: string): void {
  const { banner, status, lose, faults, down, doubtsOnlyLogins, scorecard } = answer
  const own = findVerdictStatus(answer)
  const staysDown = scorecard!.endangered && faults?.some(({ hosts }) => hosts.some(host => down.includes(host)))

  // A fault is a certain risk, which comes before an OK and before the doubt about logins.
  const leads = lose.length === 0 ? status === 'OK' || doubtsOnlyLogins : own === 'OK'
  if (!faults || !leads) expect(banner.status, label).toBe(own)
  else expect(staysDown ? ['WARN', 'AT RISK'] : ['AT RISK'], label).toContain(banner.status)
}

function expectEveryPart(answer: WhatIfAnswer, label: string): void {
  const { banner, remarks, decidingAssumptions, conditions, reason, doubt, caveat } = answer
  const text = readBanner(banner)

  const assumed = banner.sentences.flat().filter(({ style }) => style === 'assumed')
  for (const { kind, text: own } of decidingAssumptions)
    expect(assumed, label).toContainEqual(expect.objectContaining({ subject: kind, text: own }))

  for (const condition of conditions)
    if (condition.kind !== 'switch' || !text.includes(condition.text))
      expect(text, label).toMatch(condition.kind === 'switch' ? /clients.* switch/ : condition.text)
  if (caveat) expect(text, label).toContain(caveat.says)

  // The terminal's reason can refer to a share in its headline. A coordinator that lacks replicas is on the map.
  const isDrawn = JSON.stringify(answer.keyspaces).includes(' reaches ')
  for (const part of (!isDrawn && reason?.split('that part')) || [])
    expect(text.replaceAll('\n', ' '), label).toContain(part)

  // The help of a doubt is a next step, and a fault's own step takes its place.
  const cause = doubt && (doubt.includes('. ') ? doubt.slice(0, doubt.indexOf('. ') + 1) : doubt)
  const isAsked = remarks.some(({ title }) => title.includes('system_auth'))
  const isLed = answer.doubtsOnlyLogins && (banner.status === 'AT RISK' || isAsked) && /logins may fail/i.test(text)
  if (cause && !isLed) expect(text, label).toContain(cause)

  const steps = remarks.map(({ note }) => note).join(' ')
  const help = doubt?.slice(cause!.length).trim()
  if (help && !isLed && !answer.faults) expect(`${text} ${steps}`, label).toContain(help)
}

function expectOtherFailures({ banner, keyspaces, services, lose }: WhatIfAnswer, label: string): void {
  const text = readBanner(banner)
  const failing = keyspaces
    .filter(({ result, failsFor }) => result === 'fails' && !failsFor)
    .flatMap(({ names }) => names)
  if (failing.length > 1 && lose.length > 0 && !failing.every(name => text.includes(name)))
    expect(text, label).toMatch(/\d (keyspaces|more)|fails? too/)
  if (services.some(({ isClient }) => isClient)) expect(text, label).toContain('affects service')
}

const listSteps = ({ banner, remarks, lines, remedyLimits, faults = [] }: WhatIfAnswer): readonly unknown[] => [
  [banner, remarks, lines, remedyLimits],
  faults.map(({ headline, advice }) => [headline, advice]),
]

function expectWholeVerdicts(folders: readonly string[]): void {
  const answers = folders.flatMap(folder => listAnswers(folder).map(answer => ({ folder, answer })))
  expect(answers.length).toBeGreaterThan(0)

  for (const { folder, answer } of answers) {
    const label = `${answer.cluster} of ${folder} without ${answer.lose}`
    expectStatus(answer, label)
    expectEveryPart(answer, label)
    expectOtherFailures(answer, label)
    expect(readBanner(answer.banner), label).not.toMatch(/\((assumed|unknown|unnamed)\)|undefined|false/)
    expect(JSON.stringify(listSteps(answer)), label).not.toMatch(/foretell check|First fix [a-z]+\//)

    const isOpen = answer.banner.status === 'UNKNOWN' || answer.result === 'unknown'
    if (!answer.faults) expect(answer.remarks[0]?.kind === 'question', label).toBe(isOpen)
  }
}

test.each(share(listFolders('samples')))('the banner has the whole verdict in %s', folder =>
  expectWholeVerdicts([folder]),
)

// Many cases have no cluster, so they share a test.
test('the banner has the whole verdict in the scenario cases', () =>
  expectWholeVerdicts(share(listFolders('test/scenarios/cases')).map(folder => `${folder}/files`)))

test('a wrong setting in a manifest marks every node that gets it', () => {
  const [atRest] = listAnswers('samples/k8ssandra-two-datacenters')
  expect(atRest!.faults![0]!.hosts).toHaveLength(9)
})
