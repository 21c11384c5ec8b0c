/** A Compose service together with the information about it in the rest of its project. */

import type { ComposeFile } from './compose-files.ts'
import type { ComposeService } from './compose-service.ts'

export interface ServiceInProject {
  readonly service: ComposeService
  readonly files: readonly ComposeFile[]
  /** The aliases that the `links` of other services give this service. */
  readonly linkAliases: readonly string[]
  /** A seed list in the project names this service. */
  readonly isSeed?: boolean
}
