/**
 * Translates the actions of a plan into operations on real nodes. It reads only what the plan prints: the command line,
 * the nodes to run it on, the statement or the instruction. Any other text is an error, so that no action is skipped.
 */

import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { PlanStepAction } from '../../server/src/core/plans/procedure.ts'
import { hasExited, stopNode } from './cassandra-node.ts'
import {
  executeAsOperator,
  getNode,
  listLiveNodes,
  type PlanCluster,
  runNodetoolOn,
  saveOutput,
  startPlanNode,
  waitForRing,
} from './plan-cluster.ts'

/** `afterBatch` is called whenever a batch of restarted nodes is back in the ring. */
export type Operation = (cluster: PlanCluster, afterBatch: () => Promise<void>) => Promise<void>

export const notUnderstood = (what: string, text: string) =>
  new Error(`the lab does not understand the ${what} "${text}"`)

export const splitNames = (list: string) => list.split(/, | and /)

/** Throws if the lab cannot carry out the action. */
export function parseAction(action: PlanStepAction): Operation {
  switch (action.kind) {
    case 'cql':
      return cluster => executeAsOperator(cluster, action.statement)
    case 'run':
      return parseRunAction(action)
    case 'restart':
      return parseRestartAction(action)
    case 'do':
      for (const [pattern, execute] of instructions) {
        const match = pattern.exec(action.instruction)
        if (match) return cluster => execute(cluster, match.slice(1), action.instruction)
      }
      throw notUnderstood('instruction', action.instruction)
  }
}

function parseRunAction({ on, command, data }: PlanStepAction & { kind: 'run' }): Operation {
  const [target, isSequential] = [on.replace(/, one at a time$/, ''), on.endsWith(', one at a time')]
  const [listNodes, run] = [parseTarget(target), parseCommand(command)]
  return async cluster => {
    const names = listNodes(cluster).toSorted()
    if (names.length === 0) throw new Error(`"${on}" names no node`)
    if (data && 'nodes' in data && data.nodes.toSorted().join() !== names.join())
      throw new Error(`"${on}" names ${names}, but the data-safety check assumed ${data.nodes}`)
    if (isSequential) for (const name of names) await run(cluster, name)
    else await Promise.all(names.map(name => run(cluster, name)))
  }
}

function parseTarget(target: string): (cluster: PlanCluster) => readonly string[] {
  if (target === 'each live node') return cluster => listLiveNodes(cluster).map(({ name }) => name)
  if (target === 'the new node') return ({ nodes }) => [...nodes.keys()].slice(-1)
  const names = /^nodes? (db\d.*)$/.exec(target)?.[1]
  if (names !== undefined) return () => splitNames(names)
  const [, others, exception] = /^(.+) except (db\d)$/.exec(target) ?? []
  if (others) return cluster => parseTarget(others)(cluster).filter(name => name !== exception)
  const match = /^each node(?: of datacenters? (dc\d.*))?$/.exec(target)
  if (!match) throw notUnderstood('target', target)
  return ({ files }) =>
    files.cluster.datacenters
      .filter(({ name }) => match[1] === undefined || splitNames(match[1]).includes(name))
      .flatMap(({ nodes }) => nodes.map(({ name }) => name))
}

type NodeCommand = (cluster: PlanCluster, node: string) => Promise<void>

function parseCommand(command: string): NodeCommand {
  if (/^sudo systemctl (?:re)?start cassandra$/.test(command)) return startPlanNode
  if (command === 'sudo systemctl stop cassandra') return (cluster, node) => stopNode(getNode(cluster, node).process)
  const [program, ...args] = command.split(' ')
  if (program !== 'nodetool' || !args.every(arg => /^[\w.-]+$/.test(arg))) throw notUnderstood('command', command)
  return async (cluster, node) => {
    await runNodetoolOn(cluster, node, args)
    if (args[0] === 'decommission') getNode(cluster, node).status = 'LEFT'
  }
}

function parseRestartAction({ batches, instruction, method }: PlanStepAction & { kind: 'restart' }): Operation {
  if (instruction !== undefined || !method) throw notUnderstood('restart', instruction ?? batches.join())
  const commands = method.flatMap(({ text, command }) => (command ?? text).split(' && ').map(parseCommand))
  return async (cluster, afterBatch) => {
    for (const batch of batches) {
      for (const run of commands) await Promise.all(batch.map(name => run(cluster, name)))
      await waitForRing(cluster)
      await afterBatch()
    }
  }
}

