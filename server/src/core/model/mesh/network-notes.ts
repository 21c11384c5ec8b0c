/** What the map of a mesh takes for granted, and what it knows to be cut off: by kind, with the hosts concerned. */

/** Taken for granted. The map may be another. */
const assumptionKinds = ['foreign-peers', 'unread-peers', 'no-files', 'several-gateways', 'beside-tunnels'] as const
/** Known from the files, though not by keys. */
const inferenceKinds = ['likely-peers'] as const
/** Known from the files: no outcome may be better than these allow. */
const faultKinds = [
  'refused-files',
  'blocked-ports',
  'shared-addresses',
  'unbound-addresses',
  'unheard-addresses',
] as const

export type NetworkNoteKind =
  | (typeof assumptionKinds)[number]
  | (typeof inferenceKinds)[number]
  | (typeof faultKinds)[number]

const kindOrder: readonly NetworkNoteKind[] = [...assumptionKinds, ...inferenceKinds, ...faultKinds]

export interface NetworkNote {
  readonly kind: NetworkNoteKind
  /** Hosts, by name, in the order in which they were met. */
  readonly names: readonly string[]
}

export interface NetworkNoteCollector {
  add(kind: NetworkNoteKind, name: string): void
  /** Guesses first. */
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

/** Nothing of the map is a guess. */
export function isNetworkFullyKnown(notes: readonly NetworkNote[]): boolean {
  return !notes.some(({ kind }) => (assumptionKinds as readonly string[]).includes(kind))
}
