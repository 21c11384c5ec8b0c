/** Joins Helm values to the application whose placeholders they fill. The chart is not read, so that is a guess. */

import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { listValuesContainers } from '../../deployments/applications/helm-values.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { hasHosts, listDeploymentPaths } from '../../deployments/deployment-paths.ts'
import { likely, onBasis } from '../../source/basis.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { type Application, hasSameName, matchContainers, usesVariables } from '../client/applications.ts'
import type { Client } from '../client/client.ts'
import { findRunningContainers } from '../client/code-environment.ts'

export interface JoinedValues {
  readonly byApplication: ReadonlyMap<Application, readonly ApplicationContainer[]>
  /** Those that are left for clients in code. One without aliases is named after none of them. */
  readonly forCode: readonly ApplicationContainer[]
}

export function joinValuesToApplications(
  files: readonly SourceFile[],
  deployments: readonly Deployment[],
  applications: readonly Application[],
  isClient: (application: Application) => boolean,
): JoinedValues {
  const ofNodes = new Set(deployments.filter(hasHosts).flatMap(listDeploymentPaths))
  const all = listValuesContainers(files.filter(({ path, text }) => !ofNodes.has(path) || /^cassandra:/m.test(text)))

  const code = all.length > 0 ? files.filter(file => findDriverUse(file)?.values.some(({ variable }) => variable)) : []
  const isNamedAfterCode = (container: ApplicationContainer) =>
    code.some(file => findRunningContainers(file, [container]).length > 0)
  const isNamedAfterApplication = (container: ApplicationContainer) =>
    applications.some(each => hasSameName(container, each))
  const matches = matchContainers(
    applications,
    all.filter(container => isNamedAfterApplication(container) || !isNamedAfterCode(container)),
    isClient,
  )

  // Any Spring application reads `SPRING_CASSANDRA_…`, so such a variable needs the application's name too.
  const joined = [...matches].filter(([container, application]) => {
    const variables = container.variables.filter(
      ({ name }) => hasSameName(container, application) || !/^(?:SPRING|QUARKUS)_/.test(name),
    )
    return usesVariables({ ...container, variables }, application)
  })

  return {
    byApplication: new Map(
      applications.map(application => [
        application,
        joined.flatMap(([container, other]) =>
          other === application ? { ...container, name: application.names[0] ?? 'application' } : [],
        ),
      ]),
    ),
    forCode: all.flatMap(container => {
      if (isNamedAfterCode(container)) return container
      return matches.has(container) ? [] : { ...container, aliases: [] }
    }),
  }
}

/** States the guess on each client that got its variables from such values. */
export function markClientsOfValues(
  clients: readonly Client[],
  containers: readonly ApplicationContainer[],
): readonly Client[] {
  const paths = new Set(containers.map(({ scope }) => scope))
  return clients.map(client => {
    const path = client.deployment?.scope ?? ''
    if (!paths.has(path)) return client
    return { ...client, variant: client.variant ?? baseName(path), ...onBasis(likely({ kind: 'helm-values', path })) }
  })
}
