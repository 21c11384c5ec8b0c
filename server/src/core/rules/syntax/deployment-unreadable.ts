import type { IniInventoryProblem, UnreadableDeploymentFile } from '../../deployments/unreadable/unreadable-file.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { findYamlSlip } from '../../validation/slips/line-slips.ts'
import { defineRule } from '../rule.ts'
import { addSlip } from '../shared/slip-fixes.ts'
import { describeYamlProblem, type SyntaxProblemText } from './yaml-problem-messages.ts'

const toolNames: Readonly<Record<UnreadableDeploymentFile['tool'], string>> = {
  compose: 'Docker Compose',
  kubernetes: 'kubectl',
  ansible: 'Ansible',
}

const iniMessages: Readonly<Record<IniInventoryProblem['error'], SyntaxProblemText>> = {
  encoding: ['it is saved as UTF-16 or with a byte order mark', 'Save it as plain UTF-8'],
  'invalid-section': ['this section header is not valid', 'Use the form `[group]`, with both brackets and no spaces'],
  'unknown-section-type': [
    'this section type is unknown',
    'Put only `vars` or `children` after the colon in a section header',
  ],
  'quote-not-closed': ['a quote on this line is never closed', 'Add the closing quote'],
  'host-variable-without-value': [
    'everything after the host name must have the form name=value',
    'Remove any spaces around `=`, and quote a value that contains spaces',
  ],
  'group-variable-without-value': ['this line of a vars section sets no value', 'Use the form `name=value`'],
  'invalid-group-name': [
    'this line of a children section is not the name of one group',
    'Write one group name on each line',
  ],
  'invalid-host': ['this host name is not valid', 'Write a range as `db[01:06]`, and do not end a name with a colon'],
  'undefined-group': ['no section defines this group', 'Correct its name, or add a section for it'],
}

export default defineRule({
  id: 'syntax/deployment-unreadable',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  traits: ['unreadable-file'],
  title: 'syntax error in a Compose, Kubernetes or Ansible file',
  description: joinParagraphs(
    'Reports the first syntax error in a file that deploys Cassandra or WireGuard.',
    joinSentences(
      'Foretell checks Compose files, Ansible files, and Kubernetes manifests, kustomizations and patches.',
      'It skips templates, such as Helm and Jinja files.',
    ),
  ),
  rationale: joinSentences(
    'The deployment will fail, because Docker Compose, kubectl or Ansible cannot read the file.',
    'Until you fix the error, Foretell does not check the nodes that depend on the file, or their schema.',
  ),
  remedy: joinParagraphs(
    'Correct the syntax, then run the check again. The most common causes are:',
    bulletList(
      'a tab in the indentation',
      'a quote that is not closed',
      'a line that is indented differently from its neighbors',
    ),
  ),
  errorMessages: [
    'found character that cannot start any token',
    'did not find expected key',
    'mapping values are not allowed in this context',
    'Expected key=value host variable assignment, got: …',
  ],
  sources: ['Measured: go-yaml 4.0 (Compose), sigs.k8s.io/yaml 1.6 and ansible-core 2.19 on mutated files'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: "cassandra:5.0
#          ^ error[syntax/deployment-unreadable]: this quote is never closed
  db2:
    image: cassandra:5.0
`,
  valid: `
#- compose.yaml
services:
  db1:
    image: "cassandra:5.0"
`,
  fixed: { replace: 'image: "cassandra:5.0', with: 'image: "cassandra:5.0"' },
  *check({ parsed, unreadableDeployment }) {
    if (!unreadableDeployment) return
    const { tool, problem } = unreadableDeployment
    if (problem.kind === 'merge-conflict') return
    const [reason, help] = problem.kind === 'ini' ? iniMessages[problem.error] : describeYamlProblem(problem)
    const violation = {
      span: problem.span,
      headline: `${toolNames[tool]} cannot read this file because ${reason}`,
      detail: 'The nodes that depend on this file are not checked until you fix it.',
      help,
      entities: [fileEntity(parsed.file)],
    }
    const slip = problem.kind === 'ini' ? undefined : findYamlSlip(problem, tool)
    yield addSlip(violation, slip, `${toolNames[tool]} cannot read this file`)
  },
})
