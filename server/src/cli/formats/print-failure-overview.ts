/**
 * The static parts of the HTML report: a scorecard, and which single failure breaks what. The page's script selects a
 * failure on the map when its row or button is clicked.
 */

import { groupBy } from '../../core/collections/group-by.ts'
import { escapeHtml, renderHtmlText } from '../../core/format/escape.ts'
import { code, joinSentences } from '../../core/format/message-template.ts'
import { capitalize, formatList, pluralize } from '../../core/format/text-format.ts'
import { listStepParagraphs, type ReportStep } from '../../core/reports/document.ts'
import type { ClusterMap } from '../../core/reports/map/cluster-map.ts'
import { createHostNamer } from '../../core/reports/map/map-nodes.ts'
import type {
  FailureOverview,
  FailureOverviewLine,
  FailureOverviewRow,
} from '../../core/reports/resilience/failure-overview.ts'
import type { ResilienceTextReportData } from '../../core/reports/resilience/resilience-report.ts'
import { describeReportScorecard } from '../../core/reports/resilience/scorecard-report.ts'
import type { FailureTarget } from '../../core/reports/scenarios/failure-target-list.ts'
import { describeCluster } from '../../core/reports/scenarios/scenario-lines.ts'

/** Further rows, and further targets of a row, are collapsed. */
const [maxRows, maxTargets] = [12, 3]

export function printScorecard(page: ResilienceTextReportData, steps: readonly ReportStep[]): string {
  const { size, assumed, lines, notes } = describeReportScorecard(page)
  const summary = joinSentences(`${size}.`, assumed)
  return [
    `<section class="failures"><h1>${escapeHtml(describeCluster(page.scenario.cluster))}</h1>`,
    `<p class="quiet">${renderHtmlText(summary)}</p>`,
    ...lines.map(printLine),
    ...notes.map(note => `<p class="quiet">${renderHtmlText(note)}</p>`),
    ...steps.map(printStep),
    '</section>',
  ].join('')
}

function printStep(step: ReportStep): string {
  const { commands = [], notes = [] } = step
  const lines = [...listStepParagraphs(step), ...commands.map(code), ...notes]
  return `<p>${lines.map(renderHtmlText).join('<br>')}</p>`
}

export function printFailureOverviews(overviews: readonly FailureOverview[], maps: readonly ClusterMap[]): string {
  if (overviews.length === 0) return ''
  const tables = overviews.map(overview =>
    printOverview(overview, maps.find(({ cluster }) => cluster === overview.name)!),
  )
  return `<section class="failures" aria-labelledby="failures"><h1 id="failures">Which failure breaks what</h1><p class="quiet">One failure at a time, worst first. <span class="on-screen">Click a row to see the failure on the map.</span></p>${tables.join('')}</section>`
}

/** Returns a function that shortens the names of hosts, also at the ends of a tunnel. */
function createTargetNamer(map: ClusterMap): (target: FailureTarget) => string {
  const nameHost = createHostNamer(map)
  const endsByTunnel = new Map(map.links.flatMap(({ tunnels, ends }) => tunnels.map((name, i) => [name, ends[i]!])))
  return ({ kind, name }) => {
    if (kind === 'tunnel') return endsByTunnel.get(name)?.map(nameHost).join('/') ?? name
    return kind === 'node' || kind === 'gateway' ? nameHost(name) : name
  }
}

function printOverview({ name, isMesh, baseline, rows, notSimulated }: FailureOverview, map: ClusterMap): string {
  const nameTarget = createTargetNamer(map)
  const printTable = (tableRows: readonly FailureOverviewRow[]) =>
    `<table data-cluster="${escapeHtml(name)}"><thead><tr><th scope="col">If this fails</th><th scope="col">Then</th></tr></thead><tbody>${tableRows.map(row => printRow(row, isMesh, nameTarget)).join('')}</tbody></table>`
  const problems = baseline.filter(({ status }) => status !== 'NOTE')
  const moreRows = rows.slice(maxRows)
  const moreFailures = moreRows.filter(({ status }) => status === 'FAIL').length
  const moreLabel = `${pluralize(moreRows.length, 'more row')}${moreFailures > 0 ? `, including ${pluralize(moreFailures, 'failure')}` : ''}`
  const omitted = [...groupBy(notSimulated, target => getNoun(target, isMesh))].map(([noun, { length }]) =>
    pluralize(length, noun),
  )
  return [
    `<h2>${isMesh ? 'Mesh' : 'Cluster'} ${escapeHtml(name)}</h2>`,
    ...baseline.filter(({ status }) => status === 'NOTE').map(printLine),
    problems.length > 0
      ? `<p>These problems exist already. Any failure below can make them worse.</p>${problems.map(printLine).join('')}`
      : '',
    printTable(rows.slice(0, maxRows)),
    moreRows.length > 0 ? `<details><summary>${moreLabel}</summary>${printTable(moreRows)}</details>` : '',
    omitted.length > 0
      ? printLine({
          status: 'NOTE',
          says: `Not simulated: ${formatList(omitted, 5)}. Use \`foretell simulate --lose\` or \`foretell resilience\`.`,
        })
      : '',
  ].join('')
}

function printRow(
  { targets, status, lines, numbersDiffer }: FailureOverviewRow,
  isMesh: boolean,
  nameTarget: (target: FailureTarget) => string,
): string {
  const first = targets[0]!
  const noun = getNoun(first, isMesh)
  const printButtons = (listed: readonly FailureTarget[]) =>
    `<div class="chips">${listed.map(target => printButton(target, nameTarget(target))).join('')}</div>`
  const moreTargets = targets.slice(maxTargets)
  const heading = [
    targets.length === 1 ? capitalize(noun) : `Any one of ${pluralize(targets.length, noun)}`,
    printButtons(targets.slice(0, maxTargets)),
    moreTargets.length > 0
      ? `<details><summary>${moreTargets.length} more</summary>${printButtons(moreTargets)}</details>`
      : '',
  ]
  const effects = [
    ...lines.map(printLine),
    lines.length === 0 ? '<p>The same problems as without this failure.</p>' : '',
    numbersDiffer
      ? `<p class="quiet">Shown for ${noun} ${escapeHtml(first.name)}. The details vary by ${noun}.</p>`
      : '',
  ]
  return `<tr class="${status.toLowerCase()}"><th scope="row">${heading.join('')}</th><td>${effects.join('')}</td></tr>`
}

/** Paper has no tooltips, so it gets the whole name. */
function printButton({ id, name }: FailureTarget, shortName: string): string {
  const [whole, short] = [escapeHtml(name), escapeHtml(shortName)]
  const label =
    short === whole
      ? whole
      : `<span class="on-screen" title="${whole}">${short}</span><span class="whole-name">${whole}</span>`
  return `<button type="button" class="chip" data-target="${escapeHtml(id)}" aria-pressed="false">${label}</button>`
}

function printLine({ status, says }: Pick<FailureOverviewLine, 'status' | 'says'>): string {
  return `<p class="${status.toLowerCase()}"><b class="status">${status}</b> <span>${renderHtmlText(says)}</span></p>`
}

const getNoun = ({ kind }: FailureTarget, isMesh: boolean): string => (isMesh && kind === 'node' ? 'host' : kind)
