/** What Compose lays over the files of an image: `volumes`, `configs` and `secrets`, in their short and long forms. */

import { placeOf, renderedFrom } from '../../source/placed-text.ts'
import { writtenAt } from '../../source/rendered-file.ts'
import { joinPath } from '../../source/source-file.ts'
import { withoutEnding } from '../../strings/text-ends.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ContainerMount } from '../image/container.ts'
import { blockAt, type ComposeFile, itemsOf } from './compose-files.ts'
import { type ComposeService, valuesOf } from './compose-service.ts'
import { textOf } from './compose-value.ts'
import type { FilesAround } from './files-around.ts'

export function mountsOf(
  sources: FilesAround,
  service: ComposeService,
  files: readonly ComposeFile[],
): readonly ContainerMount[] {
  const volumes = valuesOf(service, 'volumes').flatMap(({ node, of }) =>
    itemsOf(node).flatMap(item => volumeOf(sources, of, item) ?? []),
  )
  const others = (['configs', 'secrets'] as const).flatMap(kind =>
    valuesOf(service, kind).flatMap(({ node, of }) =>
      itemsOf(node).flatMap(item => givenFile(sources, { kind, of, files }, item) ?? []),
    ),
  )
  // The last one for a target counts.
  const byTarget = new Map([...volumes, ...others].map(mount => [mount.target, mount]))
  return [...byTarget.values()]
}

const withoutSlash = (path: string): string => withoutEnding(path, '/') || path.slice(0, 1)

function volumeOf(sources: FilesAround, of: ComposeFile, item: YamlNode): ContainerMount | undefined {
  if (item.kind === 'mapping') return longVolume(sources, of, item)
  const text = textOf(item, of.environment)
  // A drive's letter is no source.
  const parts = text && /^((?:[A-Za-z]:[\\/])?[^:]*)(?::([^:]+))?(?::([^:]+))?$/.exec(text.text)
  if (!text || !parts) return undefined
  const [, source = '', target, options = ''] = parts
  const span = placeOf(text)!
  if (target === undefined) return { target: withoutSlash(source), holds: 'as-image', isReadOnly: false, span }
  const isReadOnly = options.split(',').includes('ro')
  return { target: withoutSlash(target), holds: held(sources, of, source), isReadOnly, span }
}

function longVolume(sources: FilesAround, of: ComposeFile, item: YamlMapping): ContainerMount | undefined {
  const text = (key: string) => textOf(entryOf(item, key)?.value, of.environment)?.text
  const [type = 'volume', source = '', target] = [text('type'), text('source'), text('target')]
  if (target === undefined) return undefined
  const holds = type === 'bind' ? held(sources, of, source.replace(/^(?![./~])/, './')) : typeOfVolume(type)
  const span = entryOf(item, 'target')!.value!.span
  return { target: withoutSlash(target), holds, isReadOnly: text('read_only') === 'true', span }
}

const typeOfVolume = (type: string): 'as-image' | 'unknown' => (type === 'volume' ? 'as-image' : 'unknown')

/** A file or folder of the workspace; a name alone is a volume, which begins with what the image has there. */
function held({ byPath, below }: FilesAround, { folder }: ComposeFile, source: string): ContainerMount['holds'] {
  if (!/^[./~]/.test(source)) return source.includes('$') || /^[A-Za-z]:/.test(source) ? 'unknown' : 'as-image'
  if (!/^\.{1,2}(?:\/|$)/.test(source)) return 'unknown'
  const path = joinPath(folder, source)
  const file = byPath.get(path)
  if (file) return file
  const inside = below(path)
  if (inside.length === 0) return 'unknown'
  const start = path === '' ? 0 : path.length + 1
  return new Map(inside.map(one => [one.slice(start), byPath.get(one)!]))
}

interface Given {
  readonly kind: 'configs' | 'secrets'
  readonly of: ComposeFile
  readonly files: readonly ComposeFile[]
}

/** A config or secret, which is declared beside the services with its file or its content. */
function givenFile(sources: FilesAround, { kind, of, files }: Given, item: YamlNode): ContainerMount | undefined {
  const long = item.kind === 'mapping' ? item : undefined
  const name = textOf(long ? entryOf(long, 'source')?.value : item, of.environment)?.text
  if (name === undefined) return undefined
  const usual = kind === 'configs' ? `/${name}` : `/run/secrets/${name}`
  const target = textOf(long && entryOf(long, 'target')?.value, of.environment)?.text ?? usual
  const declared = files.flatMap(file => {
    const block = blockAt(blockAt(file.root, kind), name)
    return block ? [{ file, block }] : []
  })
  const holds = declared.map(({ file, block }) => contentOf(sources, file, block)).at(-1) ?? 'unknown'
  const path = target.startsWith('/') ? target : `/run/secrets/${target}`
  return { target: withoutSlash(path), holds, isReadOnly: 'always', span: item.span }
}

function contentOf(sources: FilesAround, file: ComposeFile, block: YamlMapping): ContainerMount['holds'] {
  const path = textOf(entryOf(block, 'file')?.value, file.environment)?.text
  if (path !== undefined) return held(sources, file, path.replace(/^(?![./~])/, './'))
  const content = entryOf(block, 'content')?.value
  const text = textOf(content, file.environment)
  if (!content || !text) return 'unknown'
  return renderedFrom(text, `${file.file.path}/configs/${writtenAt(content.span).start}`, content.span)
}
