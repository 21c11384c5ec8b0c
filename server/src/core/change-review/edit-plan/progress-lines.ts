/** The lines at the top of a plan that compare it with the user's files. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { listPossiblePlaceholders } from '../../model/mesh/placeholders.ts'
import { formatNames } from '../../plans/name-lists.ts'
import type { Plan, PlanSummaryLine } from '../../plans/plan.ts'
import { getOriginPath, isRendered } from '../../source/rendered-file.ts'
import type { ComparedPlan } from './compare-steps.ts'
import { type Difference, isLeftToOperator, isSchemaAddition } from './differences.ts'
import type { Release } from './step-states.ts'

export const toDo = (text: string): PlanSummaryLine => ({ kind: 'to do', text })

const getPath = ({ change }: Difference): string => getOriginPath(change.span)

/** Such as `schema.cql and the WireGuard files of db1 and db2`. */
function formatFiles(differences: readonly Difference[]): string {
  const parts = [...groupBy(differences, ({ unit }) => unit.kind)].flatMap(([kind, group]) => {
    // A statement may be in a file that earlier steps must deploy, such as compose.yaml.
    const nameStatement = (other: Difference) =>
      isRendered(other.change.span.file) ? `${nameEdit(other)} in ${getPath(other)}` : getPath(other)
    if (kind === 'keyspace' || kind === 'file') return group.map(kind === 'file' ? getPath : nameStatement)

    const names = unique(group.map(({ unit }) => unit.name))
    return kind === 'node'
      ? `the Cassandra files of ${formatNames(names)}`
      : `the WireGuard ${names.length > 1 ? 'files' : 'file'} of ${formatNames(names)}`
  })
  return formatList(unique(parts), 6)
}

function nameEdit({ unit, change: { kind, key } }: Difference): string {
  if (unit.kind === 'keyspace') return `the replication of ${code(key)}`
  if (kind === 'node-added' || kind === 'node-removed') return `node ${key}`
  if (kind === 'release') return 'the Cassandra version'
  return kind === 'client' ? `client ${code(key)}` : code(key)
}

export const formatEdits = (differences: readonly Difference[]): string =>
  formatList(unique(differences.map(nameEdit)), 6)

export const describeUnmatched = (differences: readonly Difference[]): string =>
  joinSentences(
    `Do not deploy ${formatFiles(differences)}, because no step has your value for ${formatEdits(differences)}.`,
    'Use the edits of the steps instead.',
  )

/** Says from which step on the user's files may be deployed. */
export function describeReleases({ steps }: Plan, all: readonly Release[]): readonly PlanSummaryLine[] {
  // One script may hold several keyspaces, and then waits for the last of them.
  const isHeldBack = ({ difference, step = steps.length }: Release) =>
    all.some(
      other =>
        difference.unit.kind === 'keyspace' &&
        getPath(other.difference) === getPath(difference) &&
        (other.step ?? steps.length) > step,
    )
  const releases = all.filter(release => release.difference.change.kind !== 'stated' && !isHeldBack(release))

  const byStep = [...groupBy(releases, ({ step }) => step ?? steps.length)].sort(([a], [b]) => a - b)
  const holds = byStep.flatMap(([index, group]) => {
    const files = formatFiles(group.map(({ difference }) => difference))
    const step = steps[index]
    if (!step)
      return `Do not deploy ${files} as you have edited them. Make the edits that the steps show, one step at a time.`
    const removes = step.actions.some(({ data }) => data?.kind === 'decommission' || data?.kind === 'remove-node')
    if (removes)
      return `Do not deploy the edit of ${files} until \`nodetool status\` no longer lists the nodes of step ${index + 1}.`
    return index === 0 ? [] : `Do not deploy ${files} before step ${index + 1}.`
  })

  // An ALTER is run by hand, so its step needs no file.
  const skipped = unique(
    releases.flatMap(({ difference, earlierSteps }) => (difference.unit.kind === 'keyspace' ? [] : earlierSteps)),
  )
  const numbers = skipped.sort((a, b) => a - b).map(index => String(index + 1))
  const ahead = joinSentences(
    msg`Your files are ahead of [step|steps] ${numbers}, which [deploys|deploy] an earlier state of them.`,
    'If that is still to do, set your edit aside, and make the edits one step at a time.',
  )
  return [...holds, ...(numbers.length > 0 ? [ahead] : [])].map(toDo)
}

/** A plan has the key generated on its host, and the user may have typed one from elsewhere. */
export function describeTypedKeys(parts: readonly ComparedPlan[]): readonly PlanSummaryLine[] {
  const hasTypedKey = ({ tunnelEdit, change: { option } }: Difference) =>
    (option === 'PublicKey' || option === 'peer') && tunnelEdit?.peer?.after?.section.publicKey.kind === 'known'
  const generatesKey = ({ steps }: Plan) =>
    steps
      .at(-1)!
      .after.cluster.mesh?.interfaces.some(({ file }) =>
        listPossiblePlaceholders(file).some(({ setting }) => setting.key === 'PublicKey'),
      )

  const text = 'If `wg pubkey` prints another key below than your files have, put it into them before you deploy them.'
  return parts.some(({ plan, matched }) => matched.some(hasTypedKey) && generatesKey(plan)) ? [toDo(text)] : []
}

/** Says what to do with the edits that need no step. */
export function describeStepless(open: readonly Difference[], when?: string): readonly PlanSummaryLine[] {
  const [additions, operated] = [open.filter(isSchemaAddition), open.filter(isLeftToOperator)]
  const time = when ? ` ${when}` : ''
  return [
    additions.length > 0 && `Run the statements for ${formatEdits(additions)}${time}. They move no data.`,
    operated.length > 0 &&
      `Apply your edit of ${formatEdits(operated)}${time}. The operator then restarts the pods by itself.`,
  ].flatMap(text => (text ? toDo(text) : []))
}

export const unknownCommandsLine = toDo(
  'Files do not show which commands have run. Start at the first step that you have not finished, and repeat no earlier one.',
)
