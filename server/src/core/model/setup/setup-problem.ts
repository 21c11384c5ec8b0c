/** What keeps an application from connecting after the first start, where only several files together show it. */

import type { ReplacedServer } from '../../deployments/deployment.ts'
import type { Span } from '../../source/span.ts'
import type { Node } from '../node/node.ts'

export type SetupProblem =
  | ({ readonly kind: 'server-replaced'; readonly name: string } & ReplacedServer)
  | {
      readonly kind: 'init-scripts-ignored'
      readonly span: Span
      readonly node: Node
      readonly scripts: readonly string[]
      /** Something else creates the keyspaces of the scripts. */
      readonly isRedundant: boolean
    }
  | {
      readonly kind: 'keyspace-in-other-case'
      readonly span: Span
      readonly keyspace: string
      readonly created: string
    }
  | {
      readonly kind: 'keyspace-not-created'
      readonly span: Span
      readonly keyspace: string
      /** The client creates it, but through the session that needs it. */
      readonly isCreatedLate: boolean
      /** The keyspaces that the files do create. */
      readonly others: readonly string[]
    }
