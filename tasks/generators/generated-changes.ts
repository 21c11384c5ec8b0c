/**
 * Generates docs/changes.md for `npm run generate`: the manual's page on `foretell diff` and `foretell plan`, with real
 * output for a sample.
 */
import { renderChangeMarkdown } from '../../server/src/core/change-review/change-markdown.ts'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { readFolder } from '../../test/support/read-corpus.ts'
import { dataSafetySection } from './generated-data-safety.ts'

const sample = 'samples/two-datacenters'
const today = '2026-06-01'

const diffSection = `## Review an edit

\`\`\`sh
foretell diff                          # compare the working tree with HEAD
foretell diff --base main...           # compare it with the commit at which your branch started
\`\`\`

Foretell assumes that the cluster runs the base revision. It compares effective values, so comments, key order and
units are not changes. The [\`change\` rules](rules/change.md) describe each risky edit. An edit that moves data
may be only a warning, so add \`--fail-on warning\` if it should fail a build.

VS Code [compares with HEAD](editors.md#comparison-with-head) as you type, and a [CI job](ci.md#github) can post the
result on a pull request. This is the comment for a renamed rack:

${renderExampleComment()}

### WireGuard

A host that is added, removed, moved or gets a new key is one change, with its steps and the files that the edit missed.
In the editor, one fix carries a new key or endpoint to those files, or removes a retired peer. Other tunnel edits say
which reload, route or restart they need.

### Edits that are not analyzed

Foretell compares nodes, versions, cassandra.yaml, JVM options, WireGuard, the schema, data volumes, images and operator
resources. It lists other edits that could affect a cluster as [not analyzed](cli.md#coverage).

### CQL migrations

Foretell runs new [migrations](migrations.md) on the base's schema, whose statements have all run. Rollback scripts are
not reviewed. Replication changes get the [data-safety check](#data-safety) of plans.

A plain \`CREATE\` in a file without a number is read as the intended schema, so its edits are reviewed as if you
had run the matching \`ALTER\`. A statement that deletes data [needs a confirming comment](rules/change.md#changedata-dropped).

An upgrade is checked against the base's schema, or saved \`DESCRIBE\` output.`

const planSection = `## Plan a change

Edit the files, and [ask for the steps](first-change.md):

    foretell plan                      # since HEAD
    foretell plan --base v12           # since the deployed revision

Foretell generates the steps from the base, simulates each, and says which of your files must not be deployed yet.
Several changes become one plan. An edit that no step covers is named, and gets no ✓.

You can also name a procedure before you edit. \`foretell plan --help\` lists them all.

Add \`--write\` to make the file edits of the next step. It needs committed files, deletes none, and runs no command.
After you commit a step, the same command prints the same plan, because files do not show which commands have run. It
looks back until another change of the cluster, and names its base.

A plan gets a ✓ only if every file was analyzed, requests work with all nodes up, and no step risks data, disk space or
availability, brings an error or has an unmet precondition. The headline names any tolerance that the plan gives up. Every node
must be up, unless the plan replaces or removes it.

In a step, ✗ marks an unmet precondition, and ☐ one to check yourself. To go back, follow each Undo in reverse.

### Plans for each kind of deployment

Plans have the edits and commands for plain hosts, Ansible, Docker Compose, StatefulSets, K8ssandra and cass-operator.
If a step cannot be written to a template or manifest, the plan names what to change. What an operator forbids is declined.

A container without a fixed address needs none in \`--new\`, as in \`--new cass4=,rack1\`. An operator names its pods and
fills its racks in turn, so \`--new a --new b\` adds two nodes.

For CassKop and the Instaclustr operator, Foretell prints only the plans that neither change nor restart nodes. The
commands for containers and operators follow the source and documentation of those tools, and are not tested on them.`

function renderExampleComment(): string {
  const workspace = createWorkspace({ today })
  const files = readFolder(sample).filter(({ path }) => path !== 'expected.txt')
  workspace.apply({ set: files })
  const before = workspace.snapshot()
  const rackFile = files.find(({ path }) => path === 'frankfurt/db4/cassandra-rackdc.properties')!
  workspace.apply({ set: [{ ...rackFile, text: rackFile.text.replace(/^rack=r/m, 'rack=row') }] })
  return renderChangeMarkdown(buildChangeReport(before, workspace.snapshot(), today), path => path)
    .trim()
    .split('\n')
    .map(line => `> ${line}`.trimEnd())
    .join('\n')
}

export function generateChangesPage(): string {
  return [
    `<!-- Generated by \`npm run generate\` from ${sample}. Do not edit. -->`,
    '# Changes and plans',
    '`foretell diff` shows how an edit will affect a running cluster. `foretell plan` lists the steps of a change.',
    diffSection,
    planSection,
    `${dataSafetySection}\n`,
  ].join('\n\n')
}
