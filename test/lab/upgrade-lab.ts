/**
 * Upgrades one node from 4.1 with a table that has DateTieredCompactionStrategy. A copy of its data must not start
 * as it is, and the node must start with its rows after the statement that `foretell diff` prints.
 */

import { appendFileSync, cpSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../unit/cli/run-command.ts'
import {
  connectWhenReady,
  createNodeFiles,
  launchNode,
  runNodetool,
  skipGossipWaitOption,
  skipVerificationOption,
  stopNode,
  writeFiles,
} from './cassandra-node.ts'
import { type Connection, countRows, executeCql } from './native-protocol.ts'
import type { ExperimentReporter } from './restart-lab.ts'

const oldVersion = '4.1.10'
const node = { name: 'db1', address: '127.0.0.1', datacenter: 'dc1', rack: 'r1', tokens: [0n] }
const launchOptions = { jmxPort: 17199, javaOptions: [skipGossipWaitOption, skipVerificationOption] }
const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};"
const table =
  "CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY) WITH compaction = {'class': 'DateTieredCompactionStrategy'};"
const ids = Array.from({ length: 20 }, (_, id) => id)

export async function runUpgradeLab(version: string, observe: ExperimentReporter): Promise<void> {
  const [folder, copy] = ['db1', 'copy'].map(name => join(process.cwd(), '.cache/lab/upgrade', name)) as [
    string,
    string,
  ]
  const files = createNodeFiles(oldVersion, node, { seeds: [node.address] })
  for (const path of [folder, copy]) rmSync(path, { recursive: true, force: true })
  writeFiles(folder, files)
  await withNode(oldVersion, folder, async connection => {
    const inserts = ids.map(id => `INSERT INTO shop.orders (id) VALUES (${id})`)
    for (const statement of [keyspace, table, ...inserts]) await executeCql(connection, statement)
  })

  cpSync(folder, copy, { recursive: true })
  const starts = await withNode(version, copy, async () => true).catch(() => false)
  const blamesClass = readFileSync(join(copy, 'output.txt'), 'utf8').includes(
    'Unable to find compaction strategy class',
  )
  observe('without the advice, the node does not start', starts || !blamesClass ? 'see its output.txt' : undefined)

  const advice = await printReview(files, version)
  const statement = /Before the upgrade, run `([^`]+)`/.exec(advice)![1]!
  console.log(`  advice: ${statement}`)
  await withNode(oldVersion, folder, async connection => {
    await executeCql(connection, statement)
    await runNodetool(oldVersion, launchOptions, /`nodetool (snapshot)`/.exec(advice)!.slice(1))
  })

  appendFileSync(join(folder, 'cassandra.yaml'), `${/`(storage_compatibility_mode: \w+)`/.exec(advice)![1]}\n`)
  await withNode(version, folder, async connection => {
    const counts: number[] = []
    for (const id of ids) counts.push(await countRows(connection, `shop.orders WHERE id = ${id}`, 'ONE'))
    observe('after the advice, it starts with its rows', counts.includes(0) ? 'rows are missing' : undefined)
  })
}

async function withNode<T>(version: string, folder: string, work: (connection: Connection) => Promise<T>): Promise<T> {
  const child = launchNode(version, folder, launchOptions)
  const connection = await connectWhenReady(node.address, child)
  const result = await work(connection)
  connection.close()
  await stopNode(child)
  return result
}

async function printReview(files: Readonly<Record<string, string>>, version: string): Promise<string> {
  const revisions = Object.entries({ before: oldVersion, after: version }).flatMap(([folder, release]) =>
    Object.entries({
      ...files,
      'schema.cql': `${keyspace}\n${table}\n`,
      'foretell.yaml': `cassandra: "${release}"\n`,
    }).map(([path, text]) => [`${folder}/${path}`, text] as const),
  )
  return (await runCommand(['diff', '--base', 'before', 'after'], revisions)).output.replace(/\s+/g, ' ')
}
