/**
 * Tests encrypted files and pointer files (Git LFS, git-annex). The file name determines the kind, the content is
 * unknown, and one info finding reports this.
 */
import { describe, expect, test } from 'vitest'
import { parseFile } from '../../../server/src/core/syntax/file-kind.ts'
import { buildSnapshot, check } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const lfsPointer = `version https://git-lfs.github.com/spec/v1
oid sha256:4d7a214614ab2935c943f9e0ff69d22eadbb8f32b1258daaa5e2ca24d17e2393
size 12345
`

describe('detection by file header', () => {
  test.each([
    ['ansible-vault', '$ANSIBLE_VAULT;1.1;AES256\n3832\n'],
    ['git-crypt', '\0GITCRYPT\0\x01\x02'],
    ['git-lfs', lfsPointer],
    ['git-annex', '/annex/objects/SHA256E-s12--abc.conf\n'],
    ['sops', '{\n\t"data": "ENC[AES256_GCM,data:Zm9v,iv:YWJj,tag:ZGVm,type:str]",\n\t"sops": {}\n}'],
    ['pgp', '-----BEGIN PGP MESSAGE-----\n\nhQIMA\n'],
    ['age', 'age-encryption.org/v1\n-> X25519 abc\n'],
    ['age', '-----BEGIN AGE ENCRYPTED FILE-----\nYWdl\n'],
    ['openssl', 'U2FsdGVkX1+abc\n'],
  ])('%s', (encryption, text) => {
    for (const path of ['wg0.conf', 'cassandra.yaml', 'cassandra-rackdc.properties', 'jvm-server.options', 'a.cql'])
      expect(parseFile({ path, text }), path).toMatchObject({ encryption, problems: [] })
  })

  test('ignores an encrypted file whose name other programs also use', () => {
    for (const path of ['nginx.conf', 'group_vars/cassandra.yaml', 'cassandra.yml', 'compose.yaml'])
      expect(parseFile({ path, text: '$ANSIBLE_VAULT;1.1;AES256\n3832\n' }).kind, path).toBe('unrecognised')
  })
})

test('still counts the node of a pointer file and reports only that the file is unreadable', () => {
  const fixture = parseFixture(`
#- cluster: 1x3
#- dc1/db2/cassandra.yaml
${lfsPointer}`)
  const { nodes, findings } = buildSnapshot(fixture)
  expect(nodes).toHaveLength(3)
  const baselineRules = new Set(buildSnapshot(parseFixture('#- cluster: 1x3')).findings.map(({ rule }) => rule))
  expect(findings.map(({ rule }) => rule).filter(rule => !baselineRules.has(rule))).toEqual(['syntax/encrypted-file'])
})

test('treats SOPS-encrypted values as unknown and ignores the sops block', () => {
  check(`
#- cassandra.yaml
cluster_name: prod
num_tokens: ENC[AES256_GCM,data:Zm9v,iv:YWJj,tag:ZGVm,type:int]
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: ENC[AES256_GCM,data:Zm9v,iv:YWJj,tag:ZGVm,type:str]
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: ENC[AES256_GCM,data:Zm9v,iv:YWJj,tag:ZGVm,type:str]
sops:
  lastmodified: "2026-01-01T00:00:00Z"
  mac: ENC[AES256_GCM,data:Zm9v,iv:YWJj,tag:ZGVm,type:str]
#- wg0.conf
[Interface]
PrivateKey = ENC[AES256_GCM,data:Zm9vYmFy,iv:YWJj,tag:ZGVm,type:str]
Address = 10.0.0.1/24
MTU = 1420
ListenPort = 51820
[Peer]
PublicKey = ENC[AES256_GCM,data:Zm9vYmFy,iv:YWJj,tag:ZGVm,type:str]
AllowedIPs = 10.0.0.2/32
[sops]
mac = ENC[AES256_GCM,data:Zm9v,iv:YWJj,tag:ZGVm,type:str]
version = 3.9.0
`)
})
