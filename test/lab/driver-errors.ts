/** Gives the errors that a real driver got to `foretell explain`, together with the output of `nodetool status`. */
import { cpSync, rmSync } from 'node:fs'
import { runCli } from '../scenarios/cases/run-cli.ts'
import { listCauses, unwrapAnswer } from '../scenarios/diagnosis/explain.ts'
import { writeFiles } from './cassandra-node.ts'

/** Returns the whole answer if its first cause does not match the true one. */
export async function findWrongDiagnosis(
  workspace: string,
  status: string,
  error: string,
  trueCause: RegExp,
): Promise<string | undefined> {
  // The original stays without saved output, for the simulations. Its files have other addresses than the nodes.
  const folder = `${workspace}-diagnosis`
  cpSync(workspace, folder, { recursive: true })
  writeFiles(folder, { 'status.txt': status.replaceAll('127.0.0.', '10.20.0.'), 'app.log': error })
  const { output, errorOutput } = await runCli(folder, ['explain', 'app.log'])
  rmSync(folder, { recursive: true })
  const [first = ''] = listCauses(unwrapAnswer(output))
  return trueCause.test(first) ? undefined : `${error}\n${output}${errorOutput}`
}
