/** Decides where a client's contact points lead if they name its own machine, or if it has none. */
import type { ApplicationContainer } from '../../deployments/applications/application-container.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { type Client, hasIgnoredContactPoints } from './client.ts'
import { isDevelopmentClient } from './client-gaps.ts'
import { dockerHost, isLocalHost } from './contact-nodes.ts'

const dialsDockerHost = (client: Client): boolean =>
  isDevelopmentClient(client) && client.contactPoints.every(({ host }) => host === dockerHost)

const dialsDefault = (client: Client): boolean =>
  client.contactPoints.length === 0 && !client.hasUnknownContactPoints && !hasIgnoredContactPoints(client)

/**
 * Marks the configurations without a container that use the ports that Compose publishes. `localhost` counts only in
 * the single configuration of an application, because beside others it is for tests or for a developer's own node.
 */
export function locateOnHost<C extends Client>(clients: readonly C[], isUndeployed: boolean): readonly C[] {
  return clients.map(client => {
    const { variant } = client
    const isLocal = variant
      ? detectEnvironment(variant) === 'development' && isDevelopmentClient(client)
      : isDevelopmentClient(client) || dialsDefault(client)
    return dialsDockerHost(client) || (isUndeployed && clients.length === 1 && isLocal)
      ? { ...client, usesPublishedPorts: true }
      : client
  })
}

/** `hasVariants` says that the application has other configurations, which a start script may select. */
export function locateInContainer<C extends Client>(
  client: C,
  container: ApplicationContainer,
  hasVariants: boolean,
): C {
  const { platform, network, variables } = container
  // On the host's network, or through the name of the Docker host, a container reaches the ports that are published.
  const isOnHost = network === 'host' && (isDevelopmentClient(client) || dialsDefault(client))
  if (platform === 'compose' && (isOnHost || dialsDockerHost(client))) return { ...client, usesPublishedPorts: true }

  // On a network of its own, localhost is the container itself, so the client cannot reach a node there.
  const { contactPoints: points, hasUnknownContactPoints } = client
  const isLoopback = points.length > 0 && points.every(({ host }) => host !== dockerHost && isLocalHost(host))
  if (network !== 'own' || hasUnknownContactPoints || !isLoopback) return client

  const isSetHere = variables.some(
    ({ span }) => span.file === client.span.file && span.start <= client.span.start && client.span.end <= span.end,
  )
  // Code or a config server may use such variables to set other contact points.
  const mayBeReplaced =
    hasVariants ||
    platform !== 'compose' ||
    variables.some(({ name }) => /^(?!spring_(?:data_)?cassandra).{0,99}(?:cassandra|config)/i.test(name))
  return {
    ...client,
    dialsItself: isDevelopmentClient(client) && (isSetHere || !mayBeReplaced) ? 'certain' : 'possible',
  }
}
