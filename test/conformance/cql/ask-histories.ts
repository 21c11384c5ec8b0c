/** Applies generated histories on a real node of each version, and compares Foretell with the results. */
import { writeFileSync } from 'node:fs'
import type { VersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { withNodes } from '../../lab/cassandra-node.ts'
import { connectToNewNode, useNewKeyspace } from './ask-nodes.ts'
import { countReportedRejections, listFalseRejections } from './history-predictions.ts'
import { generateHistories } from './random-histories.ts'

/**
 * Returns a letter for each statement of each history. A rejected statement changes nothing, so the history goes on.
 */
function askNode(version: string, histories: readonly (readonly string[])[]): Promise<readonly string[]> {
  return withNodes(async () => {
    const connection = await connectToNewNode(version)
    const results: string[] = []
    for (const [i, statements] of histories.entries()) {
      await useNewKeyspace(connection, `k${i}`)
      let letters = ''
      for (const statement of statements)
        letters += (await connection.query(statement, 'ONE')).kind === 'error' ? 'r' : 'a'
      results.push(letters)
    }
    connection.close()
    return results
  })
}

/** Returns whether there was no false rejection. With `update`, it records the results in histories.json. */
export async function askHistories(
  releases: readonly { readonly line: VersionSeries; readonly version: string }[],
  { seed, count, update }: { readonly seed: number; readonly count: number; readonly update: boolean },
): Promise<boolean> {
  const histories = generateHistories(seed, count)
  const results: Record<string, readonly string[]> = {}
  let agrees = true
  for (const { line, version } of releases) {
    const letters = await askNode(version, histories)
    const falseRejections = histories.flatMap((statements, i) => listFalseRejections(statements, letters[i]!, line))
    const reported = histories.reduce(
      (sum, statements, i) => sum + countReportedRejections(statements, letters[i]!, line),
      0,
    )
    const rejected = letters.join('').replaceAll('a', '').length
    for (const text of falseRejections.slice(0, 20)) console.log(`${version} accepts ${text}`)
    console.log(
      `${version}: ${falseRejections.length} false rejections in ${histories.flat().length} statements; ${reported} of ${rejected} rejections reported`,
    )
    agrees &&= falseRejections.length === 0
    results[line] = letters
  }
  if (update)
    writeFileSync('test/conformance/cql/histories.json', `${JSON.stringify({ seed, count, results }, null, 2)}\n`)
  return agrees
}
