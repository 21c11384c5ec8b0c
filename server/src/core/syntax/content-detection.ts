/**
 * Recognizes text that has no file name, such as standard input. Parsers and deployment readers select files by name,
 * so the text gets a name that they accept.
 */
import { baseName, pastedFileName } from '../source/source-file.ts'
import { looksLikeCql } from './cql/detection.ts'
import { hasComposeStructure } from './deployment-candidates.ts'
import { parseFile } from './file-kind.ts'
import { looksLikeWireGuard } from './wireguard/detection.ts'
import { looksLikeCassandraYaml } from './yaml/cassandra-yaml-detection.ts'

/** The name of standard input in reports. Every path that `detectPathByContent` returns starts with it. */
export const stdinName = '<stdin>'

export const stdinComposePath = `${stdinName}.compose.yaml`

const isManifest = (text: string): boolean =>
  /^(?:apiVersion:|[ \t]{0,8}"apiVersion":)/m.test(text) && /^(?:kind:|[ \t]{0,8}"kind":)/m.test(text)

const isRackdc = (text: string): boolean => /^dc[ \t]*=/m.test(text) && /^rack[ \t]*=/m.test(text)

/** A configuration file can quote output in a comment, and a CQL script in any form. */
function isSavedOutput(text: string): boolean {
  const isConfiguration =
    /^(?:cluster_name:|seed_provider:|\[Interface\])/m.test(text) && !text.includes('wg showconf ')
  return !isConfiguration && parseFile({ path: `${stdinName}.txt`, text }).kind === 'saved-output'
}

/** Formats that can embed others come first: a manifest may contain a cassandra.yaml, and either may contain CQL. */
const detectors: readonly (readonly [path: string, matches: (text: string) => boolean])[] = [
  [`${stdinName}.yaml`, isManifest],
  [stdinComposePath, hasComposeStructure],
  [`${stdinName}.txt`, isSavedOutput],
  [`${stdinName}/cassandra.yaml`, text => looksLikeCassandraYaml({ path: stdinName, text })],
  [`${stdinName}/wg0.conf`, text => looksLikeWireGuard(`${stdinName}.conf`, text)],
  [`${stdinName}/cassandra-rackdc.properties`, isRackdc],
  [`${stdinName}.cql`, looksLikeCql],
]

export const detectableFormats =
  'Kubernetes manifests, a Compose file, cassandra.yaml, cassandra-rackdc.properties, CQL, a WireGuard configuration, ' +
  'or the output of nodetool, cqlsh or `wg show`'

/** Returns the path to analyze a text under, or undefined if its format is not recognized. */
export function detectPathByContent(text: string): string | undefined {
  return detectors.find(([, matches]) => matches(text))?.[0]
}

export const isPipedOrPasted = (path: string): boolean =>
  baseName(path) === pastedFileName || baseName(path).startsWith(stdinName)
