/**
 * From the protocol's words to the core's: every conversion in this direction, and nothing else. Nothing that a client
 * sends is trusted.
 */
import type { Position, Range } from 'vscode-languageserver'
import { offsetAt } from '../core/source/line-index.ts'
import type { SourceFile } from '../core/source/source-file.ts'
import { type Span, spanOf } from '../core/source/span.ts'
import type {
  CompareParams,
  InitializationOptions,
  PlanParams,
  SimulateParams,
  SmallestLossParams,
} from './custom-requests.ts'

/** The offset of a position; clamped to the text. */
export function fromPosition(file: SourceFile, { line, character }: Position): number {
  return offsetAt(file, { line, column: character })
}

export function fromRange(file: SourceFile, { start, end }: Range): Span {
  const from = fromPosition(file, start)
  return spanOf(file, from, Math.max(from, fromPosition(file, end)))
}

export function fromInitializationOptions(value: unknown): InitializationOptions {
  if (!isRecord(value)) return {}
  const said = (name: string) => value[name] === true
  return {
    clientCommands: said('clientCommands'),
    clientFiles: said('clientFiles'),
    pullDiagnostics: said('pullDiagnostics'),
  }
}

export function fromSimulateParams(value: unknown): SimulateParams {
  if (!isRecord(value)) return { lose: [] }
  const { lose, cluster, keyspace, replication } = value
  return {
    lose: Array.isArray(lose) ? lose.filter(item => typeof item === 'string') : [],
    ...(typeof cluster === 'string' ? { cluster } : {}),
    ...(typeof keyspace === 'string' ? { keyspace } : {}),
    ...(typeof replication === 'string' ? { replication } : {}),
  }
}

export function fromSmallestLossParams(value: unknown): SmallestLossParams {
  const text = (name: string) => textMember(value, name) ?? ''
  return {
    cluster: text('cluster'),
    keyspace: text('keyspace'),
    operation: text('operation'),
    level: text('level'),
    clientDatacenter: text('clientDatacenter'),
    replication: textMember(value, 'replication'),
  }
}

export function fromCompareParams(value: unknown): CompareParams {
  const [base, folder] = ['base', 'folder'].map(member => textMember(value, member))
  return {
    ...(base === undefined ? {} : { base }),
    ...(folder === undefined ? {} : { folder }),
    again: isRecord(value) && value.again === true,
  }
}

export function fromPlanParams(value: unknown): PlanParams {
  const [name, options, cluster] = ['name', 'options', 'cluster'].map(member => textMember(value, member))
  return {
    ...(name === undefined ? {} : { name }),
    ...(options === undefined ? {} : { options }),
    ...(cluster === undefined ? {} : { cluster }),
  }
}

/** The member of an object that came as JSON, when it is a text. */
export function textMember(value: unknown, name: string): string | undefined {
  const member = isRecord(value) ? value[name] : undefined
  return typeof member === 'string' ? member : undefined
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
