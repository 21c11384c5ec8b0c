/** Finds the images that a script builds with `docker build -t`, for the services and pods that only name them. */

import { memoize } from '../../cache/memoize.ts'
import { type MappedText, mapWholeFile, sliceMappedText } from '../../source/mapped-text.ts'
import { joinPath, listAncestorFolders, type SourceFile } from '../../source/source-file.ts'
import { mayBuildCassandraImage } from '../../syntax/scaling-commands.ts'
import { parseShellCommands } from '../../syntax/shell/shell-commands.ts'
import type { DeploymentSources } from '../deployment.ts'
import { expandShellConstants } from '../embedded-cql/shell-constants.ts'
import { officialImagePattern, stripTag } from '../image/image-name.ts'
import { keepReadable } from '../skipped-input.ts'
import { type BuiltImage, type ImageBuildOptions, simulateImageBuild } from './image-build.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export interface ScriptedBuild extends Pick<ImageBuildOptions, 'buildArgs' | 'target'> {
  readonly tags: readonly string[]
  /** The folders that the command may run in, the most likely one first. */
  readonly folders: readonly string[]
  readonly context: string
  readonly dockerfile: string
}

export const listScriptedBuilds = memoize(({ byPath }: DeploymentSources): readonly ScriptedBuild[] =>
  [...byPath.values()].flatMap(readBuilds),
)

/** Only a machine that has run the script has its build under the name of the official image. */
export function findScriptedImage(
  sources: ComposeWorkspaceFiles,
  builds: readonly ScriptedBuild[],
  image: string,
): (BuiltImage & { readonly dockerfilePath: string }) | undefined {
  const options = officialImagePattern.test(stripTag(image)) ? undefined : findScriptedBuild(sources, builds, image)
  const built = options && simulateImageBuild(sources, options)
  return built && { ...built, dockerfilePath: options.dockerfile.path }
}

/** Returns how an image is built, unless scripts build it from different Dockerfiles. */
function findScriptedBuild(
  { byPath }: ComposeWorkspaceFiles,
  builds: readonly ScriptedBuild[],
  image: string,
): ImageBuildOptions | undefined {
  const found = builds
    .filter(({ tags }) => tags.includes(stripLatest(image)))
    .flatMap(build => {
      const candidates = build.folders.flatMap(folder => {
        const dockerfile = keepReadable(byPath.get(joinPath(folder, build.dockerfile)))
        return dockerfile ? [{ ...build, dockerfile, context: joinPath(folder, build.context) }] : []
      })
      return candidates.slice(0, 1)
    })
  return found.every(({ dockerfile }) => dockerfile === found[0]!.dockerfile) ? found[0] : undefined
}

const stripLatest = (image: string): string => image.replace(/:latest$/, '')

/** A leading variable or command substitution usually stands for the folder of the script or of the repository. */
const toRelativePath = (path: string): string => path.replace(/^\$[^/]*/, '.')

const readBuilds = memoize((file: SourceFile): readonly ScriptedBuild[] => {
  if (!mayBuildCassandraImage(file)) return []
  const ancestors = listAncestorFolders(file.path)
  let [lastFolder, currentFolder] = ['.', '.']
  return parseShellCommands(expandShellConstants(mapWholeFile(file), new Map())).flatMap(({ words }) => {
    const argv = words.map(({ text }) => text)
    if (/^@?cd$/.test(argv[0]!) && argv[1]) {
      lastFolder = toRelativePath(argv[1])
      currentFolder = joinPath(currentFolder, lastFolder)
    }
    const program = argv.findIndex(word => /^@?(?:docker|podman)$/.test(word))
    const action = argv.indexOf('build', program)
    const isBuild = action === program + 1 || (action === program + 2 && /^(?:buildx|image)$/.test(argv[program + 1]!))
    if (program < 0 || !isBuild || argv[0] === 'echo') return []
    // In a subshell or a Makefile, an earlier `cd` no longer applies.
    const folders = [currentFolder, lastFolder, '.'].flatMap(folder => ancestors.map(base => joinPath(base, folder)))
    return [{ ...readBuildArguments(words.slice(action + 1)), folders }]
  })
})

/** The options that take no value. Any other option consumes the next word. */
const flagPattern = /^(?:-q|--(?:no-cache|pull|push|load|quiet|rm|force-rm|squash|compress))$/

function readBuildArguments(words: readonly MappedText[]): Omit<ScriptedBuild, 'folders'> {
  const options: (readonly [name: string, value: MappedText | undefined])[] = []
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!
    const [name = '', value] = word.text.split('=', 2)
    if (!name.startsWith('-')) options.push(['', word])
    else if (value !== undefined) options.push([name, sliceMappedText(word, name.length + 1)])
    else if (!flagPattern.test(name)) options.push([name, words[++i]])
  }
  const read = (...names: readonly string[]) =>
    options.flatMap(([name, value]) => (names.includes(name) && value) || [])
  const context = toRelativePath(read('')[0]?.text ?? '')
  const target = read('--target')[0]?.text.toLowerCase()
  const buildArgs = read('--build-arg').flatMap(arg => {
    const equals = arg.text.indexOf('=')
    return equals < 0 ? [] : [[arg.text.slice(0, equals), sliceMappedText(arg, equals + 1)] as const]
  })
  return {
    tags: read('-t', '--tag').map(({ text }) => stripLatest(text)),
    context,
    dockerfile: toRelativePath(read('-f', '--file')[0]?.text ?? `${context}/Dockerfile`),
    buildArgs: new Map(buildArgs),
    ...(target ? { target } : {}),
  }
}
