/** Which images run Cassandra, with which entry point, and which release a tag promises. */
import { isReleaseLine, parseRelease } from '../../catalog/release.ts'
import { holdsPlaceholder } from '../../source/placeholder.ts'
import type { Located } from '../../source/span.ts'

export interface CassandraImage {
  /** `other`: speaks of Cassandra by its name alone; what its entry point does is unknown. */
  readonly entryPoint: 'official' | 'bitnami' | 'google-samples' | 'other'
  /** `4.1` or `4.1.8`; missing where the tag moves or says nothing. */
  readonly release?: Located<string>
}

/** Undefined for an image that does not run Cassandra. */
export function cassandraImage(image: Located<string>): CassandraImage | undefined {
  const name = nameWithoutTag(image.value)
  const entryPoint = entryPointOf(name)
  if (!entryPoint) return undefined
  const release = entryPoint === 'google-samples' ? undefined : releaseOfTag(image.value.slice(name.length))
  return release === undefined ? { entryPoint } : { entryPoint, release: { value: release, span: image.span } }
}

/** `scylladb/scylla` and its like: a cluster of its own, whose nodes are none of Cassandra's. */
export function isScylla(image: string): boolean {
  return /(?:^|\/)scylla(?:db)?(?:[-\w]*)$/i.test(nameWithoutTag(image))
}

/**
 * The words of an image's name other than `cassandra`, without registry and tag: `nginx` for `acme/nginx-cassandra:1`.
 */
export function listExtraWords(image: string): readonly string[] {
  const name = nameWithoutTag(image)
  const lastPart = name.slice(masked(name).lastIndexOf('/') + 1).toLowerCase()
  return (lastPart.match(/[a-z]+/g) ?? []).filter(word => word !== 'cassandra')
}

/** Letters for variables, and for those whose default is another variable. */
function masked(image: string): string {
  const inner = image.replace(/\$\{[^${}]*\}/g, whole => 'x'.repeat(whole.length))
  return inner.replace(/\$\{[^${}]*\}/g, whole => 'x'.repeat(whole.length))
}

/** `docker.io/library/cassandra:4.1@sha256:…` → `docker.io/library/cassandra`. */
function nameWithoutTag(image: string): string {
  const slash = masked(image).lastIndexOf('/')
  const tag = /[:@]/.exec(masked(image.slice(slash + 1)))
  return tag ? image.slice(0, slash + 1 + tag.index) : image
}

const official =
  /^(?:(?:docker\.io|index\.docker\.io|public\.ecr\.aws\/docker|mirror\.gcr\.io)\/)?(?:library\/)?cassandra$/i

function entryPointOf(name: string): CassandraImage['entryPoint'] | undefined {
  if (official.test(name)) return 'official'
  const parts = name.toLowerCase().split('/')
  const last = parts.at(-1)!
  if (last === 'cassandra') {
    if (parts.includes('bitnami') || parts.includes('bitnamilegacy') || parts.includes('bitnamisecure'))
      return 'bitnami'
    if (parts.includes('google-samples') || parts.includes('google_samples')) return 'google-samples'
    // A registry that mirrors the official one: `registry.example.com/library/cassandra`.
    if (parts.at(-2) === 'library') return 'official'
    return 'other'
  }
  if (holdsPlaceholder(name)) return /cassandra/i.test(name) ? 'other' : undefined
  return isNamedAsServer(last) ? 'other' : undefined
}

/** Words beside `cassandra` that say that an image is something else: a client, an exporter, a tool. */
const tools =
  /reaper|exporter|web|client|driver|migrat|medusa|stress|backup|proxy|operator|manager|init|setup|load|test|spark|janus|jaeger|schema|monitor|agent|metrics|admin|cqlsh|lucene-tool|sidecar|ui$/i

function isNamedAsServer(last: string): boolean {
  return /(?:^|[-_.])cassandra(?:$|[-_.\d])/i.test(last) && !tools.test(last)
}

/** Tags that the official image moves from one line to the next. */
const lineOfMajor: { readonly [major: string]: string } = { 3: '3.11', 4: '4.1', 5: '5.0' }

/** `:4.1.8-jammy` → `4.1.8`; `:3` → `3.11`. Undefined for `latest`, a digest alone, or a tag that is filled in. */
function releaseOfTag(tag: string): string | undefined {
  const text = /^:([\w.${}:?+-]+)/.exec(tag)?.[1]
  if (text === undefined || holdsPlaceholder(text)) return undefined
  const match = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?=$|[-_.])/.exec(text)
  if (!match) return undefined
  const [, major, minor, patch] = match
  const line = minor === undefined ? lineOfMajor[major!] : `${major}.${minor}`
  if (line === undefined || !(isReleaseLine(line) || parseRelease(line))) return undefined
  return patch === undefined ? line : `${line}.${patch}`
}
