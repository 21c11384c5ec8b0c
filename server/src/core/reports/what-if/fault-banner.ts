/** Makes the verdict of the panel admit the faults in the files. With one, it is at best AT RISK. */

import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { capitalize } from '../../format/text-format.ts'
import { lacksOnlyLogins } from '../../simulation/verdict/unknown-logins.ts'
import { chooseHeadline, listKeyspaceForms, listPlaceForms } from '../../simulation/wording/brief-forms.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { FailureTextReportData } from '../failure/failure-report.ts'
import type { Banner } from './banner.ts'
import type { FaultStanding, UnstartableNodes } from './cluster-faults.ts'
import type { MarkedFault } from './find-faults.ts'

export function admitClusterFaults(
  banner: Banner,
  page: FailureTextReportData,
  { faults, effect, unstartable }: FaultStanding,
  down: readonly string[],
): Banner {
  const { assessment, targets, subject } = page
  const hidden = subject.listFaults().some(({ isBaselined }) => isBaselined)
  if (faults.length === 0 && !unstartable && !hidden) return banner
  const mistakes = faults.length > 0 ? describeMistakes(faults) : 'Your baseline hides a mistake in the files'
  const news = unstartable ? describeUnstartable(unstartable) : mistakes

  // The headline stays with the failure that the user has chosen.
  if (targets.length > 0) {
    const best = unstartable?.nodes.some(name => down.includes(name)) ? 'WARN' : 'AT RISK'
    const status = banner.status === 'OK' ? best : banner.status
    return addSentences({ ...banner, status }, [`${news}.`])
  }

  const hasDownNodes = !!subject.scenario.savedState?.down.length
  if (effect && !hasDownNodes) {
    // A certain risk comes before a doubt.
    const risk = effect === 'doubt' && unstartable !== undefined && `${news}.`
    return addSentences({ ...banner, headline: blameMistakes(faults, page) }, [risk])
  }
  if (assessment.result !== 'ok' && !lacksOnlyLogins(assessment)) return addSentences(banner, [`${news}.`])

  const isCertain = assessment.result === 'ok' && !subject.listFaults().some(({ isInEffect }) => isInEffect)
  const now = isCertain ? 'Requests work now' : 'Requests have enough replicas now'
  return addSentences({ ...banner, status: 'AT RISK', headline: news }, [
    `${now}${unstartable ? describeStop(unstartable, page) : ''}.`,
    (banner.status !== 'OK' || hasDownNodes) && `${banner.headline}.`,
  ])
}

export function admitMeshFaults(banner: Banner, faults: readonly MarkedFault[], hasFailure: boolean): Banner {
  if (faults.length === 0 || banner.status !== 'OK') return banner
  const news = describeMistakes(faults)
  const [headline, sentence] = hasFailure ? [banner.headline, news] : [news, banner.headline]
  return addSentences({ ...banner, status: 'AT RISK', headline }, [`${sentence}.`])
}

const addSentences = (banner: Banner, sentences: readonly (string | false)[]): Banner => ({
  ...banner,
  sentences: [...sentences.flatMap(text => (text ? [[{ text }]] : [])), ...banner.sentences],
})

const describeUnstartable = ({ nodes }: UnstartableNodes): string =>
  chooseHeadline(
    [...(nodes.length > 3 ? [] : [msg`[Node|Nodes] ${nodes}`]), msg`${nodes.length} [node|nodes]`].map(
      who => `${who} will not start again`,
    ),
  )

function describeStop({ nodes, datacenters }: UnstartableNodes, { subject }: FailureTextReportData): string {
  if (datacenters.length === 0) return ''
  const place = datacenters.length < subject.scenario.cluster.datacenters.length && msg` in ${datacenters}`
  const condition = ['that node stops', 'both stop'][nodes.length - 1] ?? 'they all stop'
  return msg`, but will fail${place} if ${condition}`
}

/** Returns a phrase such as `on ber2`, if the fault has one mark. */
function locateFault({ hosts, tunnels, keyspaces }: MarkedFault): string | undefined {
  const places = [
    ...hosts.map(host => `on ${host}`),
    ...tunnels.map(({ ends }) => `in tunnel ${ends.toSorted().join('/')}`),
    ...keyspaces.map(keyspace => `in keyspace ${keyspace}`),
  ]
  return places.length === 1 ? places[0] : undefined
}

function describeMistakes(faults: readonly MarkedFault[]): string {
  if (faults.length > 1) return `The files have ${faults.length} mistakes`
  const place = locateFault(faults[0]!)
  return chooseHeadline([...(place ? [`The files have a mistake ${place}`] : []), 'The files have a mistake'])
}

function blameMistakes(faults: readonly MarkedFault[], { assessment, subject }: FailureTextReportData): string {
  const place = locateFault(faults[0]!)
  const [causes, verb] =
    faults.length > 1
      ? [['mistakes in the files'], 'make']
      : [[...(place ? [`a mistake ${place}`] : []), 'a mistake in the files'], 'makes']
  if (assessment.result !== 'fails')
    return chooseHeadline(causes.map(cause => `${capitalize(cause)} may make requests fail`))

  const results = selectWorstResults(assessment)
  const { source, outcome, unmet } = results[0]!
  const isPartial = (unmet ?? outcome).verdict !== 'fails'
  const noun = `${isPartial ? 'some ' : ''}${source === 'login' ? 'logins' : 'requests'}`
  const victims = isPartial || source === 'login' || faults[0]!.keyspaces.length > 0 ? [] : listKeyspaceForms(results)

  const clients = unique(results.map(({ client }) => client))
  const places = listPlaceForms(subject.scenario.cluster, clients)
  const effects = [...victims, noun].flatMap(victim => places.map(datacenters => `${victim} fail${datacenters}`))
  return chooseHeadline(causes.flatMap(cause => effects.map(effect => `${capitalize(cause)} ${verb} ${effect}`)))
}
