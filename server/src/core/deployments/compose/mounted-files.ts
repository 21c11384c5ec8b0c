/** Finds the workspace files that the containers of Compose projects read as they are, whatever their image. */

import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { DeploymentSources } from '../deployment.ts'
import { findComposeProjects, loadComposeProjectFiles } from './compose-projects.ts'
import type { ComposeService } from './compose-service.ts'
import { collectComposeServices, getServiceScalar } from './compose-service.ts'
import { readServiceList } from './service-in-project.ts'
import { readServiceMounts } from './service-mounts.ts'

/** A file that is mounted elsewhere, as in /templates, is input for a script. */
const targetPattern = /^\/(?:config|docker-entrypoint-initdb\.d)\/|\/(?:wireguard|cassandra)\//
const editingPattern = /\b(?:sed|perl|awk|envsubst)\b|\.sh\b/

export function listMountedPaths(sources: DeploymentSources): ReadonlySet<string> {
  const mounts = findComposeProjects(sources).flatMap(project => {
    const files = loadComposeProjectFiles(sources, project)
    return collectComposeServices(sources, files).flatMap(service =>
      mayEditFiles(service) ? [] : readServiceMounts(sources, { service, files, linkAliases: [] }),
    )
  })
  return new Set(
    mounts.flatMap(({ content, target, isAssumed }) => {
      if (typeof content === 'string' || isAssumed) return []
      const entries = 'path' in content ? [['', content] as const] : [...content]
      return entries.flatMap(([name, { path }]) =>
        targetPattern.test(`${target}/${name}`) && !hasTemplateSuffix(target) && !hasTemplateSuffix(path) ? path : [],
      )
    }),
  )
}

const mayEditFiles = (service: ComposeService): boolean =>
  ['entrypoint', 'command'].some(key =>
    [getServiceScalar(service, key)?.text ?? '', ...readServiceList(service, key)].some(text =>
      editingPattern.test(text),
    ),
  )
