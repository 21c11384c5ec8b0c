/** The mounts and image layers of a container. */

import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'

/** A mount or image layer that covers the base image's own files. */
export interface ContainerMount {
  /** The absolute path of a file or folder in the container, without a trailing slash. */
  readonly target: string
  /** The workspace path that a Compose service mounts. */
  readonly hostPath?: string
  /**
   * A file, or the files of a folder by relative path. `unknown`: the content only exists on the machine. `as-image`: a
   * new volume, which is populated with the image's own files.
   */
  readonly content: SourceFile | ReadonlyMap<string, SourceFile> | 'unknown' | 'as-image'
  /** The content is copied into an image layer, so other files in the target folder remain. */
  readonly isLayer?: boolean
  /** `always` means a ConfigMap or Compose config, which cannot be mounted as writable. */
  readonly isReadOnly: boolean | 'always'
  /** An init container may write configuration files into the volume. */
  readonly isWrittenByInit?: boolean
  /** The source is outside the workspace or has a variable, and `content` is assumed from the end of its path. */
  readonly isAssumed?: boolean
  readonly span: Span
}

export function listMountedFiles({ content }: ContainerMount): readonly SourceFile[] {
  if (typeof content === 'string') return []
  return 'text' in content ? [content] : [...content.values()]
}

/** The mounts in /docker-entrypoint-initdb.d. */
export interface InitFolder {
  readonly mounts: readonly ContainerMount[]
  /** It is certain that neither the image nor the container's own commands read the folder. */
  readonly isIgnored: boolean
}
