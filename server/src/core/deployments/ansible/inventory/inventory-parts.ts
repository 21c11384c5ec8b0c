/** What one inventory file says, before files are put together. */
import type { Span } from '../../../source/span.ts'
import type { Value } from '../jinja/value.ts'

export interface HostLine {
  readonly group: string
  readonly names: readonly string[]
  readonly variables: ReadonlyMap<string, Value>
  /** The name or range as written. */
  readonly span: Span
}

/** In the order in which Ansible meets them. */
export type InventoryPart =
  /** `[name:vars]` alone does not make a group that others named before. */
  | { readonly kind: 'group'; readonly name: string; readonly span: Span; readonly isOnlyNamed?: boolean }
  | { readonly kind: 'child'; readonly group: string; readonly name: string }
  | { readonly kind: 'variables'; readonly group: string; readonly variables: ReadonlyMap<string, Value> }
  | ({ readonly kind: 'hosts' } & HostLine)
