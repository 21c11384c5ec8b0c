/** Finds the folders of the workspace in which containers keep their data. */

import { baseName } from '../../source/source-file.ts'
import type { DeploymentSources } from '../deployment.ts'
import { findComposeProjects, loadComposeProjectFiles } from './compose-projects.ts'
import { collectComposeServices } from './compose-service.ts'
import { relateServices } from './service-in-project.ts'
import { readServiceMounts } from './service-mounts.ts'

/** Such as `/var/lib/mysql`, `/bitnami/kafka`, `/data/db` and `/usr/share/elasticsearch/data`. */
const dataDirectoryPattern = /^\/var\/(?:lib|opt)\/|^\/(?:bitnami|data|prometheus)(?:\/|$)|data$/
/** Such as `/bitnami/cassandra/conf`, or `./cql` mounted at `/data`. */
const inputFolderPattern = /(?:^|[/_.-])(?:conf|config|cql|etc|init|initdb|migration|schema|script)s?(?:[/_.-]|$)/i

export function listDataFolders(sources: DeploymentSources): readonly string[] {
  return findComposeProjects(sources).flatMap(project => {
    const files = loadComposeProjectFiles(sources, project)
    return relateServices(collectComposeServices(sources, files), files, new Set())
      .flatMap(service => readServiceMounts(sources, service))
      .flatMap(({ hostPath, target, content, isReadOnly }) => {
        // A folder with files to analyze, as in `.:/data`, holds more than data.
        if (hostPath === undefined || isReadOnly || content !== 'unknown') return []
        const isInput = inputFolderPattern.test(target) || inputFolderPattern.test(baseName(hostPath))
        return dataDirectoryPattern.test(target) && !isInput ? hostPath : []
      })
  })
}
