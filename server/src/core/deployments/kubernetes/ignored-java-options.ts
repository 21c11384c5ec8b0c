/**
 * Finds the JVM options that an operator writes to jvm11-server.options although the pods run a later Java version,
 * which reads another file.
 */
import { isSince, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { findManifestField, findManifestMapping, readManifestString } from './resource-fields.ts'

export function findIgnoredK8ssandraOptions(spec: YamlMapping): readonly DeploymentFault[] {
  if (!runsLaterJava(spec)) return []
  return (findManifestMapping(spec, 'config', 'jvmOptions')?.entries ?? []).flatMap(entry => {
    const { key, value } = entry
    if (key.text !== 'gc')
      return key.text.startsWith('gc_g1_') || key.text === 'additionalJvm11ServerOptions' ? [createFault(entry)] : []
    // The pods run G1 in any case, and `Custom` only removes the default flags.
    return value?.kind === 'scalar' && ['ZGC', 'Shenandoah', 'CMS'].includes(value.text) ? [createFault(entry)] : []
  })
}

/** A resource with sections for both Java versions is prepared for either image. */
export function findIgnoredCassOperatorOptions(spec: YamlMapping | undefined): readonly DeploymentFault[] {
  const config = findManifestMapping(spec, 'config')
  const section = findYamlEntry(config, 'jvm11-server-options')
  const hasLaterSection = ['jvm17-server-options', 'jvm21-server-options'].some(key => findManifestField(config, key))
  return section && !hasLaterSection && runsLaterJava(spec) ? [createFault(section)] : []
}

function runsLaterJava(spec: YamlMapping | undefined): boolean {
  const series = parseCassandraVersion(readManifestString(spec, 'serverVersion')?.value ?? '')?.series
  const image = readManifestString(spec, 'serverImage')?.value
  const isStandardImage = image === undefined || (image.includes('cass-management-api') && !image.includes('jdk11'))
  return series !== undefined && isSince(series, '5.0') && isStandardImage
}

const createFault = ({ key }: YamlEntry): DeploymentFault => ({
  kind: 'java-option-ignored',
  span: key.span,
  option: key.text,
})
