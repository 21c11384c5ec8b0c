/** All conversions from LSP types to core types. Everything that a client sends is treated as untrusted. */

import type { Position, Range } from 'vscode-languageserver'
import * as z from 'zod/mini'
import { consistencyLevels } from '../../core/analysis/requests/consistency-level.ts'
import { positionToOffset } from '../../core/source/line-index.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import { createSpan, type Span } from '../../core/source/span.ts'
import type {
  CompareParams,
  InitializationOptions,
  SimulateParams,
  SmallestFailureParams,
  WhatIfParams,
} from './custom-requests.ts'
import type { PlanToOpen } from './plan-requests.ts'

/** Converts a position to an offset, clamped to the text. */
export function fromLspPosition(file: SourceFile, { line, character }: Position): number {
  return positionToOffset(file, { line, column: character })
}

export function fromLspRange(file: SourceFile, { start, end }: Range): Span {
  const startOffset = fromLspPosition(file, start)
  return createSpan(file, startOffset, Math.max(startOffset, fromLspPosition(file, end)))
}

export function parseInitializationOptions(value: unknown): InitializationOptions {
  if (!isRecord(value)) return {}
  const isTrue = (name: string) => value[name] === true
  return {
    clientCommands: isTrue('clientCommands'),
    rulePageScheme: findJsonStringProperty(value, 'rulePageScheme'),
    clientFiles: isTrue('clientFiles'),
    registerDocuments: isTrue('registerDocuments'),
    pullDiagnostics: isTrue('pullDiagnostics'),
  }
}

export function parseSimulateParams(value: unknown): SimulateParams {
  if (!isRecord(value)) return { lose: [] }
  const { lose, cluster, keyspace, replication, allUp, typed, forSeconds } = value
  return {
    lose: Array.isArray(lose) ? lose.filter(item => typeof item === 'string') : [],
    ...(typeof cluster === 'string' ? { cluster } : {}),
    ...(typeof keyspace === 'string' ? { keyspace } : {}),
    ...(typeof replication === 'string' ? { replication } : {}),
    ...(typeof forSeconds === 'number' && forSeconds > 0 ? { forSeconds } : {}),
    ...(allUp === true ? { allUp } : {}),
    ...(typeof typed === 'string' ? { typed } : {}),
  }
}

const text = z.optional(z.string())
const level = z.optional(z.enum(consistencyLevels))
const valuesSchema = z.object({
  sites: z.array(z.object({ name: z.string(), nodes: z.int(), racks: z.optional(z.int()) })),
  keyspaces: z.array(z.object({ name: z.string(), replication: text, read: level, write: level })),
})
const texts = z.optional(z.array(z.string()))
const ringSchema = z.object({ keyspace: z.string(), position: z.optional(z.uint32()), table: text, key: texts })

const control = { value: z.enum(['nodes', 'racks', 'rf', 'read', 'write']), datacenter: text, keyspace: text }
const changedSchema = z.array(z.object({ ...control, to: z.optional(z.uint32()) }))

export function parseWhatIfParams(value: unknown): WhatIfParams {
  const { cluster = '', lose, keyspace, forSeconds, replication } = parseSimulateParams(value)
  const { trial, weakest, values, ring } = isRecord(value) ? value : {}
  const remedy = parseTriedRemedy(trial, maxTriedRemedies)
  return {
    cluster,
    lose,
    keyspace,
    forSeconds,
    replication,
    values: valuesSchema.safeParse(values).data,
    ring: ringSchema.safeParse(ring).data,
    ...(remedy && { trial: remedy }),
    ...(isRecord(weakest) && { weakest: { keyspace: findJsonStringProperty(weakest, 'keyspace') } }),
  }
}

/** Each remedy of a trial contains the one before it, and takes a search. */
const maxTriedRemedies = 50

/** `sets` is left out, because only the panel reads it. */
function parseTriedRemedy(trial: unknown, limit: number): WhatIfParams['trial'] {
  const title = findJsonStringProperty(trial, 'title')
  if (!isRecord(trial) || !title || limit === 0) return undefined

  const { on } = trial
  const keyspace = findJsonStringProperty(trial, 'keyspace')
  return {
    id: findJsonStringProperty(trial, 'id'),
    keyspaces: texts.safeParse(trial.keyspaces).data,
    title,
    lose: parseSimulateParams(trial).lose,
    changed: changedSchema.safeParse(trial.changed).data,
    ...(keyspace && { keyspace }),
    ...(isRecord(on) && {
      on: { values: valuesSchema.safeParse(on.values).data, trial: parseTriedRemedy(on.trial, limit - 1) },
    }),
  }
}

export function parsePlanToOpen(value: unknown): Omit<PlanToOpen, 'answers'> {
  const link = isRecord(value) ? value.link : undefined
  const entries = Object.entries(isRecord(link) && isRecord(link.options) ? link.options : {})
  const options = Object.fromEntries(entries.filter(([, option]) => typeof option === 'string'))
  const cluster = findJsonStringProperty(value, 'cluster')
  return { link: { procedure: findJsonStringProperty(link, 'procedure') ?? '', options }, ...(cluster && { cluster }) }
}

export function parseSmallestFailureParams(value: unknown): SmallestFailureParams {
  const getString = (name: string) => findJsonStringProperty(value, name) ?? ''
  const { values, trial } = parseWhatIfParams(value)
  return {
    cluster: getString('cluster'),
    keyspace: getString('keyspace'),
    operation: getString('operation'),
    level: getString('level'),
    clientDatacenter: getString('clientDatacenter'),
    replication: findJsonStringProperty(value, 'replication'),
    values,
    ...(trial && { trial }),
  }
}

export function parseCompareParams(value: unknown): CompareParams {
  const [base, folder] = ['base', 'folder'].map(key => findJsonStringProperty(value, key))
  return {
    ...(base === undefined ? {} : { base }),
    ...(folder === undefined ? {} : { folder }),
    again: isRecord(value) && value.again === true,
    ifMoved: isRecord(value) && value.ifMoved === true,
  }
}

/** Returns a property of a JSON object if it is a string. */
export function findJsonStringProperty(value: unknown, name: string): string | undefined {
  const property = isRecord(value) ? value[name] : undefined
  return typeof property === 'string' ? property : undefined
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
