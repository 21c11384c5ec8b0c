/**
 * Gives the logs of real nodes to `foretell explain`. A node fails to start because its seed is down. Then the seed
 * starts, the node starts again, and both shut down. Only the first of these logs has a failure to report.
 */
import { copyFileSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runCli } from '../scenarios/cases/run-cli.ts'
import { unwrapAnswer } from '../scenarios/diagnosis/explain.ts'
import {
  connectWhenReady,
  createNodeFiles,
  hasExited,
  type LabNode,
  launchNode,
  skipGossipWaitOption,
  skipVerificationOption,
  stopNode,
  waitUntil,
  withNodes,
  writeFiles,
} from './cassandra-node.ts'

const createNode = (name: string, index: number): LabNode => ({
  name,
  address: `127.0.0.${11 + index}`,
  datacenter: 'dc1',
  rack: 'r1',
  tokens: [BigInt(index) * 1000n],
})
const [seed, member] = [createNode('seed', 0), createNode('member', 1)]
/** The second seed never starts, so the first one finds no peer and says so. */
const seeds = [seed.address, '127.0.0.13']

/** On a busy machine, a node may warn of a pause after its start. */
const noFailure = /^(?:The log shows no failure\. )?The node started at /

/** Returns the number of wrong answers. */
async function runLab(version: string, home: string): Promise<number> {
  let wrongCount = 0
  const launch = (node: LabNode) =>
    launchNode(version, join(home, node.name), {
      jmxPort: 17190 + Number(node === member),
      javaOptions: [skipGossipWaitOption, skipVerificationOption],
      keepsSystemLog: true,
    })
  const start = async (node: LabNode) => {
    const child = launch(node)
    ;(await connectWhenReady(node.address, child)).close()
    await waitUntil(`${node.name} has logged its start`, () =>
      readFileSync(join(home, node.name, 'output.txt'), 'utf8').includes('Starting listening for CQL clients'),
    )
    return child
  }
  const expectAnswer = async (step: string, node: LabNode, expected: RegExp, logs = ['system.log', 'output.txt']) => {
    for (const log of logs) {
      const copy = `${step}-${log}`
      copyFileSync(join(home, node.name, log), join(home, 'logs', copy))
      const { output, errorOutput } = await runCli(join(home, 'empty'), ['explain', `../logs/${copy}`])
      const answer = unwrapAnswer(output + errorOutput)
      const isRight = expected.test(answer)
      if (!isRight) wrongCount++
      console.log(isRight ? `right ${version} ${copy}: ${answer.split('\n', 1)[0]}` : `WRONG ${copy}:\n${answer}`)
    }
  }
  for (const folder of ['logs', 'empty']) writeFiles(join(home, folder), {})
  for (const node of [seed, member]) writeFiles(join(home, node.name), createNodeFiles(version, node, { seeds }))
  const alone = launch(member)
  await waitUntil('the member gives up', () => hasExited(alone))
  await expectAnswer('failed', member, /^The node stopped at startup, because no seed answered\./)
  const processes = [await start(seed)]
  await expectAnswer('first-start', seed, noFailure)
  processes.push(await start(member))
  await expectAnswer('second-start', member, /^.*node started again at [\s\S]*no seed answered/, ['system.log'])
  await expectAnswer('second-start', member, noFailure, ['output.txt'])
  await stopNode(processes[1]!)
  await expectAnswer('stopped', member, noFailure, ['output.txt'])
  return wrongCount
}

let failed = 0
for (const version of process.argv.length > 2 ? process.argv.slice(2) : ['5.0.9']) {
  const home = `${process.cwd()}/.cache/lab/${version}-logs`
  rmSync(home, { recursive: true, force: true })
  const wrongCount = await withNodes(() => runLab(version, home))
  console.log(`logs of ${version}: ${wrongCount === 0 ? 'passed' : `${wrongCount} answers are wrong`}`)
  if (wrongCount === 0)
    for (const { name } of [seed, member]) rmSync(join(home, name), { recursive: true, force: true })
  failed += wrongCount
}
process.exit(failed === 0 ? 0 : 1)
