/** What an action of a plan does to the data on the nodes. The data-safety check and operator plans both read it. */

export type DataOperation =
  | { readonly kind: 'repair'; readonly keyspaces: readonly string[]; readonly nodes: readonly string[] }
  | {
      readonly kind: 'rebuild'
      readonly keyspaces: readonly string[]
      readonly nodes: readonly string[]
      readonly sourceDatacenter: string
    }
  | { readonly kind: 'cleanup'; readonly keyspaces: readonly string[]; readonly nodes: readonly string[] }
  | { readonly kind: 'bootstrap' | 'decommission' | 'remove-node' | 'replace'; readonly nodes: readonly string[] }
