/** Tests that `explain` shows the findings of `check` for the output of a command. */
import { expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import { explain, unwrapAnswer } from './explain.ts'

const wgShow = `interface: wg0
  public key: aAie12XCsVY8aDCzBnNDC7nBUgzAVuEr4H3jfVbP3V0=
  private key: (hidden)
  listening port: 51820

peer: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
  endpoint: 192.0.2.2:51820
  allowed ips: 10.20.1.12/32
  transfer: 0 B received, 4.20 KiB sent
`

const status = (state: string) => `Datacenter: east
================
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address   Load     Tokens  Owns  Host ID                               Rack
UN  10.0.0.1  1.0 GiB  16      ?     00000000-0000-4000-8000-000000000001  r1
UN  10.0.0.2  1.0 GiB  16      ?     00000000-0000-4000-8000-000000000002  r2
${state}  10.0.0.3  1.0 GiB  16      ?     00000000-0000-4000-8000-000000000003  r3
`

test.each([
  ['live/tunnel-never-up', wgShow],
  ['live/nodes-down', status('DN')],
])('%s is shown once, for a file, for standard input and for an argument', async (rule, text) => {
  const results = [
    await runCommand(['explain', 'db1/out.txt'], [['db1/out.txt', text]]),
    await runCommand(['explain', '-'], [], { standardInput: text }),
    await runCommand(['explain', text], []),
  ]
  expect(results.map(({ status, output }) => [status, output.split(rule).length - 1])).toEqual(Array(3).fill([0, 1]))
  expect(unwrapAnswer(results[0]!.output)).toMatch(/db1\/out\.txt:\d+: /)
})

test('findings of other files are left out', async () => {
  const answer = await explain(status('UN'), { 'db1/wg.txt': wgShow })
  expect(answer).toContain('has no error message or finding')
  expect(answer).not.toContain('live/')
})

test('a warning beside the output is explained, with the findings of the output', async () => {
  const warning =
    'WARN  [GossipStage:1] TokenMetadata.java:1 - Token -42 changing ownership from /10.0.0.2 to /10.0.0.3'
  const answer = await explain(`${status('DN')}\n${warning}\n`, {})
  expect(answer).toContain('New nodes started together')
  expect(answer).toContain('live/nodes-down')
})
