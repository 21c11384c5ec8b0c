/**
 * Cassandra's configuration files in a container before its entry point runs: the image's, or what lies over them.
 */

import { parseRelease } from '../../catalog/release.ts'
import { newestStableLine, type ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { shippedYaml } from '../../catalog/shipped-files.ts'
import { joined, made, noText, type PlacedText, shipped, wholeFile } from '../../source/placed-text.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Container, ContainerMount } from './container.ts'

export interface FileInContainer {
  /** Missing where only the machine has it. */
  readonly file?: SourceFile
  /** In the container. */
  readonly path: string
  readonly mount: ContainerMount
}

/** What lies over a file of the image; `image` where nothing does, undefined where a folder without it does. */
export function fileInContainer(
  { mounts }: Container,
  folders: readonly string[],
  name: string,
): FileInContainer | 'image' | undefined {
  const paths = folders.map(folder => `${folder}/${name}`)
  const covers = ({ target }: ContainerMount) => paths.find(path => path === target || path.startsWith(`${target}/`))
  const volumes = mounts.filter(mount => !mount.isLayer && covers(mount))
  const nearest = volumes.reduce<ContainerMount | undefined>(
    (best, mount) => (best && best.target.length > mount.target.length ? best : mount),
    undefined,
  )
  if (nearest && nearest.holds !== 'as-image') return found(nearest, covers(nearest)!)
  for (const layer of mounts.filter(mount => mount.isLayer && covers(mount)).reverse()) {
    const inLayer = found(layer, covers(layer)!)
    if (inLayer) return inLayer
  }
  return 'image'
}

function found(mount: ContainerMount, path: string): FileInContainer | undefined {
  const { holds, target } = mount
  if (holds === 'unknown' || holds === 'as-image') return { path, mount }
  if (!(holds instanceof Map)) return path === target ? { file: holds as SourceFile, path, mount } : undefined
  const file = holds.get(path.slice(target.length + 1))
  return file && { file, path, mount }
}

/** The text of a configuration file before the entry point changes it. */
export function textBefore(found: FileInContainer | 'image' | undefined, ofImage: PlacedText): PlacedText {
  if (found === 'image') return ofImage
  if (!found) return noText
  return found.file ? wholeFile(found.file) : unknownFile(baseName(found.path), found.mount.span)
}

/** Each value that an entry point may write is unknown, and so is whatever else stands there. */
export function unknownFile(name: string, at: Span): PlacedText {
  return name.endsWith('.yaml')
    ? unknownYaml('a cassandra.yaml that is not here', at)
    : made('dc=${datacenter}\nrack=${rack}\n', at)
}

/** The cassandra.yaml of an image; where its release is not known, only what all releases have in common is. */
export function yamlOfImage({ image }: Container, release: string | undefined): PlacedText {
  const line = release === undefined ? undefined : parseRelease(release)?.line
  if (line) return shipped(shippedYaml(line).usual, image.span)
  const common = commonSettings(newestStableLine)
  return joined([shipped(common, image.span), unknownYaml('the cassandra.yaml of the image', image.span, common)])
}

const isCommon = /^(?:cluster_name|listen_address|rpc_address|endpoint_snitch|seed_provider|# broadcast\w*):/

/** Settings that entry points write, and that every stable release ships alike. */
function commonSettings(line: ReleaseLine): string {
  return shippedYaml(line)
    .usual.split(/^(?=\S)/m)
    .filter(entry => isCommon.test(entry))
    .join('')
}

/**
 * A file that is not here: each line that an entry point may write is there with an unknown value, and any other
 * setting may be.
 */
function unknownYaml(whose: string, at: Span, known = ''): PlacedText {
  const written = ['cluster_name', 'num_tokens', 'listen_address', 'rpc_address', 'endpoint_snitch']
  const lines = written.filter(name => !known.includes(`${name}:`)).map(name => `${name}: \${${name} of ${whose}}\n`)
  const seeds = known.includes('- seeds:')
    ? ''
    : 'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n' +
      `    parameters:\n      - seeds: "\${seeds of ${whose}}"\n`
  const others = known.includes('# broadcast') ? '' : '# broadcast_address:\n# broadcast_rpc_address:\n'
  return shipped(`${lines.join('')}${seeds}${others}{% include "${whose}" %}\n`, at)
}
