/** The files that a drawn repository gives each host, beside what Ansible made of it. */

import { GenerationalCache } from '../../../server/src/core/cache/generational-cache.ts'
import { collectDeployments } from '../../../server/src/core/deployments/gather-deployments.ts'
import { describeMismatch, type RecordedText } from './compare-text.ts'
import { generateSite } from './random-site.ts'

/** By host, then by template: the text on each machine, or the one that all have. */
export type RecordedSite = Readonly<Record<string, Readonly<Record<string, readonly RecordedText[]>>>>

export interface SiteComparison {
  readonly texts: number
  /** Texts on which Ansible fails, and those that hold something unknown here. */
  readonly failed: number
  readonly open: number
  readonly wrong: readonly string[]
}

export function compareSite(seed: number, recorded: RecordedSite): SiteComparison {
  const site = generateSite(seed)
  const files = [...site.files(undefined)].map(([path, text]) => ({ path, text }))
  const nodes = collectDeployments(files, new GenerationalCache()).flatMap(deployment => deployment.nodes)
  const texts = site.hosts.flatMap(host => {
    const node = nodes.find(({ name }) => name === host)
    return [node?.cassandraYaml, node?.rackdc].map((file, i) => {
      const template = site.templates[i]!
      const expected = recorded[host]![template]!
      const difference = file ? describeMismatch(file.text, expected) : 'missing'
      return {
        failed: expected.includes(null),
        open: /\{[{%]/.test(file?.text ?? ''),
        wrong: difference && `${seed} ${host} ${template}: ${difference}\n${file?.text}`,
      }
    })
  })
  return {
    texts: texts.length,
    failed: texts.filter(text => text.failed).length,
    open: texts.filter(text => text.open).length,
    wrong: texts.flatMap(({ wrong }) => wrong ?? []),
  }
}
