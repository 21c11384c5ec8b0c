/** All deployments that files declare, whatever their form. */

import type { GenerationalCache } from '../cache/generational-cache.ts'
import { isInFolder, type SourceFile } from '../source/source-file.ts'
import { spanOf } from '../source/span.ts'
import { ansibleDeployments } from './ansible/ansible-deployments.ts'
import { composeDeployments } from './compose/compose-deployments.ts'
import { findEmbeddedSchemas } from './cql-inside/embedded-schemas.ts'
import { scriptDeployments } from './cql-inside/schemas-in-scripts.ts'
import type { Deployment, DeploymentSources } from './deployment.ts'
import { kubernetesDeployments } from './kubernetes/kubernetes-deployments.ts'
import { TooManyNodes } from './node-limit.ts'

const readers = [
  { form: 'compose', scope: 'compose files', read: composeDeployments },
  { form: 'kubernetes', scope: 'manifests', read: kubernetesDeployments },
  { form: 'ansible', scope: 'inventories', read: ansibleDeployments },
  { form: 'shell', scope: 'scripts', read: scriptDeployments },
  { form: 'source', scope: 'source files', read: findEmbeddedSchemas },
] as const

/** A reader that throws costs its own deployments, and leaves one with its `failure`. */
export function gatherDeployments(files: readonly SourceFile[], cache: GenerationalCache): readonly Deployment[] {
  const sources = deploymentSources(files, cache)
  return readers.flatMap(({ form, scope, read }): readonly Deployment[] => {
    try {
      return read(sources)
    } catch (error) {
      const at = error instanceof TooManyNodes ? error.at : spanOf(files[0]!, 0, 0)
      return [{ form, scope, nodes: [], noNodes: [], schemas: [], uses: new Set(), failure: { error, at } }]
    }
  })
}

function deploymentSources(files: readonly SourceFile[], cache: GenerationalCache): DeploymentSources {
  const byPath = new Map(files.map(file => [file.path, file]))
  const paths = [...byPath.keys()].sort()
  return { byPath, cache, below: folder => paths.filter(path => isInFolder(path, folder)) }
}
