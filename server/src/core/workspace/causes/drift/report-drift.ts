/**
 * Reports each line on which one node differs from all others of its datacenter, even if it breaks nothing. If a rule
 * has a finding on that line, the line gets no second one.
 */

import { lazy, memoize, memoizeWithKey } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import type { Task } from '../../../control-flow/task.ts'
import { getAction, propose } from '../../../findings/advice.ts'
import { createFinding } from '../../../findings/create-finding.ts'
import { type Finding, isErrorOrWarning, type RawFinding } from '../../../findings/finding.ts'
import { reviseFinding } from '../../../findings/revise-finding.ts'
import { hasTrait } from '../../../findings/rule-by-id.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import type { Node } from '../../../model/node/node.ts'
import oddOneOut, { type DriftedLine, reportDriftedLine } from '../../../rules/drift/odd-one-out.ts'
import { listCopies } from '../../../rules/identity/copies/find-copies.ts'
import { findLineAt } from '../../../source/line-index.ts'
import { getOriginPath } from '../../../source/rendered-file.ts'
import type { Span } from '../../../source/span.ts'
import type { CheckResult } from '../../checks/finalize-findings.ts'
import type { CauseContext } from '../cause-context.ts'
import { getFirstFix, mapToSources } from '../late-findings.ts'
import { putFixFirst } from '../revise-fixes.ts'
import { listDriftedAddresses } from './drifted-addresses.ts'
import { listDriftedFlags } from './drifted-flags.ts'
import { listDriftedSettings } from './drifted-settings.ts'
import { listDriftedTunnelLines } from './drifted-tunnel-lines.ts'

export const listDriftedLines = memoize((cluster: Cluster): readonly DriftedLine[] => {
  if (cluster.nodes.length < 3) return []

  // Unfinished copies are no majority, and a node that has been upgraded has other files.
  const copies = new Set(listCopies(cluster).flatMap(({ node, isTypo }) => (isTypo ? [] : node)))
  const nodes = cluster.nodes.filter(node => !copies.has(node))
  const groups = groupBy(nodes, ({ location: { datacenter }, version }) =>
    [datacenter.kind === 'known' ? datacenter.value : '', version.series].join(' '),
  )

  // In a small datacenter, the nodes of the others show that an address is missing.
  const lines = [...groups.values()].flatMap(group => (group.length < 3 ? [] : compareNodes(group)))
  return [...lines, ...listDriftedAddresses(nodes).filter(({ entity }) => !lines.some(line => line.entity === entity))]
})

/** An edit leaves the nodes of the other datacenters as they were. */
const compareNodes = memoizeWithKey(
  (nodes: readonly Node[]): readonly DriftedLine[] =>
    [listDriftedSettings, listDriftedAddresses, listDriftedFlags, listDriftedTunnelLines].flatMap(list => list(nodes)),
  nodes => [nodes[0]!, ...nodes],
)

interface DriftedFinding {
  readonly finding: RawFinding
  /** The info of a rule that stands for it, and that should offer its fix. */
  readonly owner: RawFinding | undefined
}

const identifyLine = ({ file, start }: Span): string => `${findLineAt(file, start).line} ${file.path}`

function listDriftedFindings({ snapshot, rawFindings, harms }: CauseContext): readonly DriftedFinding[] {
  const lines = snapshot.clusters.flatMap(listDriftedLines)
  const getByPath = lazy(() => groupBy(rawFindings, ({ span }) => span.file.path))
  const getByEntity = lazy(() => groupBy(rawFindings, ({ entities }) => entities[0]))
  const listOnLine = (span: Span | undefined) =>
    (span && !span.isAnchor ? (getByPath().get(span.file.path) ?? []) : []).filter(
      other => !other.span.isAnchor && identifyLine(other.span) === identifyLine(span!),
    )

  return [...groupBy(lines, ({ span }) => span.file.path)].flatMap(([path, inFile]) => {
    // The line that is rejected may be the one that seems to be missing.
    const errors = (getByPath().get(path) ?? []).filter(({ severity }) => severity === 'error')
    if (errors.some(({ effect }) => effect === 'refuses')) return []

    return inFile.flatMap((line): DriftedFinding | [] => {
      // An info that the others have too, or that is about the key, says nothing about the difference.
      const shared = listOnLine(line.witness).map(({ rule }) => rule)
      const owners = [...listOnLine(line.span), ...(getByEntity().get(line.entity) ?? [])].filter(
        other => isErrorOrWarning(other) || !(shared.includes(other.rule) || hasTrait(other.rule, 'deprecation')),
      )
      if (owners.some(isErrorOrWarning) || (errors.length > 0 && !line.isMistake)) return []

      const cause = `${path} ${line.key} ${line.span.start}`
      const finding = createFinding(oddOneOut, { ...reportDriftedLine(line), cause }, [])
      // The one line without a warning is the right one.
      if (line.edit && harms.errorLines.isCopiedBy([line.edit], finding)) return []
      return { finding, owner: line.isMistake ? undefined : owners.find(({ severity }) => severity === 'info') }
    })
  })
}

interface TracedCause {
  readonly finding: RawFinding
  readonly odd?: object
  readonly owner: Finding | undefined
}

/**
 * Finalizes the findings together with those of suspected causes and drifted lines. Up to `maxOwners` infos that
 * stand for a drifted line get its fix.
 */
export function* addDriftedLines(
  context: CauseContext,
  causes: readonly TracedCause[],
  maxOwners: number,
): Task<CheckResult> {
  const corrected = new Set(causes.flatMap(({ odd, finding }) => (odd ? finding.span.file.path : [])))
  const lone = listDriftedFindings(context).filter(({ finding }) => !corrected.has(getOriginPath(finding.span)))
  const added = [
    ...causes.flatMap(({ owner, finding }) => (owner ? [] : finding)),
    ...lone.flatMap(({ owner, finding }) => (owner ? [] : mapToSources(finding, context))),
  ]
  const result = added.length > 0 ? context.finalize(added) : context.finalize()

  const revised = new Map<Finding, Finding>()
  for (const { finding, owner } of lone.filter(({ owner }) => owner).slice(0, maxOwners)) {
    const shown = result.findings.find(
      ({ rule, entities }) => rule === owner!.rule && entities[0] === owner!.entities[0],
    )
    const [mapped] = shown?.occurrences.length === 1 ? mapToSources(finding, context) : []
    const fix = mapped && (yield* getFirstFix(mapped, context.names))
    if (!shown || !fix) continue

    // The rule may add the same line in another place, and with its conditions.
    const [offered] = yield* shown.fixes()
    const isOffered = offered?.edits[0]?.newText.trim() === fix.edits[0]!.newText.trim()
    const first = isOffered ? shown : putFixFirst(shown, fix)

    // A rule that only compares gets the help too, because that says when to keep the line.
    const advise = (occurrence: RawFinding) => propose(occurrence, 'other-files', getAction(finding))
    revised.set(shown, shown.rule.startsWith('drift/') ? reviseFinding(first, advise) : first)
  }
  return { ...result, findings: result.findings.map(finding => revised.get(finding) ?? finding) }
}
