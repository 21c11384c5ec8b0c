/** Lists the Compose files that concern Cassandra but belong to no project, because only a `-f` option selects them. */
import { dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import { findYamlEntry, type YamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { identifyCassandraImage, identifyOtherDatabase } from '../image/image-name.ts'
import { isInertKey, type SkippedInput, skipOtherDatabase } from '../skipped-input.ts'
import { findChildMapping, parseComposeRoot } from './compose-files.ts'
import { composeServiceKeys } from './compose-keys.ts'

export interface ProjectNodeServices {
  readonly folder: string
  /** The names of the services that run Cassandra. */
  readonly names: ReadonlySet<string>
}

export function skipUnusedComposeFile(file: SourceFile, projects: readonly ProjectNodeServices[]): SkippedInput[] {
  const folder = dirName(file.path)
  const nearby = projects.filter(project => isInFolder(folder, project.folder) || isInFolder(project.folder, folder))
  const skipService = ({ key, value }: YamlEntry): SkippedInput[] => {
    const mapping = value?.kind === 'mapping' ? value : undefined
    const imageNode = findYamlEntry(mapping, 'image')?.value
    const image = { value: imageNode?.kind === 'scalar' ? imageNode.text : '', span: key.span }
    const product = identifyOtherDatabase(image.value)
    if (product) return [skipOtherDatabase(key.span, product)]
    const mayChangeNode = value?.tag || mapping?.entries.some(entry => !isInertKey(composeServiceKeys, entry.key.text))
    const isNode = nearby.some(({ names }) => names.has(key.text)) || identifyCassandraImage(image) !== undefined
    const reason =
      'This file changes Cassandra services only if Compose is told to use it, so it was not applied. ' +
      'To check it, list it after its base file in `COMPOSE_FILE` in `.env`.'
    return isNode && mayChangeNode ? [{ span: key.span, reason }] : []
  }
  return (findChildMapping(parseComposeRoot(file), 'services')?.entries ?? []).flatMap(skipService)
}
