/** Test helpers that edit the files of `foretell new` as a person would, and read the plan of the edit. */
import { expect } from 'vitest'
import type { PlanReport } from '../../../../server/src/cli/formats/print-json.ts'
import { createKey, type FileEditor } from '../../../support/file-editor.ts'
import type { MemoryRepository } from '../../cli/memory-repository.ts'

export const yamls = /cassandra\.yaml$/

export const setReplication = ({ replace }: FileEditor, factors: string): void =>
  replace(/^schema\.cql/, /(?<=Strategy', ).*(?=})/, factors)

export const encryptNodes = ({ replace }: FileEditor): void =>
  replace(
    yamls,
    /$/,
    `server_encryption_options:
  internode_encryption: all
  keystore: /srv/tls/node.p12
  keystore_password: tangerine
  truststore: /srv/tls/authority.p12
  truststore_password: tangerine
`,
  )

const findSection = (name: string) => new RegExp(`\\n# ${name}\\n\\[Peer\\]\\n(?:.+\\n)+`)

interface Copy {
  readonly from: string
  readonly name: string
  readonly address: string
  readonly dc?: string
}

export function copyHost({ list, read, write, replace }: FileEditor, { from, name, address, dc }: Copy): void {
  const old = /listen_address: (.*)/.exec(read(`hosts/${from}/cassandra.yaml`))![1]!
  const tunnels = list(/wg0\.conf$/)
  for (const path of list(new RegExp(`^hosts/${from}/.*(?<!\\.key)$`))) {
    const text = read(path).replace(new RegExp(`(?<=ddress(?::| =) )${old}`, 'g'), address)
    write(path.replace(from, name), dc ? text.replace(/^dc=.*/m, `dc=${dc}`) : text)
  }
  if (tunnels.length === 0) return

  const section = tunnels.map(path => findSection(from).exec(read(path))?.[0]).find(Boolean)!
  const endpoint = `203.0.113.${name.slice(2)}:51820`
  const own = `\n# ${name}\n[Peer]\nPublicKey = ${createKey(name)}\nAllowedIPs = ${address}/32\nEndpoint = ${endpoint}\nPersistentKeepalive = 25\n`
  for (const path of tunnels) write(path, read(path) + own)
  replace(new RegExp(`${name}/wg0`), /$/, section)
}

export function dropHost({ remove, replace }: FileEditor, name: string): void {
  remove(`hosts/${name}`)
  replace(/wg0\.conf$/, findSection(name), '')
}

export interface AskedPlan {
  readonly status: number
  readonly report: PlanReport
  /** The summary. */
  readonly text: string
  /** The titles of the steps, each followed by what it deploys and by its commands. */
  readonly work: readonly string[]
}

export async function askForPlan(
  { foretell }: Pick<MemoryRepository, 'foretell'>,
  ...words: string[]
): Promise<AskedPlan> {
  const { status, output } = await foretell('plan', ...words, '--format', 'json')
  if (status === 2) throw new Error(output)

  const report: PlanReport = JSON.parse(output)
  const work = report.steps.flatMap(step => [
    step.do,
    ...step.edits.map(({ where }) => where),
    ...step.actions.flatMap(action => {
      if ('restart' in action) return `restart ${action.restart!.flat().join()}`
      return action.run ? `${action.run} on ${action.on}` : (action.cql ?? action.do ?? [])
    }),
  ])
  return { status, report, text: report.summary.map(line => line.text).join('\n'), work }
}

export const hasCheckMark = ({ report }: AskedPlan): boolean => report.summary[0]?.kind === 'good'

export function expectInOrder({ work, text }: AskedPlan, ...patterns: readonly RegExp[]): void {
  let next = 0
  for (const pattern of patterns) {
    next = work.findIndex((line, index) => index >= next && pattern.test(line)) + 1
    expect(next, `${pattern} in:\n${[text, ...work].join('\n')}`).toBeGreaterThan(0)
  }
}
