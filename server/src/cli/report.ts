/**
 * `foretell report`: one page that works alone, from a disk and without a network: the what-if map, findings,
 * promises, changes against a base, and the same data as JSON for programs.
 */

import { createHash } from 'node:crypto'
import { changeGroups, verdictOf } from '../core/change-review/change-rows.ts'
import { htmlWords } from '../core/format/names-as-data.ts'
import { count } from '../core/format/words.ts'
import { clusterMaps } from '../core/reports/cluster-map.ts'
import { pageAnswers } from '../core/reports/page-answers.ts'
import { type PromiseLine, promiseReport } from '../core/reports/promise-report.ts'
import { toleranceLines, toleranceText } from '../core/reports/resilience-change-table.ts'
import { resilienceReport } from '../core/reports/resilience-report.ts'
import { rangeOf } from '../core/source/range-from-one.ts'
import { judgedCounts } from '../core/workspace/snapshot.ts'
import { parseArguments } from './arguments.ts'
import { thresholds } from './command-table.ts'
import { comparedWith } from './diff.ts'
import type { Host } from './host.ts'
import { loadWorkspace } from './load-workspace.ts'
import { changesAsJson } from './print-changes-json.ts'
import { type CheckReport, checkReport } from './print-json.ts'
import { requireOk, UsageError } from './usage.ts'

/** Things of one cluster that the page can be asked about. */
const mostThings = 60

export async function report(argv: readonly string[], host: Host): Promise<number> {
  const { values, positionals } = parseArguments('report', argv)
  const { snapshot, incomplete, root } = loadWorkspace(
    { paths: positionals, cassandra: values.cassandra, config: values.config },
    host,
  )
  const check = checkReport(snapshot.findings, judgedCounts(snapshot), host.version, path => host.shownPath(root, path))
  const compared = values.base === undefined ? undefined : comparedWith(values.base, positionals[0], values, host)
  const promises = promiseReport(snapshot)
  const answers = pageAnswers(snapshot, mostThings)
  const maps = clusterMaps(snapshot)
  const savedOn = host.today()
  const now = { cluster: maps[0]?.cluster ?? '', lose: [], phase: 'ready', savedOn }
  const parts = host.pageParts()
  const page = pageOf(parts, {
    title: `Foretell: ${maps.map(({ cluster }) => cluster).join(', ') || 'no cluster'}`,
    body: [compared ? changesSection(compared) : '', promisesSection(promises), findingsSection(check, savedOn)].join(
      '',
    ),
    shown: { clusters: maps, now, answers },
    data: {
      check,
      promises,
      resilience: requireOk(resilienceReport(snapshot, {})).report,
      diff: compared && changesAsJson(compared.report, compared),
    },
  })
  const failed = host.writeFile('', values.output, page)
  if (failed) throw new UsageError(`${values.output}: ${failed.why}`)
  host.complain(`Wrote ${values.output} (${Math.round(page.length / 1024)} kB).\n`)
  return incomplete || compared?.incomplete ? 2 : 0
}

function findingsSection({ summary, findings }: CheckReport, day: string): string {
  const judged = [count(summary.files, 'file'), count(summary.nodes, 'node'), count(summary.clusters, 'cluster')]
  const worstFirst = [...findings].sort((a, b) => thresholds.indexOf(a.severity) - thresholds.indexOf(b.severity))
  const items = worstFirst.map(({ rule, severity, message, file, range, docs, places = [] }) => {
    const others = places.length > 0 ? ` and ${count(places.length, 'more location')}` : ''
    const where = `${file}:${range.start.line}${others}`
    return `<li class="${severity}"><p><strong>${severity}</strong> <code>${htmlWords(where)}</code></p><p>${htmlWords(message)}</p><p><a href="${docs}">${rule}</a></p></li>`
  })
  return [
    '<section aria-labelledby="findings" class="findings">',
    `<h2 id="findings">${items.length === 0 ? 'No findings' : count(items.length, 'finding')}</h2>`,
    `<p class="quiet">${judged.join(', ')}, checked on ${day}</p>`,
    items.length > 0 ? `<ol>${items.join('')}</ol>` : '',
    '</section>',
  ].join('')
}

function changesSection({ base, report, shownPath }: ReturnType<typeof comparedWith>): string {
  const part = (title: string, items: readonly string[]) =>
    items.length > 0 ? `<h3>${title}</h3><ol>${items.join('')}</ol>` : ''
  const item = (kind: string, text: string, where = '') => `<li class="${kind}">${where}<p>${htmlWords(text)}</p></li>`
  const groups = changeGroups(report).map(({ title, rows }) =>
    part(
      title,
      rows.map(({ finding, text, at }) => {
        const where = htmlWords(`${shownPath(at.file.path)}:${rangeOf(at).start.line}`)
        return item(finding?.severity ?? '', text, `<p><code>${where}</code></p>`)
      }),
    ),
  )
  return [
    '<section aria-labelledby="changes" class="findings">',
    `<h2 id="changes">Changes since ${htmlWords(base)}: ${htmlWords(verdictOf(report))}</h2>`,
    ...groups,
    part(
      'Procedures',
      report.procedures.map(({ title, why, isOutOfOrder }) => item(isOutOfOrder ? 'warning' : '', `${title}. ${why}`)),
    ),
    part(
      'Failure tolerance',
      toleranceLines(report.resilience).map(line => item(line.isLoss ? 'warning' : 'kept', toleranceText(line))),
    ),
    '</section>',
  ].join('')
}

const said = { kept: 'passed', broken: 'failed', unknown: 'unknown' }

function promisesSection(promises: readonly PromiseLine[]): string {
  if (promises.length === 0) return ''
  const items = promises.map(({ promise, verdict, because }) => {
    const why = because === undefined ? '' : `<p>${htmlWords(because)}</p>`
    return `<li class="${verdict}"><p><strong>${said[verdict]}</strong> <code>${htmlWords(promise)}</code></p>${why}</li>`
  })
  return `<section aria-labelledby="promises" class="findings"><h2 id="promises">Assertions</h2><ol>${items.join('')}</ol></section>`
}

interface Page {
  readonly title: string
  readonly body: string
  /** What the what-if part of the page begins with. */
  readonly shown: unknown
  /** For programs. */
  readonly data: unknown
}

/** Nothing in the data ends the element that holds it, and no script runs but the one that is named by its hash. */
function pageOf({ style, script }: ReturnType<Host['pageParts']>, { title, body, shown, data }: Page): string {
  const json = (value: unknown) => JSON.stringify(value).replaceAll('<', '\\u003c')
  const code = script.replaceAll('</script', '<\\/script')
  const hash = createHash('sha256').update(code).digest('base64')
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${hash}'`
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${htmlWords(title)}</title>
<style>${style}</style>
</head>
<body class="report"><main aria-label="What if"></main>${body}
<script type="application/json" id="saved">${json(shown)}</script>
<script type="application/json" id="data">${json(data)}</script>
<script>${code}</script>
</body>
</html>
`
}
