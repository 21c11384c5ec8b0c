/**
 * What the command line asks of the machine it runs on: text in, text out, files. The entry brings Node's; tests bring
 * their own.
 */
import type { Result } from '../core/control-flow/result.ts'
import type { SourceFile } from '../core/source/source-file.ts'

/** A path that could not be opened, and why, in words. */
export interface Unopened {
  readonly path: string
  readonly why: string
  /** It could be opened, and is no configuration. */
  readonly isTooBig?: boolean
}

export interface FilesRead {
  /** Paths are relative to the root that was asked for, with `/`. */
  readonly files: readonly SourceFile[]
  readonly unopened: readonly Unopened[]
  /** Left out because they are too big to be configuration, or have a name that is no text. */
  readonly unreadable: readonly Unopened[]
  /** Files and folders met on the way and not read: git ignores them, or foretell.yaml excludes them. */
  readonly skipped: readonly Unopened[]
  /** Files that were named one by one: they count even when they are excluded. */
  readonly named: ReadonlySet<string>
}

export interface Host {
  readonly version: string
  write(text: string): void
  complain(text: string): void
  /** What standard output is. */
  readonly terminal: { readonly colours: boolean; readonly columns: number }
  /** `YYYY-MM-DD` where the operator is. */
  today(): string
  standardInput(): Promise<string>
  /**
   * Files that may matter by name, in folders and below; files named themselves, always. `exclude` is asked about files
   * and folders met on the way. `root` is the folder, relative to the working directory, that the answered paths (and
   * those asked about) are relative to.
   */
  readPaths(root: string, paths: readonly string[], exclude: (path: string) => boolean): FilesRead
  /** One file, whatever its name; `path` is relative to `root`. */
  readFile(root: string, path: string): Result<SourceFile, Unopened>
  /**
   * Why a path that foretell.yaml names is neither read nor written; undefined when it may be: it lies in `folder`
   * (relative to `root`), no link leads there, and what is there is a plain file.
   */
  whyNotTaken(root: string, folder: string, path: string): string | undefined
  /** Whole or not at all; with `before` only a file that still holds that text. */
  writeFile(root: string, path: string, text: string, before?: string): Unopened | undefined
  /**
   * The folder that a path is judged with, relative to the working directory: the nearest one above with a
   * foretell.yaml; else the working directory, when the path lies in it; else the path itself, or its folder.
   */
  workspaceAround(path: string): string
  /**
   * The folder of the nearest foretell.yaml in or above `path`, as far as its repository reaches, relative to the
   * working directory.
   */
  findForetellFileAbove(path: string): { readonly root: string; readonly name: string } | undefined
  /** What is written relative to the working directory, relative to `root`; with `/`. */
  pathFrom(root: string, path: string): string
  /** What is relative to `root`, relative to the working directory; with `/`. */
  shownPath(root: string, path: string): string
  /**
   * What `--base` is compared with what: a folder, or a revision that git knows, and `path` as it is now. Both hosts
   * see their side as the working directory.
   */
  compare(base: string, path: string): Result<ComparedHosts, Unopened>
  /** Serves over standard input and output; resolves when the client is gone. */
  startLanguageServer(): Promise<void>
  /** Of the what-if page, as the build leaves them beside the command line. Throws where they are missing. */
  pageParts(): { readonly style: string; readonly script: string }
  /** Serves agents over standard input and output, about one folder; resolves when the client is gone. */
  startToolServer(folder: string): Promise<void>
}

export interface ComparedHosts {
  readonly before: Host
  readonly after: Host
  /** Files of a revision whose text is not at hand: nothing can be said of them, nor of what they are now. */
  readonly missing: readonly Unopened[]
}
