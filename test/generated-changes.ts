/**
 * Generates docs/changes.md for `npm run generate`: the manual's page on `foretell diff` and `foretell plan`, with real
 * output for a sample.
 */
import { printPlan } from '../server/src/cli/print-plan.ts'
import { createTerminalLayout } from '../server/src/cli/terminal-text.ts'
import { renderChangeMarkdown } from '../server/src/core/change-review/change-markdown.ts'
import { buildChangeReport } from '../server/src/core/change-review/change-report.ts'
import { formatCodeSpan } from '../server/src/core/format/escape.ts'
import { allProcedures } from '../server/src/core/plans/all-procedures.ts'
import { buildPlanPage } from '../server/src/core/plans/plan-page.ts'
import type { SourceFile } from '../server/src/core/source/source-file.ts'
import { createWorkspace } from '../server/src/core/workspace/workspace.ts'
import { loadTwoDatacenters, requirePlan } from './plans/plan-fixtures.ts'
import { readFolder } from './read-corpus.ts'

const sample = 'samples/two-datacenters'
const today = '2026-06-01'

interface ExampleChange {
  readonly title: string
  /** Returns the text of a file after the change. */
  readonly edit: (file: SourceFile) => string
}

const changes: readonly ExampleChange[] = [
  {
    title: 'Renaming racks',
    edit: ({ path, text }) =>
      path.endsWith('cassandra-rackdc.properties') && path.startsWith('frankfurt/')
        ? text.replace(/^rack=r/m, 'rack=row')
        : text,
  },
  {
    title: 'Lowering a replication factor',
    edit: ({ path, text }) => (path === 'schema.cql' ? text.replace(/(shop .*'frankfurt': )3/, '$12') : text),
  },
  {
    title: 'Changing settings that need no restart',
    edit: ({ text }) =>
      text
        .replace('phi_convict_threshold: 12', 'phi_convict_threshold: 8')
        .replace('max_hint_window: 3h', 'max_hint_window: 1h'),
  },
]

const diffSection = `## Review an edit

\`\`\`sh
foretell diff --base main              # compare the working tree with a branch, tag or commit
foretell diff --base ../before hosts   # compare two directories
\`\`\`

Foretell assumes that the cluster runs the base revision. It compares effective values, so comments, key order, units
and moved files are not changes. The output starts with a one-line summary, followed by the changes in these groups:

| Group | Example |
|---|---|
| Rejected at the next start | A new rack or cluster name on a node that has data |
| May lose data | A new partitioner in Cassandra 5.0 |
| Needs a specific rollout order | Enabling TLS or authentication |
| Moves data | A new node or replication factor |
| Takes effect at the next restart | A new heap size |
| Can be applied without a restart | A new \`max_hint_window\` |
| Has no effect on existing nodes | A new \`initial_token\` |
| New findings | Problems that \`foretell check\` reports only after the edit |

It ends with the procedure steps that the edit performs or skips, the changes in failure tolerance, the amount of data
to stream (if the tokens are known), and the number of fixed findings.

The exit status is 1 if the edit causes a new error, and \`--fail-on\` sets another threshold. If nothing changed, the
\`pretty\` and \`markdown\` formats print only a summary to standard error. See [CI](ci.md) for a job that posts the
Markdown as a pull request comment, and [below](#example-pull-request-comments) for three examples.

**A clean diff does not prove that an edit is safe.** Foretell compares nodes, Cassandra versions, cassandra.yaml
settings, JVM options, keyspace replication, table options and WireGuard settings. It does not compare data volumes,
columns or primary keys, and it does not warn about \`DROP TABLE\` or \`TRUNCATE\`.

In VS Code, run **Foretell: Compare with Branch…** and choose a Git revision or another folder. The list of changes
follows your typing until you run **Foretell: Clear Comparison**. A code lens on a rejected line restores the old
value, and the failure matrix shows the results before and after the edit.

![A code lens warns that node db3 will not start, and offers to restore rack r3](images/comparison.webp)`

const planIntroduction = `## Plan a change

\`foretell plan\` prints the steps of a procedure for your cluster. It applies each step to an in-memory copy of the
files, and then checks and simulates the result. It changes no file and runs no command.`

const planReference = `| Label | Meaning |
|---|---|
| Before | A precondition. ✓ is met, ✗ is not met, and ☐ must be checked on the running cluster |
| Files | The files that the step adds (+), edits (~) or removes (-) |
| Do, CQL, Run | What to do, in this order |
| Restart | The batches of a rolling restart. The nodes of one batch can be down together |
| After | The failures that client requests tolerate after the step, and any new findings |
| Risk | What goes wrong if you skip the step or do it out of order |

\`--format markdown\` prints a checklist. Both that and the terminal output name the files but do not show the edits.
To get the edits, use \`--format json\`, or run **Foretell: Plan a Change…** in VS Code, which can apply those of the
next step. Values that only you know, such as keys and passwords, appear in the edits as placeholders like
\`\${DB7_PUBLIC_KEY}\`.

Most procedures need nodes that have their own cassandra.yaml. The simulation covers availability after each step, not
backups or rollback.`

function renderExamplePlan(): string {
  const to = '10.20.1.13,10.20.2.13'
  const page = buildPlanPage(requirePlan('change-seeds', { to }, loadTwoDatacenters()))
  const command = `cd ${sample}\n$ foretell plan change-seeds --to ${to}`
  return `\`\`\`text\n$ ${command}\n${printPlan(page, createTerminalLayout({ colors: false, columns: 100 }))}\`\`\``
}

function renderProcedureTable(): string {
  const rows = allProcedures.map(
    ({ name, summary, usage }) => `| \`${name}\` | ${summary} | ${usage === '' ? '' : formatCodeSpan(usage)} |`,
  )
  return ['| Procedure | Purpose | Example options |', '|---|---|---|', ...rows].join('\n')
}

export function generateChangesPage(): string {
  const files = readFolder(sample).filter(({ path }) => path !== 'expected.txt')
  const renderComment = ({ edit }: ExampleChange) => {
    const workspace = createWorkspace({ today })
    workspace.apply({ set: files })
    const before = workspace.snapshot()
    workspace.apply({ set: files.map(file => (edit(file) === file.text ? file : { ...file, text: edit(file) })) })
    return renderChangeMarkdown(buildChangeReport(before, workspace.snapshot(), today), path => path)
  }
  return [
    `<!-- Generated by \`npm run generate\` from ${sample}. Do not edit. -->`,
    '# Changes and plans',
    '`foretell diff` shows how an edit will affect a running cluster. `foretell plan` lists the steps of a change.',
    diffSection,
    planIntroduction,
    renderExamplePlan(),
    planReference,
    '### Procedures',
    renderProcedureTable(),
    '## Example pull request comments',
    `This is the output of \`foretell diff --format markdown\` for three edits to \`${sample}\`.`,
    ...changes.flatMap(change => [
      `### ${change.title}`,
      renderComment(change)
        .trim()
        .split('\n')
        .map(line => `> ${line}`.trimEnd())
        .join('\n'),
    ]),
  ]
    .join('\n\n')
    .concat('\n')
}
