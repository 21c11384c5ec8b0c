/**
 * Finds the variables that have no effect because of a mounted file. The Bitnami entrypoint does not edit such a file,
 * and the official entrypoint only replaces lines that the file already has.
 */
import { containsPlaceholder } from '../../source/placeholder.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { DeploymentFault } from '../deployment.ts'
import { getMountedFile } from './configuration-files.ts'
import { listImageVariables } from './image-variables.ts'
import { hasUnknownEntryPoint, type Startup } from './startup-inputs.ts'

export function findUnwrittenVariables(startup: Startup, shellCode: string): readonly DeploymentFault[] {
  const { container, image, command } = startup
  const isBitnami = image.entryPoint === 'bitnami'
  if (!isBitnami && image.entryPoint !== 'official') return []
  // A script that was not read may apply the variables itself.
  if (command.kind !== 'entry-point' || hasUnknownEntryPoint(startup) || command.unreadScripts.length > 0) return []
  if (!getMountedFile(startup.yaml.lookup) && !getMountedFile(startup.rackdc.lookup)) return []

  const targets = new Map(listImageVariables(image.entryPoint).map(({ name, target }) => [name, target]))
  return [...container.variables].flatMap(([variable, { name: span, value }]): DeploymentFault[] => {
    const key = targets.get(variable) ?? (isBitnami ? /^CASSANDRA_CFG_YAML_(\w+)$/.exec(variable)?.[1] : undefined)
    // A start command that mentions the variable may apply it too.
    const isApplicable = variable.startsWith('CASSANDRA_') && value.text !== '' && !shellCode.includes(variable)
    if (key === undefined || !isApplicable || (isBitnami && bitnamiScriptVariables.has(variable))) return []
    const unwritten = findUnwrittenFile(startup, key, value.text)
    return unwritten ? [{ kind: 'variable-not-written', span, variable, ...unwritten }] : []
  })
}

function findUnwrittenFile({ image, rackdc, yaml }: Startup, key: string, value: string) {
  const isProperty = key === 'dc' || key === 'rack'
  const { lookup, edits, isRedirected } = isProperty ? rackdc : yaml
  const file = getMountedFile(lookup)
  if (!file || typeof lookup !== 'object' || edits.length > 0 || isRedirected) return undefined
  const lines = file.text.split('\n')
  const missingLine = image.entryPoint === 'bitnami' ? undefined : getLineStart(key, isProperty)
  const isWritten = missingLine ? hasLine(lines, missingLine) : lookup.path.startsWith('/opt/bitnami/')
  if (isWritten || hasValue(lines, key.toLowerCase(), value)) return undefined
  return { path: listOriginFiles(file)[0]!.path, missingLine }
}

/** The Bitnami entrypoint also uses these to connect to the node, so they matter even with a mounted file. */
const bitnamiScriptVariables: ReadonlySet<string> = new Set([
  'CASSANDRA_HOST',
  'CASSANDRA_CQL_PORT_NUMBER',
  'CASSANDRA_CLIENT_ENCRYPTION',
])

function getLineStart(key: string, isProperty: boolean): string {
  if (isProperty) return `${key}=`
  return key === 'seeds' ? '- seeds:' : `${key}:`
}

function hasLine(lines: readonly string[], start: string): boolean {
  if (start.startsWith('-')) return lines.some(line => line.includes(start))
  return lines.some(line => line.startsWith(start) || (start.endsWith(':') && line.startsWith(`# ${start}`)))
}

/** Checks whether the file already has the variable's value, or may have it. */
function hasValue(lines: readonly string[], key: string, value: string): boolean {
  const normalize = (text: string) => text.replace(/[\s"']/g, '')
  return lines.some(line => {
    if (!line.includes(key)) return false
    const [, name, written = ''] = /^-?(\w+)[:=]([^#]*)/.exec(normalize(line)) ?? []
    return name === key && (written === normalize(value) || containsPlaceholder(value))
  })
}
