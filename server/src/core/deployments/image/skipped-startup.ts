/** Lists what is unknown about the start of a container, other than values that only exist at run time. */

import { findMappedSpan } from '../../source/mapped-text.ts'
import { type Aspect, nodeAspects, nodeSetup } from '../../source/not-analyzed.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { getSpanText } from '../../source/span.ts'
import { listScriptAspects } from '../../syntax/unread-forms.ts'
import { listFileAspects, listJvmOptionAspects, listSettingAspects } from '../setting-aspects.ts'
import { type SkippedInput, skipUnknownDefaults } from '../skipped-input.ts'
import { type Container, runTimeValue } from './container.ts'
import { listImageVariables } from './image-variables.ts'
import { initFolderPath } from './init-folder.ts'
import { listEditedSettings } from './rewritten-settings.ts'
import type { ConfigEdit } from './script-effects.ts'
import type { ContainerStartCommand } from './start-command.ts'
import type { Startup, StartupFile } from './startup-inputs.ts'

/** `cassandraYaml` is the text that the node starts with. */
export function listSkippedStartupInput(startup: Startup, cassandraYaml: string): readonly SkippedInput[] {
  const { container, command, yaml, rackdc, topology, environmentScript, jvmOptions } = startup
  const files = [yaml, rackdc, topology, environmentScript, ...jvmOptions]
  return [
    ...(container.skipped ?? []),
    ...listUnknownPrograms(startup),
    ...listUnreadScripts(command),
    ...listUnreadMounts(files),
    ...listUnreadInitScripts(startup),
    ...listEdits(files, cassandraYaml),
    ...listUnknownVariables(startup),
    ...listSeedAliases(container, cassandraYaml),
  ]
}

function listUnknownPrograms({ container, image, command, yaml }: Startup): readonly SkippedInput[] {
  const assumption = 'It assumes that each variable does what its name suggests, and all other settings are unknown.'
  const { span } = container.image
  const reasons = [
    image.entryPoint === 'other' && `Foretell does not know how this image configures Cassandra. ${assumption}`,
    image.tagProblem === 'unsupported' &&
      'Foretell does not support the Cassandra version of this image, so its default settings are unknown.',
  ]
  const skipped: SkippedInput[] = reasons.flatMap(reason => (reason ? [{ span, reason, ...nodeSetup }] : []))
  if (image.entryPoint === 'google-samples' && yaml.lookup === 'image')
    skipped.push(skipUnknownDefaults(span, "Google's sample image"))
  if (image.tagProblem === 'variable') {
    const reason = 'The image tag depends on a variable, so the Cassandra version is unknown.'
    skipped.push({ span, reason, affects: ['settings'] })
  }
  if (command.kind !== 'unknown' || image.entryPoint === 'other' || command.unreadScripts.length > 0) return skipped
  return [
    ...skipped,
    {
      span: command.span,
      reason: `Foretell cannot follow this start command. ${assumption}`,
      affects: listScriptAspects(getSpanText(command.span)),
    },
  ]
}

export function listUnreadScripts({ unreadScripts }: ContainerStartCommand): readonly SkippedInput[] {
  return unreadScripts.map(path => ({
    span: findMappedSpan(path)!,
    reason: `The container runs \`${path.text}\`, which was not found in the workspace. It may configure or start Cassandra.`,
    affects: listScriptAspects(path.text),
  }))
}

function listUnreadMounts(files: readonly StartupFile[]): readonly SkippedInput[] {
  return files.flatMap(({ lookup, name }) => {
    if (typeof lookup !== 'object') return []
    const { mount, path, file } = lookup
    if (file) {
      const reason = `The mount has an absolute path or a variable. Foretell assumes that it provides ${file.path}.`
      return mount.isAssumed ? [{ span: mount.span, reason, affects: listFileAspects(name) }] : []
    }
    const cause = mount.isWrittenByInit ? 'is written by an init container' : 'was not found in the workspace'
    const effect = path === mount.target ? `the settings in ${name}` : 'the configuration files in it'
    const reason = `The content of \`${mount.target}\` ${cause}, so ${effect} are unknown.`
    return [{ span: mount.span, reason, affects: listFileAspects(name) }]
  })
}

