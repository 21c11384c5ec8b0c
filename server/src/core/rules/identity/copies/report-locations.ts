/** Words the finding about a datacenter or rack that was left as it was copied. */

import { formatList } from '../../../format/text-format.ts'
import { fileEntity } from '../../../model/entity.ts'
import { knownValue } from '../../../source/fact.ts'
import { resolveOrigin } from '../../../source/rendered-file.ts'
import { getSpanKey, getSpanText } from '../../../source/span.ts'
import type { Violation } from '../../rule.ts'
import type { StaleLocation } from './places.ts'
import { createFix } from './report-copies.ts'

/** Reports the stale locations of one host or client. Each has evidence. */
export function reportLocations(lines: readonly StaleLocation[]): Violation {
  const { node, key, span, expected, evidence } = lines[0]!
  const common = {
    span,
    effect: 'breaks-later',
    certainty: 'advice',
    entities: [node ?? fileEntity(span.file)],
    // A whole site that kept its name is one mistake.
    cause: key === 'dc' && lines.length === 1 ? `${getSpanText(span)} ${expected}` : getSpanKey(resolveOrigin(span)),
  } as const
  if (key === 'default') return { ...common, ...describeDefault(lines[0]!) }

  const action = `Set ${formatList(lines.map(line => `${line.key} to ${line.expected}`))}`
  return {
    ...common,
    headline: `${node ? `Node ${node.name}` : 'This client'} has ${key}=${getSpanText(span)}, but ${evidence} to ${expected}`,
    detail: 'The line was probably left unchanged after the file was copied.',
    help: action,
    related: lines.slice(1).map(line => ({ span: line.span, message: `${line.key} was probably copied too` })),
    changesStored: node
      ? lines.map(line => ({
          nodes: [node],
          property: line.key === 'dc' ? 'datacenter' : 'rack',
          value: line.expected,
        }))
      : [],
    fixes: () => [
      createFix(
        action,
        lines.flatMap(({ edits }) => edits),
      ),
    ],
  }
}

/** Either the entry or the address of the node may be the mistake, so there is no fix. */
function describeDefault({ node, expected, evidence }: StaleLocation) {
  const address = knownValue(node!.addresses.effectiveBroadcast)
  return {
    headline: `Node ${node!.name} gets the default location, because ${address} is not listed`,
    help: `List the node in every copy of this file, as in \`${address}=${expected}\`, or correct its address`,
    helpNote: evidence,
    changesStored: [{ nodes: [node!], property: 'datacenter', value: expected.split(':')[0] }],
  } satisfies Partial<Violation>
}