const password = 'of the lab'
export const clientLogin = { name: 'app', password }

/** Runs the statements that an instruction quotes, and changes the login where it says so. */
async function executeQuotedStatements(cluster: PlanCluster, _: unknown, instruction: string): Promise<void> {
  for (const [, role, statement] of instruction.matchAll(/log in as `(\w+)`|`((?:CREATE|ALTER|GRANT) [^`]+)`/g))
    if (role !== undefined) cluster.operatorLogin = { name: role, password }
    else await executeAsOperator(cluster, statement!.replace('…', password))
}

async function startEmptyNode(cluster: PlanCluster, name: string, javaOptions: readonly string[]): Promise<void> {
  const previous = cluster.nodes.get(name)
  if (previous) await stopNode(previous.process)
  rmSync(join(cluster.home, name, 'data'), { recursive: true, force: true })
  await startPlanNode(cluster, name, javaOptions)
}

type InstructionHandler = (cluster: PlanCluster, captures: readonly string[], instruction: string) => Promise<void>

const instructions: readonly (readonly [RegExp, InstructionHandler])[] = [
  [
    /^Start Cassandra on node (\w+)(?: with empty data directories\.$|\. .*empty data directories, and `auto_bootstrap: false`)/,
    (cluster, [name]) => startEmptyNode(cluster, name!, []),
  ],
  [
    /^Start Cassandra on node (\w+) with empty data directories and the JVM option `([^`]+)`\.$/,
    (cluster, [name, option]) => startEmptyNode(cluster, name!, [option!]),
  ],
  [/^Save the output in nodetool\.txt again, /, saveOutput],
  // The lab has no scheduled repairs.
  [/^Resume the repairs\./, async () => {}],
  // These introduce the statement that follows. The lab always meets the condition.
  [/^A (?:rebuild|decommission) .* clear that record, which holds none of your data:$/, async () => {}],
  [/^If keyspace `system_auth` still names datacenter \w+:$/, async () => {}],
  // A statement that fails ends the lab.
  [/^If a statement fails, do not go on\./, async () => {}],
  // No lab runs that long.
  [/^If you try again after more than gc_grace_seconds, /, async () => {}],
  [
    /^Move the clients out of the new replicas in datacenter (\w+)\./,
    async (cluster, [name]) => {
      cluster.clientDatacenters = cluster.clientDatacenters.filter(other => other !== name)
    },
  ],
  // The lab deploys the earlier files before it runs the command again.
  [
    /^Restore the previous seed lists, and run the command again\.$/,
    async cluster => {
      await Promise.all(listLiveNodes(cluster).map(({ name }) => runNodetoolOn(cluster, name, ['reloadseeds'])))
    },
  ],
  // The lab passes a JVM option to only one start.
  [/^From now on, start node \w+ without the JVM option \w+\. No restart is needed\.$/, async () => {}],
  [
    /^Make sure that Cassandra cannot start again on the dead node (\w+)\./,
    async (cluster, [name]) => {
      if (!hasExited(getNode(cluster, name!).process)) throw new Error(`node ${name} is not dead`)
    },
  ],
  [
    /^Stop Cassandra on nodes? (.+), and (?:disable|empty) /,
    async (cluster, [names]) => {
      await Promise.all(splitNames(names!).map(name => stopNode(getNode(cluster, name).process)))
    },
  ],
  [
    /^After that, you can send clients to datacenter (\w+)\.$/,
    async (cluster, [name]) => {
      cluster.clientDatacenters = [...cluster.clientDatacenters, name!]
    },
  ],
  [
    /^In the drivers, set the local datacenter to (\w+) /,
    async (cluster, [name]) => {
      cluster.clientDatacenters = [name!]
    },
  ],
  [
    /^Roll out the user name and password to the drivers\./,
    async cluster => {
      cluster.clientLogin = clientLogin
    },
  ],
  // The lab's clients avoid that node by themselves.
  [/^In a firewall, reject new connections |^Open the client port of node db1 /, async () => {}],
  [/^On node db1, log in with `cqlsh [^`]+`/, executeQuotedStatements],
]
