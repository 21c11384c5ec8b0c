/** Models the image that a Dockerfile builds: its base image, files, variables, entrypoint and command. */

import { createComputedMappedText, findMappedSpan, type MappedText, sliceMappedText } from '../../source/mapped-text.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import type { Container, ContainerVariable } from '../image/container.ts'
import type { ContainerMount } from '../image/container-mount.ts'
import { identifyCassandraImage } from '../image/image-name.ts'
import { toShellCode } from '../image/script-effects.ts'
import { isInertKey, type SkippedInput } from '../skipped-input.ts'
import { dockerfileInstructions } from './compose-keys.ts'
import { type DockerInstruction, parseDockerfile, parseExecForm, splitShellForm } from './dockerfile.ts'
import { hasUnknownConfigTarget, resolveImageCopy } from './image-copy.ts'
import { interpolateCompose } from './interpolation.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ImageBuildOptions {
  readonly dockerfile: SourceFile
  /** The build context, which COPY takes its files from. */
  readonly context: string
  readonly target?: string
  readonly buildArgs: ReadonlyMap<string, MappedText>
}

export type BuiltImage = Pick<
  Container,
  | 'image'
  | 'variables'
  | 'entryPoint'
  | 'command'
  | 'workingDir'
  | 'mounts'
  | 'buildScripts'
  | 'skipped'
  | 'hasUnknownFiles'
>

/** The mutable state of a build stage. */
interface Stage {
  readonly image: Located<string>
  readonly variables: Map<string, ContainerVariable>
  readonly mounts: ContainerMount[]
  readonly buildScripts: { readonly text: MappedText; readonly layerCount: number }[]
  readonly skipped: SkippedInput[]
  workingDir?: string
  entryPoint?: readonly MappedText[]
  command?: readonly MappedText[]
  /** Whether the command is from this stage, and not from the one that it builds on. */
  hasOwnCommand?: boolean
}

/** The variables of the official image that Dockerfiles use in paths. */
const officialImagePaths = { CASSANDRA_CONF: '/etc/cassandra', CASSANDRA_HOME: '/opt/cassandra' }

export function simulateImageBuild(sources: ComposeWorkspaceFiles, options: ImageBuildOptions): BuiltImage | undefined {
  const stages = new Map<string, Stage>()
  const scope = new Map(options.buildArgs)
  let stage: Stage | undefined
  for (const instruction of parseDockerfile(options.dockerfile)) {
    if (instruction.name !== 'FROM') {
      if (instruction.name === 'ARG') applyArg(instruction.args, scope)
      else if (stage) applyInstruction(sources, options, { stage, scope }, instruction)
      continue
    }
    if (stage && options.target !== undefined && stages.get(options.target) === stage) break
    const words = splitShellForm(interpolateCompose(instruction.args, scope)).filter(
      word => !word.text.startsWith('--'),
    )
    if (!words[0]) return undefined
    stage = startStage(words[0], stages)
    inheritImagePaths(stage.image, scope)
    if (words[1]?.text.toLowerCase() === 'as' && words[2]) stages.set(words[2].text.toLowerCase(), stage)
  }
  return (
    stage && { ...stage, image: resolveImageName(stage, options.dockerfile), hasUnknownFiles: stage.skipped.length > 0 }
  )
}

function inheritImagePaths(image: Located<string>, scope: Map<string, MappedText>): void {
  if (identifyCassandraImage(image)?.entryPoint !== 'official') return
  for (const [name, path] of Object.entries(officialImagePaths))
    scope.set(name, createComputedMappedText(path, image.span))
}

function startStage(image: MappedText, stages: ReadonlyMap<string, Stage>): Stage {
  const base = stages.get(image.text.toLowerCase())
  if (base)
    return {
      ...base,
      hasOwnCommand: false,
      variables: new Map(base.variables),
      mounts: [...base.mounts],
      buildScripts: [...base.buildScripts],
      skipped: [...base.skipped],
    }
  const located = { value: image.text, span: findMappedSpan(image)! }
  return { image: located, variables: new Map(), mounts: [], buildScripts: [], skipped: [] }
}

