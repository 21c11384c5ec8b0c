/** `foretell check --fix --not-deployed` keeps what was written on purpose, and still repairs a slip beside it. */

import { expect, test } from 'vitest'
import { type Flaw, mend, replication, seeds, spoil } from './first-draft.ts'

const withFactor = (rf: number) => replication.replaceAll('3', String(rf))
const addScript = (text: string): Flaw => ['schema', /$/, `\n${text}\n`]

const choices: Record<string, readonly Flaw[]> = {
  'a slow keepalive with a comment': [['porto1/wg0', 'Keepalive = 25', 'Keepalive = 600 # metered link']],
  'one copy below a comment of two words': [
    addScript(`-- disposable cache\nCREATE KEYSPACE tiles WITH replication = ${withFactor(1)};`),
  ],
  'two copies below a block comment': [
    addScript(`/*\n * The disks hold no third copy.\n */\nCREATE KEYSPACE film\nWITH replication = ${withFactor(2)};`),
  ],
  'a large MTU with a comment': [['wg0', 'MTU = 1420', '# The leased line has jumbo frames.\nMTU = 1500']],
  'the default phi with a comment': [
    ['cassandra.yaml', 'phi_convict_threshold: 12', '# Dark fiber, so the default will do.\nphi_convict_threshold: 8'],
  ],
  'one seed for each site, with a comment': [
    ['cassandra.yaml', `"${seeds}"`, '"10.44.1.1,10.44.2.1" # only these have fixed addresses'],
  ],
  'one seed for each site, with a comment above their provider': [
    ['cassandra.yaml', seeds, '10.44.1.1,10.44.2.1'],
    ['cassandra.yaml', 'seed_provider', '# Only two hosts have fixed addresses.\nseed_provider'],
  ],
  'a keepalive that is switched off': [['wg0', /Keepalive = 25/g, 'Keepalive = 0']],
  'hints that are off on one host': [['graz2/cassandra.yaml', /$/, 'hinted_handoff_enabled: false\n']],
  'a host that does not bootstrap': [['graz3/cassandra.yaml', /$/, 'auto_bootstrap: false\n']],
  'a collector that the version of Java lacks': [['.options', '-XX:+UseG1GC', '-XX:+UseZGC\n-XX:+ZGenerational']],
  'a length and a foreign key from SQL': [
    addScript('CREATE TABLE routes.legs (id int PRIMARY KEY, stop int REFERENCES stops(id), name varchar(40));'),
  ],
}

test.each(Object.entries(choices))('%s stays', async (_name, flaws) => {
  const meant = spoil(flaws)
  const { files } = await mend(spoil([['graz1/cassandra.yaml', 'num_tokens', 'num_tokns']], meant))
  expect(files).toEqual(meant)
})
