/** A Compose service or Kubernetes container that may run a client application, with what it passes to the JVM. */

import { findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ContainerVariable } from '../image/container.ts'
import type { ContainerMount } from '../image/container-mount.ts'

/** A variable, system property or program argument. Unknown parts of its text are placeholders. */
export interface LaunchValue {
  readonly name: string
  readonly text: string
  readonly span: Span
}

export interface ApplicationContainer {
  readonly platform: 'compose' | 'kubernetes'
  /** Only Helm values show it, so its chart may set further variables. */
  readonly isFromValues?: true
  /** The name of the service or workload. */
  readonly name: string
  /** The same span as that of a node that the service or workload declares. */
  readonly span: Span
  /** The first file of the Compose project, or the manifest or overlay. */
  readonly scope: string
  readonly namespace: string | undefined
  /** Names that may be the application's: those of the service or workload, the container and the image. */
  readonly aliases: readonly string[]
  /** Empty if the files name none. */
  readonly image: string
  readonly build: { readonly context: string; readonly dockerfile: string } | undefined
  /** Who else is at `localhost`. `shared` stands for other containers, and for anything that is not known. */
  readonly network: 'own' | 'host' | 'shared'
  readonly variables: readonly LaunchValue[]
  /** The `-Dname=value` options. */
  readonly systemProperties: readonly LaunchValue[]
  /** The `--name=value` arguments. */
  readonly programArguments: readonly LaunchValue[]
  /** A source of variables that was not read. It may set any variable. */
  readonly unreadSource: Span | undefined
  /** The mounted files, by their paths in the container. */
  readonly mountedFiles: ReadonlyMap<string, SourceFile>
  /** The targets of all mounts, whether or not their content is known. */
  readonly mountPaths: readonly string[]
}

export const connectionSettingPattern = /cassandra|contact|datacenter|keyspace|consistency/i

/** The JVM reads the first two itself. The start scripts of most images pass on the others. */
const jvmOptionVariables = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', 'JAVA_OPTS', 'JVM_OPTS']

export function readLaunchValues(
  variables: ReadonlyMap<string, ContainerVariable>,
  argv: readonly MappedText[],
): Pick<ApplicationContainer, 'variables' | 'systemProperties' | 'programArguments'> {
  const jvmOptions = jvmOptionVariables.flatMap(name => variables.get(name)?.value ?? [])
  return {
    variables: [...variables].map(([name, variable]) => ({
      name,
      text: variable.value.text,
      span: resolveOrigin(findMappedSpan(variable.value) ?? variable.name),
    })),
    systemProperties: [...jvmOptions, ...argv].flatMap(text => listOptions(text, '-D')),
    programArguments: argv.flatMap(text => listOptions(text, '--')),
  }
}

function listOptions(words: MappedText, prefix: string): readonly LaunchValue[] {
  return [...words.text.matchAll(/\S+/g)].flatMap(({ 0: word, index }) => {
    const [head, optionPrefix, name] = /^["']?(-D|--)([\w.[\]-]{1,200})=["']?/.exec(word) ?? []
    if (head === undefined || optionPrefix !== prefix) return []
    const value = sliceMappedText(words, index + head.length, index + word.replace(/["']$/, '').length)
    return { name: name!, text: value.text, span: resolveOrigin(findMappedSpan(value) ?? findMappedSpan(words)!) }
  })
}

export const readMounts = (
  mounts: readonly ContainerMount[],
): Pick<ApplicationContainer, 'mountedFiles' | 'mountPaths'> => ({
  mountedFiles: listMountedFiles(mounts),
  mountPaths: mounts.map(({ target }) => target),
})

/** Lists the files that are mounted alone, or that are directly in a mounted folder. */
function listMountedFiles(mounts: readonly ContainerMount[]): ReadonlyMap<string, SourceFile> {
  return new Map(
    mounts.flatMap(({ target, content }): [string, SourceFile][] => {
      if (typeof content === 'string') return []
      if ('text' in content) return [[target, content]]
      return [...content].flatMap(([name, file]) => (name.includes('/') ? [] : [[`${target}/${name}`, file]]))
    }),
  )
}

/** Returns `shop` for `registry.example.org/team/shop:1.2`. */
export const getImageBaseName = (image: string): string => baseName(image).split(/[:@]/, 1)[0]!
