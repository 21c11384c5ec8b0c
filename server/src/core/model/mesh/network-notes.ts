/** Collects the assumptions and known faults of a mesh's network model, grouped by kind, with the affected hosts. */

/** Assumptions. The real network may differ. */
const assumptionKinds = [
  'foreign-peers',
  'unread-peers',
  'no-files',
  'several-gateways',
  'likely-gateways',
  'standby-gateways',
  'beside-tunnels',
] as const
/** Inferred from the files, but not confirmed by keys. */
const inferenceKinds = ['likely-peers'] as const
/** Faults known from the files. No outcome may be better than they allow. */
const faultKinds = [
  'refused-files',
  'blocked-ports',
  'shared-addresses',
  'unbound-addresses',
  'unheard-addresses',
] as const

export type NetworkNoteKind =
  (typeof assumptionKinds)[number] | (typeof inferenceKinds)[number] | (typeof faultKinds)[number]

const kindOrder: readonly NetworkNoteKind[] = [...assumptionKinds, ...inferenceKinds, ...faultKinds]

export interface NetworkNote {
  readonly kind: NetworkNoteKind
  /** The names of the affected hosts, in the order in which they were encountered. */
  readonly names: readonly string[]
}

export interface NetworkNoteCollector {
  add(kind: NetworkNoteKind, name: string): void
  /** Returns all notes, with assumptions first. */
  list(): readonly NetworkNote[]
}

export function createNetworkNoteCollector(): NetworkNoteCollector {
  const namesByKind = new Map<NetworkNoteKind, Set<string>>()
  return {
    add(kind, name) {
      const names = namesByKind.get(kind)
      if (names) names.add(name)
      else namesByKind.set(kind, new Set([name]))
    },
    list: () =>
      kindOrder.flatMap(kind => (namesByKind.has(kind) ? [{ kind, names: [...namesByKind.get(kind)!] }] : [])),
  }
}

/** Checks whether the network model makes no assumptions. */
export function isNetworkFullyKnown(notes: readonly NetworkNote[]): boolean {
  return !notes.some(({ kind }) => (assumptionKinds as readonly string[]).includes(kind))
}
