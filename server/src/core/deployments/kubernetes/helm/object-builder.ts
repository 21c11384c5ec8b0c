/** Builds the Kubernetes objects of a chart from plain data, in which the user's values are YAML nodes with spans. */
import {
  createBuiltInDefaultText,
  createComputedMappedText,
  type MappedText,
  toRenderedFile,
} from '../../../source/mapped-text.ts'
import { createSpan, type Span } from '../../../source/span.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import { createScalar, withEntries, withItems } from '../kustomize/tree-edits.ts'
import type { KubernetesObject } from '../objects.ts'
import type { HelmInstallation } from './release.ts'

/** A string is a default of the chart. Undefined fields and items are left out. */
export type ChartData = string | YamlNode | undefined | readonly ChartData[] | ChartFields

export interface ChartFields {
  readonly [key: string]: ChartData
}

/** The scalar gets a rendered file of its own, so that no fix can edit the origin as if it had this text. */
function toScalar(text: MappedText, origin: Span): YamlScalar {
  const file = toRenderedFile(text, origin.file.path, origin)
  return createScalar(text.text, createSpan(file, 0, text.text.length))
}

/** Creates text that the chart derives from one of the user's values, or a default if there is none. */
export function deriveText(text: string, origin: { readonly span: Span } | undefined): YamlScalar | string {
  return origin ? toScalar(createComputedMappedText(text, origin.span), origin.span) : text
}

const isYamlNode = (data: ChartData): data is YamlNode => typeof data === 'object' && 'span' in data

function buildNode(data: Exclude<ChartData, undefined>, declaration: Span): YamlNode {
  const createDefault = (text: string) => toScalar(createBuiltInDefaultText(text, declaration), declaration)
  if (typeof data === 'string') return createDefault(data)
  if (isYamlNode(data)) return data
  const children = Object.entries(data as ChartFields).flatMap(([name, child]) =>
    child === undefined
      ? []
      : [{ name, origin: isYamlNode(child) ? child : undefined, node: buildNode(child, declaration) }],
  )
  // A collection is located at the first of the user's values in it.
  const location = children.find(({ origin }) => origin)?.origin ?? createScalar('', declaration)
  if (Array.isArray(data))
    return withItems(
      location,
      children.map(({ node }) => node),
    )
  const entries = children.map(({ name, origin, node }) => {
    const key = buildNode(deriveText(name, origin), declaration) as YamlScalar
    return { key, value: node, span: key.span }
  })
  return withEntries(location, entries)
}

export function buildChartObject(
  { namespace, file, overlays = [file.path], span }: HelmInstallation,
  { group = '', kind, name }: { readonly group?: string; readonly kind: string; readonly name: string },
  fields: ChartFields,
): KubernetesObject {
  const root = buildNode({ kind, metadata: { name, namespace }, ...fields }, span) as YamlMapping
  return { kind, group, name: { value: name, span }, namespace, root, file, overlays }
}