/**
 * Returns the image name. An image that contains a cassandra.yaml but is not based on a Cassandra image is named as a
 * custom Cassandra image.
 */
function resolveImageName({ image, mounts }: Stage, dockerfile: SourceFile): Located<string> {
  const hasCassandraYaml = mounts.some(({ target, content }) =>
    content instanceof Map ? content.has('cassandra.yaml') : baseName(target) === 'cassandra.yaml',
  )
  if (identifyCassandraImage(image) || !hasCassandraYaml) return image
  return { value: `${baseName(dirName(dockerfile.path)) || 'local'}/cassandra`, span: image.span }
}

function applyArg(args: MappedText, scope: Map<string, MappedText>): void {
  const equals = args.text.indexOf('=')
  const name = (equals < 0 ? args.text : args.text.slice(0, equals)).trim()
  const value = equals < 0 ? undefined : splitShellForm(sliceMappedText(args, equals + 1))[0]
  if (value && !scope.has(name)) scope.set(name, interpolateCompose(value, scope))
}

interface BuildState {
  readonly stage: Stage
  readonly scope: Map<string, MappedText>
}

function applyInstruction(
  sources: ComposeWorkspaceFiles,
  options: ImageBuildOptions,
  { stage, scope }: BuildState,
  { name, args, span }: DockerInstruction,
): void {
  switch (name) {
    case 'ENV':
      for (const variable of parseEnvArgs(args)) {
        const value = interpolateCompose(variable.value, scope)
        scope.set(variable.name.text, value)
        stage.variables.set(variable.name.text, { value, name: findMappedSpan(variable.name)! })
      }
      break
    case 'WORKDIR':
      stage.workingDir = joinPath(stage.workingDir ?? '/', interpolateCompose(args, scope).text.trim())
      break
    case 'COPY':
    case 'ADD': {
      const layers = resolveImageCopy(
        sources,
        { ...options, workdir: stage.workingDir ?? '/' },
        interpolateCompose(args, scope),
      )
      stage.mounts.push(...layers)
      const reason = 'Configuration files are copied to a path that depends on a variable, so their effect is unknown.'
      if (layers.some(hasUnknownConfigTarget)) stage.skipped.push({ span, reason })
      break
    }
    case 'RUN': {
      const argv = parseExecForm(args)
      // `RUN <<EOF` runs the lines of its here-document.
      const code = args.text.startsWith('<<') ? sliceMappedText(args, args.text.indexOf('\n') + 1) : args
      // The number of layers tells later which copied files the script could already edit.
      stage.buildScripts.push({ text: argv ? toShellCode(argv) : code, layerCount: stage.mounts.length })
      break
    }
    case 'ENTRYPOINT':
      stage.entryPoint = parseCommand(args)
      // Docker drops an inherited command, which was meant for the earlier entrypoint.
      if (!stage.hasOwnCommand) delete stage.command
      break
    case 'CMD':
      stage.command = parseCommand(args)
      stage.hasOwnCommand = true
      break
    default:
      if (!isInertKey(dockerfileInstructions, name))
        stage.skipped.push({
          span,
          reason: 'Foretell does not know this instruction, so the files in the image are unknown.',
        })
  }
}

/** Parses `NAME=value …` and the legacy form `NAME value`. */
function parseEnvArgs(args: MappedText): readonly { readonly name: MappedText; readonly value: MappedText }[] {
  const legacy = /^([A-Za-z_]\w*)[ \t]+(?!=)/.exec(args.text)
  if (legacy)
    return [{ name: sliceMappedText(args, 0, legacy[1]!.length), value: sliceMappedText(args, legacy[0].length) }]
  return splitShellForm(args).flatMap(word => {
    const equals = word.text.indexOf('=')
    return equals <= 0 ? [] : [{ name: sliceMappedText(word, 0, equals), value: sliceMappedText(word, equals + 1) }]
  })
}

function parseCommand(args: MappedText): readonly MappedText[] {
  const span = findMappedSpan(args)!
  return parseExecForm(args) ?? [createComputedMappedText('/bin/sh', span), createComputedMappedText('-c', span), args]
}
