/** Lists the parts of an operator's resource that may affect its pods but are not interpreted. */

import { parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import type { Aspect } from '../../source/not-analyzed.ts'
import { nodeAspects } from '../../source/not-analyzed.ts'
import { getSpanText, type Located, type Span } from '../../source/span.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import { listJvmOptionAspects, listSettingAspects } from '../setting-aspects.ts'
import { type SkippedInput, skipNodes } from '../skipped-input.ts'
import type { JvmOptionLine } from './option-lines.ts'
import { findManifestField, readKubernetesListField, readManifestCount, readManifestString } from './resource-fields.ts'

/** Reads a node count. If it is unknown, adds that to `skipped` and returns 0. */
export function readOperatorSize(
  owner: YamlNode | undefined,
  key: string,
  declaration: Span,
  skipped: SkippedInput[],
): Located<number> {
  const size = readManifestCount(owner, key)
  if (size !== undefined && size !== 'unknown') return size
  const span = findManifestField(owner, key)?.span ?? declaration
  skipped.push(skipNodes(span, `The files do not determine \`${key}\`, the number of nodes`))
  return { value: 0, span }
}

/** Lists the fields that supply the files which the resource's settings are merged over. */
export function listUnknownDefaults(spec: YamlNode | undefined): readonly SkippedInput[] {
  const version = readManifestString(spec, 'serverVersion')
  const skipped: SkippedInput[] = []
  if (version && !parseCassandraVersion(version.value))
    skipped.push({
      span: version.span,
      reason: 'Foretell does not know this Cassandra version or its default settings.',
      affects: nodeAspects,
    })
  const standardImages = {
    serverImage: /cass-management-api|cassandra-mgmtapi/,
    configBuilderImage: /config-builder|k8ssandra-client/,
  }
  for (const [key, pattern] of Object.entries(standardImages)) {
    const image = readManifestString(spec, key)
    if (image && !pattern.test(image.value))
      skipped.push({
        span: image.span,
        reason: `\`${key}\` is a custom image, so its default settings are unknown.`,
        affects: nodeAspects,
      })
  }
  return skipped
}

const configPathPattern = /^(?:\/config|\/etc\/cassandra|\/opt\/cassandra\/conf)(?:\/?$|\/(?:cassandra|jvm))/

/** Lists the containers and volumes that may replace the files which the operator renders. */
export function listConfigOverrides(
  podSpec: YamlNode | undefined,
  volumes: readonly YamlNode[],
): readonly SkippedInput[] {
  const containers = ['initContainers', 'containers'].flatMap(key => readKubernetesListField(podSpec, key))
  const coversConfig = (mount: YamlNode) => configPathPattern.test(readManifestString(mount, 'mountPath')?.value ?? '')
  const changesConfig = (container: YamlNode) => {
    const name = readManifestString(container, 'name')?.value ?? ''
    const mounts = readKubernetesListField(container, 'volumeMounts')
    const hasCommand = ['command', 'args'].some(key => findManifestField(container, key))
    if (name === 'cassandra' || name.startsWith('server-config-init')) return hasCommand || mounts.some(coversConfig)
    // The K8ssandra chart adds this container, which only writes a password file.
    if (name === 'jmx-credentials' && getSpanText(container.span).includes('/config/jmxremote.password')) return false
    return hasCommand && mounts.some(mount => readManifestString(mount, 'name')?.value === 'server-config')
  }
  const reason = 'This container or volume may replace the configuration files, so the settings are unknown.'
  return [...containers.filter(changesConfig), ...volumes.filter(coversConfig)].map(({ span }) => ({ span, reason }))
}

/** Lists the variables of the Cassandra container that its start script reads. */
export function listJvmVariables(podSpec: YamlNode | undefined): readonly SkippedInput[] {
  return readKubernetesListField(podSpec, 'containers')
    .filter(container => readManifestString(container, 'name')?.value === 'cassandra')
    .flatMap(container => readKubernetesListField(container, 'env'))
    .flatMap(item => {
      const name = readManifestString(item, 'name')
      if (!name || !/^(?:JVM_(?:EXTRA_)?OPTS|MAX_HEAP_SIZE|HEAP_NEWSIZE|CASSANDRA_CONF)$/.test(name.value)) return []
      return {
        span: name.span,
        reason: `Foretell does not apply the variable ${name.value} to an operator's pods.`,
        affects:
          name.value === 'CASSANDRA_CONF'
            ? undefined
            : listJvmOptionAspects(readManifestString(item, 'value')?.value ?? ''),
      }
    })
}

/** Lists the options of a section that produced no line, except for logging, debugging and K8ssandra's default GC. */
export function listUntranslatedOptions(
  section: YamlNode | undefined,
  lines: readonly Pick<JvmOptionLine, 'span'>[],
): SkippedInput[] {
  const translated = new Set(lines.map(({ span }) => span))
  const isInert = (name: string, text: string) =>
    /print|debug|log|dump/.test(name) || (name === 'gc' && text === 'G1GC')
  const keys = (section?.kind === 'mapping' ? section.entries : [])
    .filter(
      ({ key, value }) =>
        value?.kind === 'scalar' &&
        !translated.has(value.span) &&
        !translated.has(key.span) &&
        !isInert(key.text, value.text),
    )
    .map(({ key }) => key)
  const names = keys.map(({ text }) => `\`${text}\``).join(', ')
  const affects = listJvmOptionAspects(names)
  return keys[0] ? [{ span: keys[0].span, reason: `These JVM options were not checked: ${names}.`, affects }] : []
}

/** Lists the fields with a variable that a tool such as envsubst or Flux fills in. */
export function listVariableFields(spec: YamlNode | undefined): readonly SkippedInput[] {
  const visit = (path: readonly string[], node: YamlNode | undefined): readonly SkippedInput[] => {
    const name = path.at(-1)!
    if (!node || name.includes('password')) return []
    if (node.kind === 'mapping') return node.entries.flatMap(({ key, value }) => visit([...path, key.text], value))
    if (node.kind === 'sequence') return node.items.flatMap(item => visit(path, item))
    const reason = `The value of \`${name}\` depends on a variable, so it is unknown.`
    return /\$[{(]\w/.test(getSpanText(node.span))
      ? [{ span: node.span, reason, affects: listFieldAspects(path, node) }]
      : []
  }
  return ['clusterName', 'datacenterName', 'config'].flatMap(key => visit([key], findManifestField(spec, key)))
}

function listFieldAspects([, section = '', key]: readonly string[], { span }: YamlNode): readonly Aspect[] | undefined {
  if (key === undefined) return undefined
  return /^cassandra-?yaml$/i.test(section)
    ? listSettingAspects(key)
    : listJvmOptionAspects(`${key} ${getSpanText(span)}`)
}
