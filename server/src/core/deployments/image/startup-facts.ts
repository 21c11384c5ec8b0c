/** Derives what a container's variables and start command imply for its heap, storage, start time and login. */
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { LoginFacts, StartupFacts } from '../runtime-facts.ts'
import type { Container } from './container.ts'
import { findNonEmptyVariable } from './container-variables.ts'
import { hasUnknownEntryPoint, type Startup } from './startup-inputs.ts'

export function readStartupFacts(startup: Startup, shellCode: string): StartupFacts {
  const { container, image, command, yaml } = startup
  const isOpaque =
    hasUnknownEntryPoint(startup) || container.hasUnknownFiles === true || command.unreadScripts.length > 0
  const scripts = [shellCode, ...(container.buildScripts ?? []).map(({ text }) => text.text)].join('\n')
  const isBitnami = image.entryPoint === 'bitnami'
  const firstArgument = container.command?.[0]?.text ?? 'cassandra'
  const hasCustomCommand = firstArgument !== 'cassandra' && !firstArgument.startsWith('-')
  return {
    hasDefaultHeap: !isOpaque && image.entryPoint !== 'google-samples' && !maySetHeap(startup, scripts),
    hasImageDefaults: !isOpaque && yaml.lookup === 'image' && yaml.edits.length === 0 && !mayOverrideDefaults(startup),
    // The Bitnami entrypoint does not write its directories into a mounted cassandra.yaml.
    hasUnknownStorage: isOpaque || /\bln -|storagedir/.test(scripts) || (isBitnami && typeof yaml.lookup === 'object'),
    mayWait:
      isOpaque ||
      hasCustomCommand ||
      container.entryPoint !== undefined ||
      (isBitnami && findNonEmptyVariable(container, 'CASSANDRA_DELAY_START_TIME') !== undefined),
    login: isBitnami && !isOpaque && command.kind === 'entry-point' ? readLogin(container, shellCode) : undefined,
  }
}

/** The official image has no variables for the directories or for `auto_bootstrap`. */
function mayOverrideDefaults({ container, image }: Startup): boolean {
  if (image.entryPoint === 'official') return false
  const names = [...container.variables.keys()]
  return container.mayHaveMoreVariables || names.some(name => /_DIR(?:ECTORY|ECTORIES)?$|_AUTO_BOOTSTRAP$/.test(name))
}

const heapPattern = /MAX_HEAP_SIZE|-Xmx|MaxHeapSize/

function maySetHeap({ container, command, environmentScript, jvmOptions }: Startup, scripts: string): boolean {
  const isCustomized = ({ lookup, edits }: Startup['environmentScript']) => lookup !== 'image' || edits.length > 0
  const args = command.kind === 'unknown' ? [] : command.args
  return (
    container.mayHaveMoreVariables ||
    [environmentScript, ...jvmOptions].some(isCustomized) ||
    heapPattern.test([scripts, ...args.map(({ text }) => text)].join(' ')) ||
    [...container.variables].some(
      ([name, { value }]) =>
        (value.text !== '' && heapPattern.test(`${name} ${value.text}`)) ||
        (/_OPT(?:ION)?S$/.test(name) && containsPlaceholder(value.text)),
    )
  )
}

/** Returns undefined if it is unknown whether the container is the password seeder. */
function readLogin(container: Container, shellCode: string): LoginFacts | undefined {
  const seeder = findNonEmptyVariable(container, 'CASSANDRA_PASSWORD_SEEDER')?.text ?? 'no'
  if (containsPlaceholder(seeder) || shellCode.includes('PASSWORD_SEEDER')) return undefined
  const variables = ['CASSANDRA_USER', 'CASSANDRA_PASSWORD', 'CASSANDRA_PASSWORD_FILE'].flatMap(name => {
    const variable = container.variables.get(name)
    return variable && !['', 'cassandra'].includes(variable.value.text) ? [{ value: name, span: variable.name }] : []
  })
  return { isPasswordSeeder: /^(?:yes|true|1)$/i.test(seeder), variables }
}
