/**
 * Tests configuration files that are built into a container image. Settings that the image's scripts mention are
 * unknown, and all others are checked as usual.
 */
import { describe, expect, test } from 'vitest'
import { check, getFindings } from '../../../support/check.ts'

const yaml = `cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
disk_failure_policy: stop
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: 10.0.0.1
rpc_address: 0.0.0.0
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
`
const script = `#!/bin/bash
for key in broadcast_rpc_address cluster_name; do
  sed -ri "s/^(# )?($key:).*/\\2 \${!key}/" "$CASSANDRA_CONFIG/cassandra.yaml"
done
`
const countConflicts = (text: string) => getFindings('settings/startup-conflict', text).length

test('reports the startup conflict if there is no image', () => {
  expect(countConflicts(`#- conf/cassandra.yaml\n${yaml}`)).toBe(1)
})

describe('a script in the image sets the missing address', () => {
  test.each([
    ['beside the file', 'conf/start.sh', ''],
    ['in the folder of the Dockerfile that copies it', 'bin/start.sh', 'COPY conf/cassandra.yaml /etc/cassandra/\n'],
    ['copied with its folder', 'bin/start.sh', 'COPY ["conf", "/etc/cassandra"]\n'],
    ['copied by a pattern', 'bin/start.sh', 'ADD --chown=cassandra conf/*.yaml /etc/cassandra/\n'],
  ])('%s', (_, path, copyInstruction) => {
    const dockerfile = copyInstruction && `#- Dockerfile\nFROM debian:12\n${copyInstruction}`
    expect(countConflicts(`#- conf/cassandra.yaml\n${yaml}#- ${path}\n${script}${dockerfile}`)).toBe(0)
  })

  test('still reports the conflict if the script belongs to another image', () => {
    const dockerfile = '#- proxy/Dockerfile\nFROM debian:12\nCOPY proxy.yaml /etc/cassandra-proxy\n'
    expect(countConflicts(`#- conf/cassandra.yaml\n${yaml}#- proxy/start.sh\n${script}${dockerfile}`)).toBe(1)
  })
})

test('the official image sets the addresses unless its entry point is replaced', () => {
  const dockerfile = '#- Dockerfile\nFROM cassandra:4.1\nCOPY conf/cassandra.yaml /etc/cassandra/\n'
  expect(countConflicts(`#- conf/cassandra.yaml\n${yaml}${dockerfile}`)).toBe(0)
  expect(countConflicts(`#- conf/cassandra.yaml\n${yaml}${dockerfile}ENTRYPOINT ["cassandra", "-f"]\n`)).toBe(1)
})

test('checks settings that no script mentions', () => {
  check(`
#- cassandra: 4.1
#- image/cassandra.yaml
${yaml}concurrent_reads: many
#                 ^^^^ error[settings/wrong-type]
#- image/start.sh
${script}`)
})

test('treats an uppercase word that names its setting as a placeholder for an address, number or class', () => {
  check(`
#- cassandra: 4.1
#- image/cassandra.yaml
cluster_name: MY_SHOP
num_tokens: NUM_TOKENS
concurrent_reads: LOCAL_QUORUM
#                 ^^^^^^^^^^^^ error[settings/wrong-type]
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
disk_failure_policy: STOP_IT
#                    ^^^^^^^ error[settings/wrong-type]
endpoint_snitch: ENDPOINT_SNITCH
listen_address: 10.0.0.1
rpc_address: RPC_ADDRESS
seed_provider:
  - class_name: SEED_PROVIDER
    parameters:
      - seeds: "10.0.0.1"
`)
})
