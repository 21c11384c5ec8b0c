/** Finds the addresses and seeds of a node that come from one place, such as a variable that an image copies. */

import type { Node } from '../../model/node/node.ts'
import { getRawNodeSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { addressSettings } from '../../validation/cassandra-yaml/startup/addresses.ts'

export interface AddressCopy {
  readonly setting: string
  readonly span: Span
}

export function listAddressCopies(node: Node, place: Span): readonly AddressCopy[] {
  const source = resolveOrigin(place)
  const overlaps = ({ file, start, end }: Span) => file === source.file && start < source.end && end > source.start
  const values = [
    ...addressSettings.flatMap(setting => {
      const span = findFactSpan(getRawNodeSetting(node, setting))
      return span ? { setting, span } : []
    }),
    ...(knownValue(node.seeds) ?? []).map(({ span }) => ({ setting: 'seed_provider', span })),
  ]
  return values.filter(({ span }) => overlaps(resolveOrigin(span)))
}
