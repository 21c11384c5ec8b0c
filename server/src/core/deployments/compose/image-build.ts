/** An image as a Dockerfile builds it: whose it is made from, the files and variables in it, and what it starts. */

import { cut, made, type PlacedText, placeOf } from '../../source/placed-text.ts'
import { baseName, folderOf, joinPath, type SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import { settingsWrittenBy } from '../../syntax/image-script.ts'
import type { Container, ContainerMount, ContainerVariable } from '../image/container.ts'
import { cassandraImage } from '../image/image-name.ts'
import { type DockerInstruction, dockerInstructions, plainWords, wordsInBrackets } from './dockerfile.ts'
import type { FilesAround } from './files-around.ts'
import { interpolated } from './interpolation.ts'

export interface BuildOrder {
  readonly dockerfile: SourceFile
  /** Folder that COPY takes its files from. */
  readonly context: string
  readonly target?: string
  readonly arguments: ReadonlyMap<string, PlacedText>
}

export type BuiltImage = Pick<Container, 'image' | 'variables' | 'entryPoint' | 'command' | 'mounts' | 'rewritten'>

/** A stage while it is read. */
interface Stage {
  readonly image: Located<string>
  readonly variables: Map<string, ContainerVariable>
  readonly mounts: ContainerMount[]
  readonly rewritten: Map<string, Span>
  folder: string
  entryPoint?: readonly PlacedText[]
  command?: readonly PlacedText[]
}

export function builtImage(sources: FilesAround, order: BuildOrder): BuiltImage | undefined {
  const stages = new Map<string, Stage>()
  const known = new Map(order.arguments)
  let stage: Stage | undefined
  for (const instruction of dockerInstructions(order.dockerfile)) {
    if (instruction.name !== 'FROM') {
      if (instruction.name === 'ARG') takeArgument(instruction.rest, known)
      else if (stage) takeInstruction(sources, order, { stage, known }, instruction)
      continue
    }
    if (stage && order.target !== undefined && stages.get(order.target) === stage) break
    const words = plainWords(interpolated(instruction.rest, known)).filter(word => !word.text.startsWith('--'))
    if (!words[0]) return undefined
    stage = stageFrom(words[0], stages)
    if (words[1]?.text.toLowerCase() === 'as' && words[2]) stages.set(words[2].text.toLowerCase(), stage)
  }
  return stage && { ...stage, image: named(stage, order.dockerfile) }
}

function stageFrom(image: PlacedText, stages: ReadonlyMap<string, Stage>): Stage {
  const base = stages.get(image.text.toLowerCase())
  if (base)
    return {
      ...base,
      variables: new Map(base.variables),
      mounts: [...base.mounts],
      rewritten: new Map(base.rewritten),
    }
  const located = { value: image.text, span: placeOf(image)! }
  return { image: located, variables: new Map(), mounts: [], rewritten: new Map(), folder: '/' }
}

/** An image that is not made from one of Cassandra's, and holds its configuration, is one of Cassandra's own kind. */
function named({ image, mounts }: Stage, dockerfile: SourceFile): Located<string> {
  const holdsYaml = mounts.some(({ target, holds }) =>
    holds instanceof Map ? holds.has('cassandra.yaml') : baseName(target) === 'cassandra.yaml',
  )
  if (cassandraImage(image) || !holdsYaml) return image
  return { value: `${baseName(folderOf(dockerfile.path)) || 'local'}/cassandra`, span: image.span }
}

function takeArgument(rest: PlacedText, known: Map<string, PlacedText>): void {
  const equals = rest.text.indexOf('=')
  const name = (equals < 0 ? rest.text : rest.text.slice(0, equals)).trim()
  const value = equals < 0 ? undefined : plainWords(cut(rest, equals + 1))[0]
  if (value && !known.has(name)) known.set(name, interpolated(value, known))
}

interface StageInWork {
  readonly stage: Stage
  readonly known: Map<string, PlacedText>
}

function takeInstruction(
  sources: FilesAround,
  order: BuildOrder,
  { stage, known }: StageInWork,
  { name, rest }: DockerInstruction,
): void {
  switch (name) {
    case 'ENV':
      for (const variable of variablesIn(rest)) {
        const value = interpolated(variable.value, known)
        known.set(variable.name.text, value)
        stage.variables.set(variable.name.text, { value, name: placeOf(variable.name)! })
      }
      break
    case 'WORKDIR':
      stage.folder = joinPath(stage.folder, interpolated(rest, known).text.trim())
      break
    case 'COPY':
    case 'ADD':
      stage.mounts.push(...copiedFiles(sources, order, stage.folder, interpolated(rest, known)))
      break
    case 'RUN':
      for (const setting of settingsWrittenBy(rest.text)) stage.rewritten.set(setting, placeOf(rest)!)
      break
    case 'ENTRYPOINT':
      stage.entryPoint = wordsOf(rest)
      delete stage.command
      break
    case 'CMD':
      stage.command = wordsOf(rest)
  }
}

/** `NAME=value …`, and the old form `NAME value`. */
function variablesIn(rest: PlacedText): readonly { readonly name: PlacedText; readonly value: PlacedText }[] {
  const old = /^([A-Za-z_]\w*)[ \t]+(?!=)/.exec(rest.text)
  if (old) return [{ name: cut(rest, 0, old[1]!.length), value: cut(rest, old[0].length) }]
  return plainWords(rest).flatMap(word => {
    const equals = word.text.indexOf('=')
    return equals <= 0 ? [] : [{ name: cut(word, 0, equals), value: cut(word, equals + 1) }]
  })
}

function wordsOf(rest: PlacedText): readonly PlacedText[] {
  const at = placeOf(rest)!
  return wordsInBrackets(rest) ?? [made('/bin/sh', at), made('-c', at), rest]
}

function copiedFiles(
  { byPath, below }: FilesAround,
  { context }: BuildOrder,
  folder: string,
  rest: PlacedText,
): readonly ContainerMount[] {
  const words = wordsInBrackets(rest) ?? plainWords(rest)
  const paths = words.filter(({ text }) => !text.startsWith('--'))
  const last = paths.at(-1)
  if (!last || paths.length < 2) return []
  const target = joinPath(folder, last.text)
  const isFromStage = words.some(({ text }) => text.startsWith('--from='))
  const mount = (to: string, holds: ContainerMount['holds'], at: PlacedText): ContainerMount => ({
    target: to,
    holds,
    isLayer: true,
    isReadOnly: false,
    span: placeOf(at)!,
  })
  return paths.slice(0, -1).map(source => {
    if (isFromStage || source.text.includes('*')) return mount(target, 'unknown', source)
    const path = joinPath(context, source.text.replace(/^\/+/, ''))
    const file = byPath.get(path)
    const isInto = paths.length > 2 || /(?:\/|^\.)$/.test(last.text)
    if (file) return mount(isInto ? joinPath(target, baseName(path)) : target, file, source)
    const start = path === '' ? 0 : path.length + 1
    return mount(target, new Map(below(path).map(one => [one.slice(start), byPath.get(one)!])), source)
  })
}
