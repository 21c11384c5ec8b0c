/**
 * Foretell's own commands as parts of a text. The extension does not install the command line, so its messages name
 * what it has instead. A command that it has nothing for is written as plain words.
 */

import { code, joinSentences } from './message-template.ts'
import { bySurface, linkPlan, type Text } from './text.ts'

/** Each is a noun phrase that can stand where the command does. Where it cannot, use `bySurface` for the clause. */
const editorEquivalents = {
  check: 'the Problems view',
  'check --cassandra': 'the command "Migrate Files to Cassandra Version…"',
  diff: 'the Cassandra Changes view',
  explain: 'the command "Diagnose Error or nodetool Output…"',
  init: 'the command "Create foretell.yaml"',
  new: 'the command "New Cluster…"',
  nodes: 'the Clusters view',
  plan: 'the command "Plan a Change…"',
  resilience: 'the command "Simulate Failure…"',
  simulate: 'the command "Simulate Failure…"',
} as const

const formatCommand = (...words: readonly (string | undefined)[]): string => code(joinSentences('foretell', ...words))

/** Only a terminal shows `options`, because the editor asks for them. */
export const nameCommand = (name: keyof typeof editorEquivalents, options?: string): Text =>
  bySurface(formatCommand(name, options), editorEquivalents[name])

export const nameRulePage = (rule: string): Text =>
  bySurface(formatCommand('explain', rule), { title: "the rule's page", rule })

/** Names a plan in passing. Unlike `namePlan`, it does not become the plan of a finding, and adds no placeholders. */
export const mentionPlan = (procedure: string, options?: string): Text =>
  bySurface(formatCommand('plan', procedure, options), linkPlan({ procedure, options: {} }))
