/** Resolves the image of a Compose service: the one that its `build` or a script produces, or the one it names. */

import { findMappedSpan, type MappedText, toRenderedFile } from '../../source/mapped-text.ts'
import { nodeAspects } from '../../source/not-analyzed.ts'
import { baseName, dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { identifyCassandraImage } from '../image/image-name.ts'
import { keepReadable, skipUnknownKeys } from '../skipped-input.ts'
import { resolveComposePath } from './compose-files.ts'
import { composeBuildKeys } from './compose-keys.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeService, getComposeLayerValues, getServiceScalar } from './compose-service.ts'
import { type BuiltImage, simulateImageBuild } from './image-build.ts'
import { findScriptedImage } from './scripted-builds.ts'
import type { ServiceInProject } from './service-in-project.ts'
import { parseComposeVariableEntries } from './service-variables.ts'
import type { ComposeWorkspaceFiles } from './tracked-sources.ts'

export type ServiceImage = BuiltImage & { readonly dockerfilePath?: string }

/** The name of the image is empty if the files do not determine it. */
export function resolveServiceImage(sources: ComposeWorkspaceFiles, projectService: ServiceInProject): ServiceImage {
  const { service, builder = service, files, scriptedBuilds = [] } = projectService
  const name = getServiceScalar(service, 'image')
  const image = { value: name?.text ?? '', span: (name && findMappedSpan(name)) ?? service.span }
  const named: ServiceImage = { image, variables: new Map(), mounts: [] }
  const builds = getComposeLayerValues(builder, 'build')
  const span = builds.at(-1)?.node.span
  if (!span)
    return (
      findScriptedImage(sources, scriptedBuilds, image.value) ??
      findLocalImage(sources, files.at(-1)!.folder, named) ??
      named
    )
  const built = buildImage(sources, builder)
  if (built) {
    const unknownKeys = builds.flatMap(({ node }) => skipUnknownKeys(node, composeBuildKeys, 'a `build`'))
    if (unknownKeys.length === 0) return built
    return { ...built, skipped: [...(built.skipped ?? []), ...unknownKeys], hasUnknownFiles: true }
  }
  const reason = 'The Dockerfile of this image was not found in the workspace, so the files in the image are unknown.'
  return { ...named, skipped: [{ span, reason, affects: nodeAspects }], hasUnknownFiles: true }
}

/** `build` is merged key by key, and its short form only sets the context. */
function buildImage(sources: ComposeWorkspaceFiles, service: ComposeService): ServiceImage | undefined {
  const builds = getComposeLayerValues(service, 'build')
  const contexts = builds.flatMap(({ node, composeFile }) => {
    const value = node.kind === 'mapping' ? node.entries.findLast(({ key }) => key.text === 'context')?.value : node
    const path = readComposeScalar(value, composeFile.environment)
    return path ? [resolveComposePath(composeFile, path.text)] : []
  })
  const context = contexts.at(-1) ?? builds[0]!.composeFile.folder
  const inline = getServiceScalar(service, 'build', 'dockerfile_inline')
  const path = joinPath(context, getServiceScalar(service, 'build', 'dockerfile')?.text ?? 'Dockerfile')
  const dockerfile: SourceFile | undefined = inline
    ? toRenderedFile(inline, path, service.span)
    : keepReadable(sources.byPath.get(path))
  if (!dockerfile) return undefined
  const buildArgs = new Map<string, MappedText>()
  for (const { node, composeFile } of getComposeLayerValues(service, 'build', 'args'))
    for (const entry of parseComposeVariableEntries(node, composeFile.environment)) {
      const value = entry.isReset ? undefined : (entry.value ?? composeFile.environment.get(entry.name.text))
      if (value) buildArgs.set(entry.name.text, value)
      else buildArgs.delete(entry.name.text)
    }
  const target = getServiceScalar(service, 'build', 'target')?.text.toLowerCase()
  const built = simulateImageBuild(sources, { dockerfile, context, buildArgs, ...(target ? { target } : {}) })
  return built && { ...built, dockerfilePath: path }
}

/** An image without a registry that is named like a folder with a Dockerfile is usually built from that folder. */
function findLocalImage(sources: ComposeWorkspaceFiles, folder: string, named: ServiceImage): ServiceImage | undefined {
  const { value, span } = named.image
  const name = value.split(':', 1)[0]!
  if (name !== baseName(name) || identifyCassandraImage(named.image)?.entryPoint !== 'other') return undefined
  const dockerfile = keepReadable(sources.byPath.get(joinPath(folder, `${name}/Dockerfile`)))
  const built =
    dockerfile && simulateImageBuild(sources, { dockerfile, context: dirName(dockerfile.path), buildArgs: new Map() })
  if (!built) return undefined
  const reason = `No service builds this image. Foretell assumes that it is built from ${dockerfile.path}.`
  return {
    ...built,
    dockerfilePath: dockerfile.path,
    skipped: [...(built.skipped ?? []), { span, reason, affects: nodeAspects }],
  }
}
