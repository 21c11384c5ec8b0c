/** Reads the parameters of the requests about plans. A part that has the wrong form counts as missing. */

import * as z from 'zod/mini'
import { omitUndefined } from '../../core/collections/omit-undefined.ts'
import { fieldKeys } from '../../core/editor/plan-fields.ts'
import type { FillValueParams, PlanParams } from '../protocol/plan-requests.ts'

const orMissing = <Schema extends z.ZodMiniType>(schema: Schema) => z.catch(z.optional(schema), undefined)
const [text, flag] = [orMissing(z.string()), orMissing(z.boolean())]
const texts = orMissing(z.record(z.string(), z.string()))

const requestSchema = z.object({
  to: text,
  datacenter: text,
  node: text,
  keyspace: text,
  hosts: z.array(z.object({ name: z.string(), address: z.string(), rack: text, endpoint: text })),
  isDead: flag,
  acceptsDataLoss: flag,
})

const planSchema = z.object({
  name: text,
  options: text,
  answers: texts,
  values: texts,
  cluster: text,
  document: text,
  request: orMissing(requestSchema),
  procedure: text,
  // It is passed to git.
  since: orMissing(z.string().check(z.regex(/^[0-9a-f]{40,64}$/))),
  files: text,
})

export function parsePlanParams(value: unknown): PlanParams {
  const { request, ...params } = planSchema.safeParse(value).data ?? {}
  if (!request) return omitUndefined(params)

  const hosts = request.hosts.map(({ name, address, ...rest }) => ({ name, address, ...omitUndefined(rest) }))
  return { ...omitUndefined(params), request: { ...omitUndefined(request), hosts } }
}

const fillSchema = z.object({
  field: z.object({ placeholder: z.string(), key: z.enum(fieldKeys), host: z.string(), oldKey: text, value: text }),
  value: z.string(),
  isPublic: flag,
  plan: z.optional(z.unknown()),
})

export function parseFillParams(value: unknown): FillValueParams | undefined {
  const params = fillSchema.safeParse(value).data
  return params && { ...params, plan: parsePlanParams(params.plan) }
}
