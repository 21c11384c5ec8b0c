/** The words for what mending changes and leaves, which the command line and the editor share. */

import { formatList, pluralize } from '../../format/text-format.ts'
import type { SkipReason } from './choose-fixes.ts'
import type { Mending, MendingStep } from './mend-cluster.ts'
import type { MendingRefusal } from './mending-scope.ts'

type FormatPath = (path: string) => string

const sentenceByReason: Readonly<Record<SkipReason, string>> = {
  'deletes-data': 'It can delete data.',
  'weakens-guarantee': 'It weakens a guarantee.',
  'locks-out': 'It can lock someone out.',
  guess: 'The files do not show whether you want this change.',
  'application-code': 'It edits the code of an application.',
  shared: 'It edits a file that another cluster or mesh may use.',
  'brings-finding': 'It brings a new error or warning.',
}

/** Returns the lines of a report. `isApplied` is false for a preview. */
export function describeMending(mending: Mending, isApplied: boolean, formatPath: FormatPath): readonly string[] {
  const { applied, skipped, isCutShort } = mending
  const verb = isApplied ? 'applied' : 'would apply'
  const count = ({ length }: readonly MendingStep[]) => pluralize(length, 'fix', 'fixes')
  const list = (heading: string, steps: readonly MendingStep[]) =>
    steps.length === 0 ? [] : [heading, ...steps.map(step => `  ${describeStep(step, formatPath)}`)]

  const ofTunnels = applied.filter(({ editsTunnel }) => editsTunnel)
  const others = applied.filter(({ editsTunnel }) => !editsTunnel)
  return [
    ...(applied.length === 0 ? ['Foretell found no fix that it can apply.'] : []),
    ...list(`Foretell ${verb} ${count(others)} to the cluster:`, others),
    ...list(`Foretell ${verb} ${count(ofTunnels)} to WireGuard. Take care if the tunnels run already:`, ofTunnels),
    ...list(`Foretell leaves ${count(skipped)} for you to decide:`, skipped),
    ...(isCutShort ? ['One run applies only so many fixes. Run it again for the others.'] : []),
  ]
}

function describeStep({ action, paths, line, skipped }: MendingStep, formatPath: FormatPath): string {
  const more = paths.length > 1 ? ` and ${pluralize(paths.length - 1, 'more file')}` : ''
  return `${formatPath(paths[0]!)}:${line}${more}: ${action}.${skipped ? ` ${sentenceByReason[skipped]}` : ''}`
}

export function describeRefusal(refusal: MendingRefusal, formatPath: FormatPath): string {
  if (refusal.kind === 'needs-cluster')
    return `These files have the clusters ${formatList(
      refusal.names.map(name => `"${name}"`),
      10,
    )}.`
  return `The saved output in ${formatList(refusal.paths.map(formatPath), 3)} shows that this cluster has run, so these fixes could harm it.`
}
