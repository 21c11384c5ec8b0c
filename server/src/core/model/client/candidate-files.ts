/** Selects the files that may show a client, and reads them in steps. */

import { mapInSteps, prepareInSteps, type Task } from '../../control-flow/task.ts'
import { listValuesContainers } from '../../deployments/applications/helm-values.ts'
import { isHelmFileName } from '../../syntax/deployment-candidates.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import type { PurposeLookup } from '../joins/file-purpose.ts'
import { isForTests } from '../joins/file-purpose.ts'
import { mentionsPackagedApplication } from './packaged-clients.ts'

export const mayConcernClients = ({ kind }: ParsedFile): boolean =>
  /^(?:client-config|unrecognised|image-script)$/.test(kind)

export const mayShowClient = ({ kind, file }: ParsedFile): boolean =>
  kind === 'client-config' || mentionsClientOptions(file) || mentionsPackagedApplication(file) || !!findDriverUse(file)

/** Reads the source code and Helm values that `gatherClients` needs. In a large repository, that takes seconds. */
export function* readClientFiles(files: readonly ParsedFile[], getPurpose: PurposeLookup): Task<void> {
  const candidates = files.filter(mayConcernClients)
  const used = candidates.map(({ file }) => file).filter(({ path }) => !isForTests(getPurpose(path)))
  yield* prepareInSteps(used, 'finding the clients', findDriverUse)

  const values = candidates.some(mayShowClient) ? used.filter(({ path }) => isHelmFileName(path)) : []
  yield* mapInSteps(values, 'finding the clients', file => listValuesContainers([file]))
}
