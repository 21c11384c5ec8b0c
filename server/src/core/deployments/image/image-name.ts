/** Identifies Cassandra images by name: which entrypoint an image has, and which version its tag implies. */
import { isSince, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Located } from '../../source/span.ts'
import type { Container } from './container.ts'

export interface CassandraImage {
  /** `other` means that only the name suggests Cassandra, and the entrypoint's behavior is unknown. */
  readonly entryPoint: 'official' | 'bitnami' | 'google-samples' | 'other'
  /** The version, such as `4.1` or `4.1.8`. Undefined for a moving tag or a tag without a version. */
  readonly version?: Located<string>
  /** The tag is `latest`, or there is none. */
  readonly isLatest?: boolean
  /** The tag contains a variable, or names a version that Foretell has no catalog for. */
  readonly tagProblem?: 'variable' | 'unsupported'
}

/** Identifies an image. Returns undefined for an image that does not run Cassandra. */
export function identifyCassandraImage(image: Located<string>): CassandraImage | undefined {
  const name = stripTag(image.value)
  const entryPoint = classifyEntryPoint(name)
  if (!entryPoint) return undefined
  const tag = image.value.slice(name.length)
  // The tags of the sample image are its own numbers. It was last built with Cassandra 3.11.
  const version = entryPoint === 'google-samples' ? seriesByMajor[3] : parseTagVersion(tag)
  if (version === undefined && (tag === '' || tag === ':latest')) return { entryPoint, isLatest: true }
  if (version === undefined) return containsPlaceholder(tag) ? { entryPoint, tagProblem: 'variable' } : { entryPoint }
  const located = { value: version, span: image.span }
  if (parseCassandraVersion(version)) return { entryPoint, version: located }
  // The tag of a custom image may be its own version number.
  return entryPoint === 'other' ? { entryPoint } : { entryPoint, version: located, tagProblem: 'unsupported' }
}

/** Returns the Java that an image is known to have. Older official tags have been built with several. */
export function findImageJava(image: Located<string> | undefined): number | undefined {
  if (!image || !officialImagePattern.test(stripTag(image.value))) return undefined
  const series = parseCassandraVersion(identifyCassandraImage(image)?.version?.value ?? '')?.series
  return series && isSince(series, '6.0') ? 21 : undefined
}

/** Identifies the image of a container. A copy of Bitnami's image can have any name, but is started in its own way. */
export function identifyContainerImage({
  image,
  entryPoint = [],
  command = [],
  variables,
}: Container): CassandraImage | undefined {
  const named = identifyCassandraImage(image)
  if (officialImagePattern.test(stripTag(image.value))) return named
  const runsScript = [...entryPoint, ...command].some(({ text }) => text.includes('/opt/bitnami/scripts/cassandra/'))
  // The chart sets this variable even if the values replace its command.
  const hasChartPath = named && variables.get('CASSANDRA_KEYSTORE_LOCATION')?.value.text.startsWith('/opt/bitnami/')
  if (!runsScript && !hasChartPath) return named
  const tag = image.value.slice(stripTag(image.value).length)
  return { ...(named ?? identifyCassandraImage({ ...image, value: `custom/cassandra${tag}` })), entryPoint: 'bitnami' }
}

const otherDatabases: readonly (readonly [product: string, pattern: RegExp])[] = [
  ['ScyllaDB', /(?:^|\/)scylla(?:db)?(?:-enterprise)?(?:-nightly)?$/i],
  ['DataStax Enterprise (DSE)', /(?:^|\/)(?:dse|dse-server|dse-mgmtapi[\w-]{0,20}|datastax-enterprise)$/i],
  ['DataStax HCD', /(?:^|\/)hcd(?:-server)?$/i],
  ['Elassandra', /(?:^|\/)elassandra$/i],
]

/** Returns the name of the product if an image runs a database that is derived from Cassandra or compatible with it. */
export function identifyOtherDatabase(image: string): string | undefined {
  const name = stripTag(image)
  return otherDatabases.find(([, pattern]) => pattern.test(name))?.[0]
}

