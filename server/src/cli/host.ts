/**
 * What the command line asks of the machine it runs on: text in, text out, files. The entry brings Node's; tests bring
 * their own.
 */
import type { Result } from '../core/control-flow/result.ts'
import type { SourceFile } from '../core/source/source-file.ts'

/** A path that could not be opened, and why, in words. */
export interface PathError {
  readonly path: string
  readonly reason: string
  /** It could be opened, and is no configuration. */
  readonly isTooLarge?: boolean
}

export interface ReadPathsResult {
  /** Paths are relative to the root that was asked for, with `/`. */
  readonly files: readonly SourceFile[]
  readonly openErrors: readonly PathError[]
  /** Left out because they are too big to be configuration, or have a name that is no text. */
  readonly unreadable: readonly PathError[]
  /** Files and folders met on the way and not read: git ignores them, or foretell.yaml excludes them. */
  readonly skipped: readonly PathError[]
  /** Files that were named one by one: they count even when they are excluded. */
  readonly explicitFiles: ReadonlySet<string>
}

export interface Host {
  readonly version: string
  write(text: string): void
  writeStderr(text: string): void
  /** What standard output is. */
  readonly terminal: { readonly colors: boolean; readonly columns: number }
  /** `YYYY-MM-DD` where the operator is. */
  today(): string
  readStdin(): Promise<string>
  /**
   * Files that may matter by name, in folders and below; files named themselves, always. `exclude` is asked about files
   * and folders met on the way. `root` is the folder, relative to the working directory, that the answered paths (and
   * those asked about) are relative to.
   */
  readPaths(root: string, paths: readonly string[], exclude: (path: string) => boolean): ReadPathsResult
  /** One file, whatever its name; `path` is relative to `root`. */
  readFile(root: string, path: string): Result<SourceFile, PathError>
  /**
   * Why a path that foretell.yaml names is neither read nor written; undefined when it may be: it lies in `folder`
   * (relative to `root`), no link leads there, and what is there is a plain file.
   */
  validateConfiguredPath(root: string, directory: string, path: string): string | undefined
  /** Whole or not at all; with `before` only a file that still holds that text. */
  writeFile(root: string, path: string, text: string, expectedText?: string): PathError | undefined
  /**
   * The folder that a path is judged with, relative to the working directory: the nearest one above with a
   * foretell.yaml; else the working directory, when the path lies in it; else the path itself, or its folder.
   */
  resolveWorkspaceRoot(path: string): string
  /**
   * The folder of the nearest foretell.yaml in or above `path`, as far as its repository reaches, relative to the
   * working directory.
   */
  findForetellFileAbove(path: string): { readonly root: string; readonly name: string } | undefined
  /** What is written relative to the working directory, relative to `root`; with `/`. */
  toRootRelativePath(root: string, path: string): string
  /** What is relative to `root`, relative to the working directory; with `/`. */
  formatPath(root: string, path: string): string
  /**
   * What `--base` is compared with what: a folder, or a revision that git knows, and `path` as it is now. Both hosts
   * see their side as the working directory.
   */
  openComparison(base: string, path: string): Result<ComparisonHosts, PathError>
  /** Serves over standard input and output; resolves when the client is gone. */
  startLanguageServer(): Promise<void>
  /** Of the what-if page, as the build leaves them beside the command line. Throws where they are missing. */
  readPageAssets(): { readonly style: string; readonly script: string }
  /** Serves agents over standard input and output, about one folder; resolves when the client is gone. */
  startMcpServer(directory: string): Promise<void>
}

export interface ComparisonHosts {
  readonly before: Host
  readonly after: Host
  /** Files of a revision whose text is not at hand: nothing can be said of them, nor of what they are now. */
  readonly missing: readonly PathError[]
}
