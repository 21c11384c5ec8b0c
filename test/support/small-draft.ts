/** A healthy cluster of three nodes in short files, which is checked in a few milliseconds. */

import { type Files, type Flaw, spoil } from '../scenarios/mending/first-draft.ts'
import { buildTracedSnapshot } from './check.ts'
import { healthyCluster, parseFixture } from './fixture.ts'

export const createKeyspace = (name: string, map = "'dc1': 3"): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`

export const writeDriver = (keyspace: string, local = 'dc1', port = 9042): string => `datastax-java-driver.basic {
  contact-points = ["10.20.1.11:${port}", "10.20.1.12:${port}"]
  ${keyspace && `session-keyspace = ${keyspace}`}
  request.consistency = LOCAL_QUORUM
  load-balancing-policy.local-datacenter = ${local}
}
`

export const addSetting = (node: string, line: string): Flaw => [`${node}/cassandra.yaml`, /$/, `${line}\n`]

/** The nodes are db1 to db3 in dc1, each in its own rack. */
export const writeSmallDraft = (flaws: readonly Flaw[] = [], more: Files = {}): Files =>
  spoil(flaws, { ...Object.fromEntries(healthyCluster(1, 3)), 'schema.cql': createKeyspace('shop'), ...more })

export const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

/** The cluster `prod` in the folder of that name, beside a cluster `other` with other addresses. */
export const writeTwoDrafts = (flaws: readonly Flaw[] = []): Files =>
  spoil(flaws, {
    ...inFolder('prod', writeSmallDraft()),
    ...inFolder(
      'other',
      writeSmallDraft([
        ['', 'name: prod', 'name: other'],
        ['', /10\.20\./g, '10.30.'],
      ]),
    ),
  })

export const checkDraft = (files: Files) =>
  buildTracedSnapshot({ ...parseFixture(''), files: Object.entries(files).map(([path, text]) => ({ path, text })) })
