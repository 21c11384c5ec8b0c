/**
 * Leaves each edit of a working cluster out in turn. `check --not-deployed` must then report a new error or warning,
 * or list the setting before the first start, or else the cluster must still come up with a working client.
 *
 *     node test/lab/run.mjs 5.0.9 --first-start
 */
import { rmSync } from 'node:fs'
import { parseCassandraVersion } from '../../server/src/core/catalog/cassandra-version.ts'
import { analyse, type CheckReport } from '../../server/src/library/analyse.ts'
import { withNodes } from './cassandra-node.ts'
import { createSite, startDraft } from './first-start-cluster.ts'
import { applyEdits, type Edit, listEdits } from './first-start-files.ts'

const version = process.argv[2] ?? '5.0.9'
const home = `${process.cwd()}/.cache/lab/first-start-${version}`
const edits = listEdits(home)

function checkWithout(omitted?: Edit) {
  const files = applyEdits(
    parseCassandraVersion(version)!.series,
    edits.filter(edit => edit !== omitted),
  )
  const sources = Object.entries(files).map(([path, text]) => ({ path, text }))
  return { files, report: analyse(sources, { cassandra: version, notDeployed: true }).check }
}

/** A warning about a later failure would not lead anybody to the omitted edit. */
const listRules = ({ findings }: CheckReport): readonly string[] =>
  findings
    .filter(({ rule }) => !rule.startsWith('failure/'))
    .flatMap(({ rule, severity }) => (severity === 'error' || severity === 'warning' ? `${severity} ${rule}` : []))

async function runExperiment(): Promise<number> {
  const working = checkWithout()
  if (!working.report.firstStart) throw new Error(`the working cluster has errors: ${listRules(working.report)}`)

  const accepted: (ReturnType<typeof checkWithout> & { readonly name: string })[] = []
  const counts = { reported: 0, listed: 0, started: 0, failed: 0 }
  for (const edit of edits) {
    const { files, report } = checkWithout(edit)
    const added = listRules(report).filter(rule => !listRules(working.report).includes(rule))
    const finding = added.length > 0 ? [...new Set(added)].join(', ') : undefined
    const { checklist = [], steps = [] } = report.firstStart ?? {}
    const line = [...checklist, ...steps].find(text => edit.listedAs?.test(text))
    console.log(`without ${edit.name}: ${finding ?? line ?? 'accepted'}`)
    if (finding ?? line) counts[finding ? 'reported' : 'listed']++
    else accepted.push({ name: edit.name, files, report })
  }

  const site = createSite(home, working.files)
  await startDraft(site, version, working.files, working.report.firstStart)
  console.log('the working cluster came up')
  for (const { name, files, report } of accepted) {
    const error = await startDraft(site, version, files, report.firstStart!).catch(String)
    console.log(`without ${name}: ${error ?? 'came up'}`)
    counts[error ? 'failed' : 'started']++
  }

  console.log(
    `${counts.reported} reported, ${counts.listed} listed, ${counts.started} came up, ${counts.failed} failed`,
  )
  return counts.failed
}

rmSync(home, { recursive: true, force: true })
process.exit((await withNodes(runExperiment)) === 0 ? 0 : 1)
