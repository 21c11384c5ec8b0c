/** The rows of the what-if panel: what fails, grouped by the application that sends it. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Client } from '../../model/client/client.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listApplications } from '../../simulation/verdict/moved-traffic.ts'
import { nameKeyspaces } from '../../simulation/wording/request-names.ts'
import { type SummarizedResult, summarizeWorkloads } from '../../simulation/wording/summary-lines.ts'
import { baseName } from '../../source/source-file.ts'
import type { FailingStatement } from '../failure/failing-statements.ts'
import type { FailureTextReportData } from '../failure/failure-report.ts'
import { formatClientName } from '../map/cluster-map.ts'

export interface ServiceAnswer {
  /** The application. Requests that no known application sends are named after their keyspaces. */
  readonly name: string
  readonly isClient: boolean
  readonly says: string
  readonly keyspaces: readonly string[]
  /** Positions in the `statements` of the answer. */
  readonly statements: readonly number[]
  /** The titles of the answer's `remedies`, and its `remedyLimits`, that are about these keyspaces. */
  readonly advice?: readonly string[]
  /** The ids of those remedies, the best first. */
  readonly remedyIds?: readonly string[]
  /** The positions of those limits. */
  readonly limits?: readonly number[]
}

const sourceFolders: readonly string[] = ['src', 'lib', 'app', 'internal', 'pkg']

/** Many services have a `store.py`, so code is named by its project's folder, and by more if that is not enough. */
function listNames(client: Client): readonly string[] {
  const path = client.codeFile?.path
  if (path === undefined) return [formatClientName(client)]
  const folders = path.split('/').slice(0, -1)
  const source = folders.findIndex(name => sourceFolders.includes(name))
  const project = folders[(source < 0 ? folders.length : source) - 1]
  return project === undefined ? [baseName(path), path] : [project, `${project} (${baseName(path)})`, path]
}

function createNamer({ clients }: Cluster): (client: Client) => string {
  const entries = clients.map(listNames).flatMap(names => names.map(name => ({ name, full: names.at(-1) })))
  const byName = groupBy(entries, ({ name }) => name)
  return client => {
    const names = listNames(client)
    return names.find(name => (byName.get(name) ?? []).every(({ full }) => full === names.at(-1))) ?? names.at(-1)!
  }
}
/** `lines` are the summary lines of the requests that fail, with the most important first. */
export function listServiceAnswers(
  { subject: { scenario }, isPartitioned }: FailureTextReportData,
  lines: FailureTextReportData['lines'],
  statements: readonly FailingStatement[],
): readonly ServiceAnswer[] {
  const nameService = createNamer(scenario.cluster)
  const listSenders = (result: SummarizedResult): readonly string[] =>
    result.login
      ? []
      : unique(listApplications(scenario.cluster, result).flatMap(({ client }) => (client ? nameService(client) : [])))

  // Requests without a known application get a row for the logins, or for their keyspaces.
  const entries = lines.flatMap(({ results }) => {
    const sent = results.map(result => ({ result, names: listSenders(result) }))
    const unowned = sent.flatMap(({ result, names }) => (names.length > 0 ? [] : result))
    const fallback = results[0]!.login ? 'logins' : nameKeyspaces(unowned)
    return [
      ...sent.flatMap(({ result, names }) => names.map(name => ({ name, isClient: true, result }))),
      ...unowned.map(result => ({ name: fallback, isClient: false, result })),
    ]
  })

  return [...groupBy(entries, ({ name }) => name)].map(([name, group]) => {
    const results = group.map(({ result }) => result)
    const uses = results.flatMap(result => result.statements ?? []).filter(({ client }) => nameService(client) === name)
    const files = new Set(uses.map(({ statement, span }) => (statement?.code.span ?? span).file.path))
    const sentences = summarizeWorkloads(results, { scenario, isPartitioned }).map(({ says }) => says)
    return {
      name,
      isClient: group[0]!.isClient,
      says: sentences.join(' '),
      keyspaces: unique(results.map(({ keyspace }) => keyspace)),
      statements: statements.flatMap(({ file, result }, index) => (result === 'fails' && files.has(file) ? index : [])),
    }
  })
}
