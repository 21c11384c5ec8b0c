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

Foretell assumes that the cluster runs the base revision. It compares effective values, so comments, key order, units,
line ends and moved files are not changes.
It groups the changes by [how they take effect](json.md#diff-json), with the most severe
first, and the [\`change\` rules](rules/change.md) describe each risky edit. The output ends with the new findings, the
procedure steps that the edit performs or skips, the changes in failure tolerance, and the data to stream. Under an
operator, every setting takes a restart.

The exit status is 2 if a partial clone or a submodule lacks a file of the base,
if you edited the target of a link in a clone that has no symbolic links,
or if the base is both a folder and a branch: write \`./name\` or \`name~0\`. VS Code
[compares with HEAD](editors.md#comparison-with-head) as you type, and a [CI job](ci.md#github) can post the result on a
pull request. This is the comment for a renamed rack:

${renderExampleComment()}

### Edits that are not analyzed

Foretell compares nodes, versions, cassandra.yaml, JVM options, WireGuard, the schema, data volumes, images and operator
resources. It lists any other edit that concerns a cluster as [not analyzed](cli.md#coverage), for you to review. These
edits need no review, and pass \`--require-complete\`:

| Edit | Except |
|---|---|
| A label or annotation | One that a selector, Kubernetes, an operator or a tool such as Argo CD uses |
| A readiness probe or a CPU request | Removing the probe, because a rolling update then no longer waits for each node |
| A Compose health check | In a swarm, with profiles or with autoheal, or removing one that a service may wait for |
| An Ansible task for a package, service, user or file | One that concerns Cassandra, Java, the network, disks, limits or the clock, or whose target is a variable |

### CQL migrations

Foretell runs the new statements on top of the schema of the base revision, even in a repository without nodes.
Statements that a Job, a Compose service or an Ansible task passes to \`cqlsh\` count too. Rollback scripts are listed, but
not reviewed. Replication changes go through the same [data-safety check](#data-safety) as plans.
[Migrations](migrations.md) explains how a numbered folder is read.

A plain \`CREATE\` in a file without a number is read as the intended schema, so its edits are listed with the \`ALTER\`
statement that they need. A statement that deletes data [needs a confirming comment](rules/change.md#changedata-dropped).`

const planSection = `## Plan a change

\`foretell plan\` prints the steps of a procedure for your cluster. It applies each step to a copy of the files in memory,
and then checks and simulates the result. It changes no file and runs no command. \`foretell plan --help\` lists the
procedures and their options.

A plan starts with the worst result of any step. It gets a ✓ only if every file was analyzed, and no step risks data,
runs short of disk space, reduces availability, brings an error or has an unmet precondition. If it changes replication or adds nodes, and a
finding about those keyspaces remains, it also says what comes next.

In a step, ✗ marks an unmet precondition, and ☐ one to check on the running cluster. Values that only you know are
placeholders such as \`\${DB7_PUBLIC_KEY}\`. The nodes of one restart batch can be down together. To go back, follow the
Undo of each step in reverse.

\`--format markdown\` prints a checklist, and \`--format json\` adds the exact edits. Files cannot show which commands you
have run, so no step is marked as done.

### Plans for each kind of deployment

If a step cannot be written to a template or manifest, such as a setting for only one host, the plan names the line,
variable or field to change. The step is still simulated. Review your own edit with \`foretell diff\`.

| Deployment | Edits | Restart |
|---|---|---|
| Files for each node | The files | \`systemctl restart cassandra\`. Change the service name if yours differs |
| Ansible | The template, variable or inventory | Stop the node, run the playbook with \`--limit\`, and start the node |
| Docker Compose | The service, its variables, or a mounted cassandra.yaml | \`docker compose up -d --no-deps --force-recreate SERVICE\` |
| StatefulSet | The manifest | A rollout for one StatefulSet with a readiness probe. Otherwise, one pod at a time with \`OnDelete\` |
| K8ssandra, cass-operator | The resource: its size, datacenters, \`serverVersion\` and settings | By the operator, after an edit or for a task |

A container without a fixed address needs none in \`--new\`, as in \`--new cass4=,rack1\`. An operator names its pods and
fills its racks in turn, so \`--new a --new b\` adds two nodes.

Under K8ssandra and cass-operator, rebuilds, cleanups, SSTable upgrades and node replacements are tasks, and the
operator decommissions nodes. These plans are declined with the reason:

| Plan | Reason |
|---|---|
| \`change-seeds\`, \`change-address\`, \`change-client-port\` | The operator or Kubernetes chooses these values |
| \`decommission\` of any pod but the last, or of the only pod of a rack | The operator chooses the pod, and keeps one in each rack |
| \`remove-node\`, and the removal of a dead datacenter | The operator recreates dead pods, and decommissions only live nodes |
| \`login\` | It starts with one node, but the operator configures a whole datacenter at once |
| \`change-factor\` of a system keyspace under K8ssandra | The operator would undo it |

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
