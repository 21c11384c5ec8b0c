/** Derives what a container's variables and start command imply for its heap, storage, start time and login. */

import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import type { LoginFacts, StartupFacts } from '../runtime-facts.ts'
import { getMountedFile } from './configuration-files.ts'
import type { Container } from './container.ts'
import { findNonEmptyVariable } from './container-variables.ts'
import { isRenderedJvmVariable } from './other-entry-points.ts'
import { hasUnknownEntryPoint, type Startup, type StartupFile } from './startup-inputs.ts'

export function readStartupFacts(startup: Startup, shellCode: string): StartupFacts {
  const { container, image, command, yaml } = startup
  // If some code that runs at the start is unknown, it may change anything, so each fact gets its cautious value.
  const isOpaque =
    hasUnknownEntryPoint(startup) || container.hasUnknownFiles === true || command.unreadScripts.length > 0
  const scripts = [shellCode, ...(container.buildScripts ?? []).map(({ text }) => text.text)].join('\n')
  const isBitnami = image.entryPoint === 'bitnami'
  const firstArgument = container.command?.[0]?.text ?? 'cassandra'
  const hasCustomCommand = firstArgument !== 'cassandra' && !firstArgument.startsWith('-')

  return {
    jvm: {
      hasUnreadInput: isOpaque || image.entryPoint === 'google-samples' || mayChangeHeapUnseen(startup, scripts),
      unreadVariable: findUnreadHeapVariable(container),
      imageFiles: startup.jvmOptions.flatMap(({ name, lookup }) => (lookup === 'image' ? name : [])),
      hasOwnScript: getMountedFile(startup.environmentScript.lookup) !== undefined,
      isLatest: image.isLatest === true,
    },
    hasImageDefaults: !isOpaque && yaml.lookup === 'image' && yaml.edits.length === 0 && !mayOverrideDefaults(startup),
    // The Bitnami entrypoint does not write its directories into a mounted cassandra.yaml.
    hasUnknownStorage: isOpaque || /\bln -|storagedir/.test(scripts) || (isBitnami && typeof yaml.lookup === 'object'),
    mayWait:
      isOpaque ||
      ((hasCustomCommand || container.entryPoint !== undefined) && mayDelayStart(startup, shellCode)) ||
      (isBitnami && findNonEmptyVariable(container, 'CASSANDRA_DELAY_START_TIME') !== undefined),
    login: isBitnami && !isOpaque && command.kind === 'entry-point' ? readLogin(container, shellCode) : undefined,
  }
}

/** Checks whether a custom command does more than set variables and run the entrypoint. */
function mayDelayStart({ container, command }: Startup, shellCode: string): boolean {
  const code = [...(container.entryPoint ?? []), ...(container.command ?? [])].map(({ text }) => text).join(' ')
  const waitPattern = /sleep|wait|retry|dockerize|\b(?:until|while|for|timeout|read|flock|nc|curl|wget|ping)\b/i
  return command.kind !== 'entry-point' || waitPattern.test(`${code} ${shellCode}`)
}

/** The official image has no variables for the directories or for `auto_bootstrap`. */
function mayOverrideDefaults({ container, image }: Startup): boolean {
  if (image.entryPoint === 'official') return false
  const names = [...container.variables.keys()]
  return container.mayHaveMoreVariables || names.some(name => /_DIR(?:ECTORY|ECTORIES)?$|_AUTO_BOOTSTRAP$/.test(name))
}

const heapPattern = /MAX_HEAP_SIZE|HEAP_NEWSIZE|-Xm[sxn]|MaxHeapSize|Use\w{1,20}GC\b/

const isUnread = ({ lookup, edits }: StartupFile): boolean =>
  edits.length > 0 || (typeof lookup === 'object' && !getMountedFile(lookup))

function findUnreadHeapVariable({ variables }: Container): Span | undefined {
  return ['JVM_OPTS', 'JVM_EXTRA_OPTS'].flatMap(key => {
    const variable = variables.get(key)
    return variable && heapPattern.test(variable.value.text) && !isRenderedJvmVariable(key, variable.value)
      ? variable.name
      : []
  })[0]
}

function mayChangeHeapUnseen({ container, command, environmentScript, jvmOptions }: Startup, scripts: string): boolean {
  const args = command.kind === 'unknown' ? [] : command.args
  const mayChangeHeap = (name: string, value: string) =>
    name.startsWith('CASSANDRA_CFG_ENV_') ||
    heapPattern.test(`${name} ${value}`) ||
    (/_OPT(?:ION)?S$/.test(name) && containsPlaceholder(value))
  return (
    container.mayHaveMoreVariables ||
    environmentScript.lookup === undefined ||
    [environmentScript, ...jvmOptions].some(isUnread) ||
    heapPattern.test([scripts, ...args.map(({ text }) => text)].join(' ')) ||
    [...container.variables].some(
      ([name, { value }]) =>
        value.text !== '' && !isRenderedJvmVariable(name, value) && mayChangeHeap(name, value.text),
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
