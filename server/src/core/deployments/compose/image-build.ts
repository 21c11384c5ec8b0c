/** Models the image that a Dockerfile builds: its base image, files, variables, entrypoint and command. */

import {
  createComputedMappedText,
  emptyMappedText,
  findMappedSpan,
  type MappedText,
  sliceMappedText,
} from '../../source/mapped-text.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import type { Container, ContainerVariable } from '../image/container.ts'
import type { ContainerMount } from '../image/container-mount.ts'
import { identifyCassandraImage } from '../image/image-name.ts'
import { toShellCode } from '../image/script-effects.ts'
import { isInertKey, type SkippedInput } from '../skipped-input.ts'
import { dockerfileInstructions } from './compose-keys.ts'
import {
  type DockerInstruction,
  parseDockerfile,
  parseExecForm,
  splitDockerWords,
  unquoteDockerValue,
} from './dockerfile.ts'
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
  /** What `$NAME` stands for: the arguments and variables of this stage, and of those that it builds on. */
  readonly scope: Scope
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

/** The other variables of the official image, whose values are not modeled. */
const officialVariablePattern =
  /^(?:CASSANDRA_(?:VERSION|SHA512)|JAVA_\w+|GOSU_VERSION|GPG_KEYS|LANG|LANGUAGE|LC_ALL|PATH)$/

type Scope = Map<string, MappedText>

export function simulateImageBuild(sources: ComposeWorkspaceFiles, options: ImageBuildOptions): BuiltImage | undefined {
  const stages = new Map<string, Stage>()
  // Only FROM sees the arguments before the first FROM. A stage must declare them again.
  const globals: Scope = new Map()
  let stage: Stage | undefined

  for (const instruction of parseDockerfile(options.dockerfile)) {
    if (instruction.name !== 'FROM') {
      if (instruction.name === 'ARG') applyArg(instruction.args, { stage, globals }, options)
      else if (stage) applyInstruction(sources, options, stage, instruction)
      continue
    }

    if (stage && options.target !== undefined && stages.get(options.target) === stage) break
    const words = splitDockerWords(instruction.args)
      .map(word => interpolateCompose(word, globals))
      .filter(({ text }) => text !== '' && !text.startsWith('--'))
    if (!words[0]) return undefined
    stage = startStage(words[0], stages, [...globals.keys(), ...options.buildArgs.keys()])
    if (words[1]?.text.toLowerCase() === 'as' && words[2]) stages.set(words[2].text.toLowerCase(), stage)
  }

  if (!stage) return undefined
  const { scope: _, ...built } = stage
  return { ...built, image: resolveImageName(stage, options.dockerfile), hasUnknownFiles: stage.skipped.length > 0 }
}

/**
 * Returns the variables that a stage starts with. An argument that the stage does not declare is empty, unless the base
 * image has a variable of that name. That is known only of the official image.
 */
function createBaseScope(image: Located<string>, argumentNames: readonly string[]): Scope {
  if (identifyCassandraImage(image)?.entryPoint !== 'official') return new Map()
  const unset = argumentNames.filter(name => !officialVariablePattern.test(name))
  return new Map([
    ...unset.map(name => [name, emptyMappedText] as const),
    ...Object.entries(officialImagePaths).map(
      ([name, path]) => [name, createComputedMappedText(path, image.span)] as const,
    ),
  ])
}

function startStage(image: MappedText, stages: ReadonlyMap<string, Stage>, argumentNames: readonly string[]): Stage {
  const base = stages.get(image.text.toLowerCase())
  if (base)
    return {
      ...base,
      hasOwnCommand: false,
      variables: new Map(base.variables),
      scope: new Map(base.scope),
      mounts: [...base.mounts],
      buildScripts: [...base.buildScripts],
      skipped: [...base.skipped],
    }
  const located = { value: image.text, span: findMappedSpan(image)! }
  const scope = createBaseScope(located, argumentNames)
  return { image: located, variables: new Map(), scope, mounts: [], buildScripts: [], skipped: [] }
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

function applyArg(
  args: MappedText,
  { stage, globals }: { readonly stage: Stage | undefined; readonly globals: Scope },
  { buildArgs }: ImageBuildOptions,
): void {
  const scope = stage?.scope ?? globals
  for (const word of splitDockerWords(args)) {
    const assignment = splitAssignment(word)
    const name = (assignment?.name ?? word).text
    const value = buildArgs.get(name) ?? (assignment ? interpolateCompose(assignment.value, scope) : globals.get(name))
    if (!value) continue

    // After an ENV of the same name, BuildKit uses the argument, and Docker's reference promises the variable.
    if ((stage?.variables.get(name)?.value.text ?? value.text) === value.text) scope.set(name, value)
    else scope.delete(name)
  }
}

function applyInstruction(
  sources: ComposeWorkspaceFiles,
  options: ImageBuildOptions,
  stage: Stage,
  { name, args, span }: DockerInstruction,
): void {
  const expand = (word: MappedText): MappedText => interpolateCompose(word, stage.scope)

  switch (name) {
    case 'ENV':
      // All values are expanded first, so in `ENV a=1 b=$a`, b gets the earlier value of a.
      for (const [key, value] of parseEnvArgs(args).map(entry => [entry.name, expand(entry.value)] as const)) {
        stage.scope.set(key.text, value)
        stage.variables.set(key.text, { value, name: findMappedSpan(key)! })
      }
      break
    case 'WORKDIR':
      stage.workingDir = joinPath(stage.workingDir ?? '/', expand(unquoteDockerValue(args)).text.trim())
      break
    case 'COPY':
    case 'ADD': {
      // Any further lines are those of here-documents.
      const line = sliceMappedText(args, 0, args.text.split('\n', 1)[0]!.length)
      const words = (parseExecForm(line) ?? splitDockerWords(line)).map(expand)
      const layers = resolveImageCopy(sources, { ...options, workdir: stage.workingDir ?? '/' }, words)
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

interface Assignment {
  readonly name: MappedText
  readonly value: MappedText
}

/** Parses `NAME=value …` and the legacy form `NAME value`. */
function parseEnvArgs(args: MappedText): readonly Assignment[] {
  const legacy = /^([A-Za-z_]\w*)[ \t]+(?!=)/.exec(args.text)
  if (!legacy) return splitDockerWords(args).flatMap(word => splitAssignment(word) ?? [])
  const value = unquoteDockerValue(sliceMappedText(args, legacy[0].length))
  return [{ name: sliceMappedText(args, 0, legacy[1]!.length), value }]
}

function splitAssignment(word: MappedText): Assignment | undefined {
  const equals = word.text.indexOf('=')
  return equals <= 0 ? undefined : { name: sliceMappedText(word, 0, equals), value: sliceMappedText(word, equals + 1) }
}

function parseCommand(args: MappedText): readonly MappedText[] {
  const span = findMappedSpan(args)!
  return parseExecForm(args) ?? [createComputedMappedText('/bin/sh', span), createComputedMappedText('-c', span), args]
}
