/**
 * What the benchmarks share. They print their results as rows of a table. For the parts that docs/benchmarks.md lists,
 * tasks/bench.mjs copies each row over the one with the same first cell.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

export interface Usage {
  /** In milliseconds. */
  readonly cpu: number
  /** The resident size in megabytes. */
  readonly memory: number
}

interface Position {
  readonly line: number
  readonly character: number
}

/** See tasks/bench/editor.mjs. */
export interface Editor {
  readonly pid: number
  uri(path: string): string
  start(): Promise<void>
  pass(): Promise<void>
  open(path: string, text: string): Promise<void>
  edit(path: string, range: { readonly start: Position; readonly end: Position }, text: string): Promise<void>
  diagnostics(path: string, isWanted: (diagnostics: unknown) => boolean): Promise<unknown>
  request<T>(method: string, params: object): Promise<T>
  use(): Usage
  close(): Promise<void>
}

export interface Conversation extends Pick<Usage, 'memory'> {
  /** The time in milliseconds from the start of the process to the first diagnostics. */
  readonly start: number
  /** The time in milliseconds from a keystroke to its diagnostics. */
  readonly change: number
}

/** The exports of tasks/bench/table.mjs. */
interface BenchTools {
  readonly rounds: number
  /** Returns the folder of a generated workspace. */
  workspaceOf(nodes: number, stripped: boolean): string
  /** Starts Foretell's language server, or Node with these arguments, and waits for its first pass. */
  openChecked(folder: string, command?: readonly string[]): Promise<Editor>
  /** Waits until the server is idle. */
  settledMemory(editor: Editor): Promise<number>
  /** Returns the CPU milliseconds of Node, or of another program, with these arguments. */
  processorOf(argv: readonly string[], times?: number, folder?: string, program?: string): number
  /** Returns the CPU milliseconds of Foretell's command line in a folder. */
  processorOfCommand(folder: string, argv: readonly string[]): number
  /** The folder of the code cache that Foretell uses in a benchmark. */
  readonly codeCache: string
  /** The file that npm installs as `foretell`. */
  readonly installedCommand: string
  /** Starts yaml-language-server, and edits one file. */
  peerConversation(): Promise<Conversation>
  /** The same with Foretell's server, which Node starts with these arguments. */
  ownConversation(command: readonly string[]): Promise<Conversation>
  /** Starts yaml-language-server with this text as its cassandra.yaml, which is open under `path`. */
  openPeer(text: string): Promise<{ readonly editor: Editor; readonly path: string }>
}

/** The tasks locate files relative to themselves, so they must not be bundled. */
export const loadBenchTools = (): Promise<BenchTools> => import(pathToFileURL(resolve('tasks/bench/table.mjs')).href)

/** Writes a generated workspace, and returns its folder. */
export function writeBenchFolder(name: string, files: Iterable<readonly [string, string]>): string {
  const folder = resolve(`.cache/bench/${name}`)
  rmSync(folder, { recursive: true, force: true })
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

export const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!

/** Prints the median and the range of the ratios of all rounds. */
export function printRatio(label: string, baseline: string, ratios: readonly number[]): void {
  const format = (ratio: number) => ratio.toPrecision(ratio < 1 ? 2 : 3)
  const range = `${format(Math.min(...ratios))} to ${format(Math.max(...ratios))}`
  console.log(`| ${label} | ${baseline} | ${format(median(ratios))} | ${range} |`)
}
