/** Folders whose hosts have one address are copies in one cluster, or else separate clusters. */

import { expect, test } from 'vitest'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { type HostOptions, listenOn, writeHost, writeTunnel } from '../../../support/plain-hosts.ts'

const copy = (folders: string, options?: HostOptions) => folders.split(' ').map(folder => writeHost(folder, 1, options))
const tuned = (folder: string, options?: HostOptions) =>
  writeHost(folder, `${listenOn('10.8.0.1')}concurrent_reads: 64\n`, options)
const [otherSeed, tunnel] = [{ seeds: '10.8.0.1,10.8.0.2' }, { tunnel: writeTunnel(1, [2]) }]
const named = (seeds: string) => ['db1', 'db2'].map(folder => writeHost(folder, listenOn('db1.example.net'), { seeds }))

test.each<[string, readonly string[], readonly number[]]>([
  ['three equal files', copy('ash elm oak'), [3]],
  ['two equal files', copy('ash elm'), [1, 1]],
  ['two equal files with a peer', copy('ash elm', tunnel), [2]],
  ['two equal files, one with a peer', [...copy('ash', tunnel), ...copy('elm')], [2]],
  ['two equal files with an empty tunnel', copy('ash elm', { tunnel: writeTunnel(1, []) }), [1, 1]],
  ['two equal files in two racks', [...copy('ash', { place: 'porto r1' }), ...copy('elm', { place: 'porto r2' })], [2]],
  ['three files that differ in a setting', [...copy('ash elm'), tuned('oak')], [2, 1]],
  [
    'three files that differ in comments, addresses and seeds',
    [...copy('ash'), ...copy('elm', otherSeed), writeHost('oak', `\n  # A copy.\n${listenOn('10.8.0.1', '0.0.0.0')}`)],
    [3],
  ],
  ['two numbered hosts that are their only seed', copy('db1 db2'), [1, 1]],
  ['two numbered hosts with another seed', [...copy('db1', otherSeed), tuned('db2', otherSeed)], [2]],
  ['two numbered hosts with a peer', [...copy('db1', tunnel), tuned('db2', tunnel)], [2]],
  ['two hosts with other names and another seed', copy('db1 web2', otherSeed), [1, 1]],
  ['a host name that is the only seed', named('db1.example.net'), [1, 1]],
  ['a host name beside another seed', named('db1.example.net,db9.example.net'), [2]],
  ['a plain name', ['ash', 'elm', 'oak'].map(folder => writeHost(folder, listenOn('oak'), { seeds: 'oak' })), [3]],
  [
    'different cluster names',
    copy('ash elm oak').map((host, index) => host.replace('Harbor', `Pier${index}`)),
    [1, 1, 1],
  ],
  ['steps', copy('my-step1 my-step2 my-step3'), [1, 1, 1]],
  ['numbered titles', copy('01-install 02-secure 03-tune'), [1, 1, 1]],
  ['labs', copy('lab1 lab2 lab3'), [1, 1, 1]],
  ['hosts of a lab', copy('lab-db1 lab-db2 lab-db3'), [3]],
  ['mirrors of disks', copy('ash/root/opt/conf elm/root/opt/conf oak/root/opt/conf'), [3]],
  ['one name in the folders of two sites', copy('porto/db1 faro/db1', { place: 'porto r1', ...tunnel }), [2]],
  ['one name in the folders of two clusters', copy('acme/db1 globex/db1', tunnel), [1, 1]],
  ['two names in two folders', copy('acme/db1 globex/db2', tunnel), [2]],
  ['two names below a common folder', copy('all/acme/db1 all/globex/db2', tunnel), [2]],
  [
    'one name, where only one folder is named after a site',
    [...copy('porto/db1', { place: 'porto r1' }), ...copy('south/db1', { place: 'faro r1' })],
    [2],
  ],
  ['two versions of the files of one host', copy('db1/conf db1/root/conf', tunnel), [1, 1]],
  [
    'the names of hosts in those of files',
    copy('db1 db2 db3').map(host => host.replace(/(db\d)\/cassandra/, 'conf/cassandra-$1')),
    [3],
  ],
  ['a copy beside a finished host', [...copy('acme/db1 globex/db3'), writeHost('acme/db2', 2)], [3]],
  [
    'three equal files for localhost',
    ['ash', 'elm', 'oak'].map(folder => writeHost(folder, listenOn('localhost'), { seeds: '127.0.0.1' })),
    [1, 1, 1],
  ],
  ['siblings in two folders', copy('acme/db1 acme/db2 globex/db1 globex/db2', tunnel), [4]],
  ['two names in two stages', copy('before/db1 after/db2', tunnel), [1, 1]],
  ['two names at different depths', copy('acme/db1 globex/more/db2', tunnel), [1, 1]],
  ['two names in paths that differ twice', copy('acme/left/db1 globex/right/db2', tunnel), [1, 1]],
  [
    'two clusters that share several addresses',
    [...copy('acme/db1 globex/db3'), writeHost('acme/db2', 2), writeHost('globex/db4', 2)],
    [2, 2],
  ],
])('%s', (_, hosts, sizes) => {
  const { clusters } = buildSnapshot(parseFixture(hosts.join('')))
  expect(clusters.map(({ nodes }) => nodes.length)).toEqual(sizes)
})
