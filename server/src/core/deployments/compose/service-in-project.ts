/** A Compose service together with what the rest of its project says about it. */

import type { ComposeFile } from './compose-files.ts'
import type { ComposeService } from './compose-service.ts'

export interface ServiceInProject {
  readonly service: ComposeService
  readonly files: readonly ComposeFile[]
  /** Names by which `links` of other services call it. */
  readonly linkAliases: readonly string[]
  /** A seed list in the project names it. */
  readonly isSeed?: boolean
}
