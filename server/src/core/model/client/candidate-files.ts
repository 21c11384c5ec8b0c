/** Selects the files that may show a client, and reads them in steps. */

import { memoize } from '../../cache/memoize.ts'
import { mapInSteps, prepareInSteps, type Task } from '../../control-flow/task.ts'
import { listValuesContainers } from '../../deployments/applications/helm-values.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { isSpringConfigName } from '../../syntax/client-config.ts'
import { hasClientVariable, listClientMentions } from '../../syntax/client-mentions.ts'
import { isHelmFileName } from '../../syntax/deployment-candidates.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { parseSpringFile } from '../../syntax/spring/spring-documents.ts'
import { isForTests, type PurposeLookup } from '../joins/file-purpose.ts'
import { mentionsPackagedApplication } from './packaged-clients.ts'

const mentionsClientOptions = memoize(
  (file: SourceFile) =>
    /spring[._](?:data[._])?cassandra[._]|datastax-java-driver|^[ \t]{1,99}local-datacenter:/im.test(file.text) ||
    hasClientVariable(file.text) ||
    listClientMentions(file).length > 0,
)

export const mayConcernClients = ({ kind }: ParsedFile): boolean =>
  /^(?:client-config|unrecognised|image-script)$/.test(kind)

export const mayShowClient = ({ kind, file }: ParsedFile): boolean =>
  kind === 'client-config' || mentionsClientOptions(file) || mentionsPackagedApplication(file) || !!findDriverUse(file)

/** Reads the source code and Helm values that `gatherClients` needs. In a large repository, that takes seconds. */
export function* readClientFiles(files: readonly ParsedFile[], getPurpose: PurposeLookup): Task<void> {
  const candidates = files.filter(mayConcernClients)
  const used = candidates.map(({ file }) => file).filter(({ path }) => !isForTests(getPurpose(path)))
  yield* prepareInSteps(used, 'finding the clients', findDriverUse)

  if (!candidates.some(mayShowClient)) return

  const values = used.filter(({ path }) => isHelmFileName(path))
  yield* mapInSteps(values, 'finding the clients', file => listValuesContainers([file]))
  yield* mapInSteps(
    used.filter(({ path }) => isSpringConfigName(path)),
    'finding the clients',
    parseSpringFile,
  )
}