/** Checks whether an image's name, without its registry and tag, is missing or depends on a variable. */
export function hasUnknownImageName(image: string): boolean {
  const name = stripTag(image)
  return name === '' || containsPlaceholder(name.slice(maskVariables(name).lastIndexOf('/') + 1))
}

export const isToolImage = (image: string): boolean => toolNamePattern.test(stripTag(image))

/**
 * The words of an image's name other than `cassandra`, without registry and tag: `nginx` for `acme/nginx-cassandra:1`.
 */
export function listExtraImageNameWords(image: string): readonly string[] {
  const name = stripTag(image)
  const lastPart = name.slice(maskVariables(name).lastIndexOf('/') + 1).toLowerCase()
  return (lastPart.match(/[a-z]+/g) ?? []).filter(word => word !== 'cassandra')
}

/**
 * Replaces variables with filler letters of the same length, including a variable whose default is another variable.
 */
function maskVariables(image: string): string {
  const inner = image.replace(/\$\{[^${}]*\}/g, match => 'x'.repeat(match.length))
  return inner.replace(/\$\{[^${}]*\}/g, match => 'x'.repeat(match.length))
}

/** `docker.io/library/cassandra:4.1@sha256:…` → `docker.io/library/cassandra`. */
export function stripTag(image: string): string {
  const slash = maskVariables(image).lastIndexOf('/')
  const tag = /[:@]/.exec(maskVariables(image.slice(slash + 1)))
  return tag ? image.slice(0, slash + 1 + tag.index) : image
}

export const officialImagePattern: RegExp =
  /^(?:(?:docker\.io|index\.docker\.io|public\.ecr\.aws\/docker|mirror\.gcr\.io)\/)?(?:library\/)?cassandra$/i

function classifyEntryPoint(name: string): CassandraImage['entryPoint'] | undefined {
  if (officialImagePattern.test(name)) return 'official'
  const parts = name.toLowerCase().split('/')
  const lastPart = parts.at(-1)!
  if (lastPart === 'cassandra') {
    if (parts.includes('bitnami') || parts.includes('bitnamilegacy') || parts.includes('bitnamisecure'))
      return 'bitnami'
    if (parts.includes('google-samples') || parts.includes('google_samples')) return 'google-samples'
    // A mirror of the official image: `registry.example.com/library/cassandra`.
    if (parts.at(-2) === 'library') return 'official'
    return 'other'
  }
  if (containsPlaceholder(name)) return /cassandra/i.test(name) ? 'other' : undefined
  return isNamedAsServer(lastPart) ? 'other' : undefined
}

/** Words that, next to `cassandra`, show that an image is a client, an exporter or a tool. */
const toolNamePattern =
  /reaper|exporter|web|client|driver|migrat|medusa|stress|backup|proxy|operator|manager|init|setup|load|test|spark|janus|jaeger|schema|monitor|agent|metrics|admin|cqlsh|lucene-tool|sidecar|ui$/i

function isNamedAsServer(lastPart: string): boolean {
  return /(?:^|[-_.])cassandra(?:$|[-_.\d])/i.test(lastPart) && !toolNamePattern.test(lastPart)
}

/** The version series for major-only tags, which the official image moves from one series to the next. */
const seriesByMajor: { readonly [major: string]: string } = { 2: '2.2', 3: '3.11', 4: '4.1', 5: '5.0' }

/**
 * Parses the version in a tag: `:4.1.8-jammy` → `4.1.8`, `:3` → `3.11`. Returns undefined for `latest`, a bare digest
 * or a tag with a placeholder.
 */
function parseTagVersion(tag: string): string | undefined {
  const text = /^:([\w.${}:?+-]+)/.exec(tag)?.[1]
  if (text === undefined || containsPlaceholder(text)) return undefined
  const match = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?=$|[-_.])/.exec(text)
  if (!match) return undefined
  const [, major, minor, patch] = match
  const series = minor === undefined ? seriesByMajor[major!] : `${major}.${minor}`
  return patch === undefined || series === undefined ? series : `${series}.${patch}`
}