/** Only the Bitnami image runs the scripts in this folder. */
function listUnreadInitScripts({ container, image }: Startup): readonly SkippedInput[] {
  const reason = 'The ConfigMap with the init scripts was not found in the workspace. It may contain a schema.'
  return (image.entryPoint === 'bitnami' ? container.mounts : [])
    .filter(({ target }) => target.startsWith(initFolderPath))
    .filter(({ content, isReadOnly }) => content === 'unknown' && isReadOnly === 'always')
    .map(({ span }) => ({ span, reason, affects: ['replication', 'authentication', 'settings'] }))
}

function listEdits(files: readonly StartupFile[], cassandraYaml: string): readonly SkippedInput[] {
  const edits = new Map(files.flatMap(({ name, edits }) => edits.map(edit => [edit, name] as const)))
  return [...edits].map(([edit, name]) => {
    const { span, files: kinds } = edit
    const file = kinds[0] === 'jvm' ? 'the JVM options' : name
    const subject = kinds.length > 1 ? 'configuration files' : file
    const reason = `A command changes ${subject}, so the settings that it may change are unknown.`
    return { span, reason, affects: kinds.length > 1 ? nodeAspects : listEditAspects(edit, name, cassandraYaml) }
  })
}

function listEditAspects(edit: ConfigEdit, name: string, cassandraYaml: string): readonly Aspect[] {
  if (edit.files[0] === 'jvm') return listJvmOptionAspects(edit.script)
  if (edit.files[0] !== 'yaml') return listFileAspects(name)
  const settings = listEditedSettings([edit], cassandraYaml)
  return settings ? [...settings].flatMap(listSettingAspects) : nodeAspects
}

function listUnknownVariables({ container, image }: Startup): readonly SkippedInput[] {
  const targets = new Map(listImageVariables(image.entryPoint).map(({ name, target }) => [name, target]))
  const isSetting = (name: string) => targets.has(name) || /^(?:CASSANDRA_CFG_|JVM_OPTS$|CASSANDRA_CONF$)/.test(name)
  // An address differs from machine to machine, and passwords are never checked.
  const isExempt = (name: string) => /(?:_ADDRESS|_HOST|_PASSWORD)$/.test(name)
  return [...container.variables].flatMap(([variable, { value, name: span }]) => {
    const name = image.entryPoint === 'bitnami' ? variable.replace(/_FILE$/, '') : variable
    const isUnknown = name !== variable || containsPlaceholder(value.text.replaceAll(runTimeValue, ''))
    if (!isUnknown || !isSetting(name) || isExempt(name)) return []
    const reason = `The files do not determine the value of ${name}, so its setting is unknown.`
    return [{ span, reason, affects: listVariableAspects(targets.get(name) ?? name, value.text) }]
  })
}

function listVariableAspects(target: string, value: string): readonly Aspect[] {
  if (target === 'JVM_OPTS') return listJvmOptionAspects(value)
  if (!target.startsWith('CASSANDRA_')) return listSettingAspects(target)
  const prefix = 'CASSANDRA_CFG_YAML_'
  return target.startsWith(prefix) ? listSettingAspects(target.slice(prefix.length).toLowerCase()) : nodeAspects
}

function listSeedAliases({ hostAliases = [] }: Container, cassandraYaml: string): readonly SkippedInput[] {
  if (hostAliases.length === 0) return []
  const seeds = /- seeds:([^\n]*)/.exec(cassandraYaml)?.[1]?.split(/[\s"',:]/) ?? []
  const reason = 'A seed name is mapped to another host here. Foretell does not follow that mapping.'
  return hostAliases
    .filter(({ value }) => seeds.includes(value))
    .map(({ span }) => ({ span, reason, affects: ['membership', 'network'] }))
}
