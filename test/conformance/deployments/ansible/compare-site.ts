/** Compares the files that Foretell renders for each host of a random repository with Ansible's output. */

import { GenerationalCache } from '../../../../server/src/core/cache/generational-cache.ts'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { collectDeployments } from '../../../../server/src/core/deployments/collect-deployments.ts'
import { describeMismatch, type RecordedText } from './compare-text.ts'
import { generateSite } from './random-site.ts'

/** Ansible's output by host, then by template: one text per machine, or a single text if all machines agree. */
export type RecordedSite = Readonly<Record<string, Readonly<Record<string, readonly RecordedText[]>>>>

export interface SiteComparison {
  readonly texts: number
  /**
   * `failed` counts the texts that Ansible fails to render. `open` counts the texts in which Foretell leaves a
   * placeholder.
   */
  readonly failed: number
  readonly open: number
  readonly wrong: readonly string[]
}

export function compareSite(seed: number, recorded: RecordedSite): SiteComparison {
  const site = generateSite(seed)
  const files = [...site.files(undefined)].map(([path, text]) => ({ path, text }))
  const nodes = runToCompletion(collectDeployments(files, new GenerationalCache())).flatMap(
    deployment => deployment.nodes,
  )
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
