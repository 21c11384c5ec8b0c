/** Identifies Cassandra images by name: which entrypoint an image has, and which version its tag implies. */
import { isVersionSeries, parseCassandraVersion } from '../../catalog/cassandra-version.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Located } from '../../source/span.ts'

export interface CassandraImage {
  /** `other` means that only the name suggests Cassandra, and the entrypoint's behavior is unknown. */
  readonly entryPoint: 'official' | 'bitnami' | 'google-samples' | 'other'
  /** The version, such as `4.1` or `4.1.8`. Undefined for a moving tag or a tag without a version. */
  readonly version?: Located<string>
}

/** Identifies an image. Returns undefined for an image that does not run Cassandra. */
export function identifyCassandraImage(image: Located<string>): CassandraImage | undefined {
  const name = stripTag(image.value)
  const entryPoint = classifyEntryPoint(name)
  if (!entryPoint) return undefined
  const version = entryPoint === 'google-samples' ? undefined : parseTagVersion(image.value.slice(name.length))
  return version === undefined ? { entryPoint } : { entryPoint, version: { value: version, span: image.span } }
}

/** Matches `scylladb/scylla` and similar images, which form their own cluster and are not Cassandra nodes. */
export function isScyllaImage(image: string): boolean {
  return /(?:^|\/)scylla(?:db)?(?:[-\w]*)$/i.test(stripTag(image))
}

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
function stripTag(image: string): string {
  const slash = maskVariables(image).lastIndexOf('/')
  const tag = /[:@]/.exec(maskVariables(image.slice(slash + 1)))
  return tag ? image.slice(0, slash + 1 + tag.index) : image
}

const officialImagePattern =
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
const seriesByMajor: { readonly [major: string]: string } = { 3: '3.11', 4: '4.1', 5: '5.0' }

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
  if (series === undefined || !(isVersionSeries(series) || parseCassandraVersion(series))) return undefined
  return patch === undefined ? series : `${series}.${patch}`
}
