/** The part of a snapshot that a comparison uses. */

import type { Model } from '../model/build-model.ts'
import type { Coverage } from '../source/not-analyzed.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'

export interface ModelRevision
  extends Pick<
    Model,
    | 'clusters'
    | 'meshes'
    | 'nodes'
    | 'templates'
    | 'keyspaces'
    | 'clients'
    | 'configs'
    | 'getPurpose'
    | 'getFallbackVersion'
    | 'deployments'
    | 'renderedFiles'
    | 'selectedKeyspaces'
    | 'unassignedKeyspaces'
  > {
  readonly coverage: Coverage
  readonly parsed: ReadonlyMap<string, ParsedFile>
}
