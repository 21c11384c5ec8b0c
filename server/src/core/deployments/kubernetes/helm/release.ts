/** A Helm release: a chart, and the values that it is installed with. */
import type { SourceFile } from '../../../source/source-file.ts'
import type { Located, Span } from '../../../source/span.ts'
import type { YamlMapping } from '../../../syntax/yaml/yaml-tree.ts'
import type { ComposeWorkspaceFiles } from '../../compose/tracked-sources.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import type { KubernetesObject } from '../objects.ts'

export interface HelmChartReference {
  readonly name: Located<string>
  /** The URL or the name of the repository. Empty if it is unknown. */
  readonly repository: string
  /** A version or a range, as written. */
  readonly version?: Located<string> | undefined
  /** The name that the templates see, if a parent chart changes it. */
  readonly alias?: string | undefined
}

/** What Helm is given besides the chart. */
export interface HelmInstallation {
  /** The release name. It is assumed if no file sets it. */
  readonly name: string
  readonly namespace?: string | undefined
  /** The declaration. Findings about the chart's defaults are reported here. */
  readonly span: Span
  /** The file that distinguishes this installation from others of the same chart. */
  readonly file: SourceFile
  /** The same as in `KubernetesObject`. It is set if a resource declares the release. */
  readonly overlays?: readonly string[] | undefined
  readonly values: YamlMapping | undefined
  /** Values that could not be read. They may change anything, so the release has no nodes. */
  readonly skipped: readonly SkippedInput[]
}

export interface HelmRelease extends HelmInstallation {
  readonly chart: HelmChartReference
}

/** The objects of a release that matter to its nodes. The first one declares them. */
export interface RenderedChart {
  readonly objects: readonly KubernetesObject[]
  readonly skipped: readonly SkippedInput[]
}

export interface HelmContext {
  readonly byPath: ComposeWorkspaceFiles['byPath']
  /** The charts and values files that a release was built from. They do not count as releases by themselves. */
  readonly usedPaths: Set<string>
}

/**
 * Returns the major and minor version that a version or a range such as `~11.4` or `11.x.x` selects. The minor version
 * is infinite if the newest one is taken. Returns undefined if the major version is not fixed.
 */
export function parseChartVersion({ version }: HelmChartReference): { major: number; minor: number } | undefined {
  const [, operator, major, minor] = /^([\^~=]?)v?(\d{1,4})(?:\.(\d{1,4}))?[\w.*+-]*$/.exec(version?.value ?? '') ?? []
  if (major === undefined) return undefined
  const isMinorFixed = minor !== undefined && operator !== '^'
  return { major: Number(major), minor: isMinorFixed ? Number(minor) : Number.POSITIVE_INFINITY }
}
