/**
 * The reasons why a container cannot resolve the host name of a seed. A name that may belong to a host outside the
 * workspace has no problem.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { ComposeServiceFacts, PodFacts } from '../../deployments/runtime-facts.ts'
import { code, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { ResolvedSeed } from '../../model/cluster/seed-map.ts'
import { findIntendedSeedName } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { Located } from '../../source/span.ts'
import type { RelatedLocation } from '../rule.ts'

export interface SeedNameProblem {
  readonly reason: string
  readonly help: string
  /** The name that was probably meant. */
  readonly replacement?: string
  /** The name may belong to a node outside the workspace, so it only matters if no other seed works. */
  readonly mayBeExternal?: boolean
  /** The name resolves, or does so with some DNS servers. */
  readonly mayResolve?: boolean
  readonly related?: readonly RelatedLocation[]
}

export type SeedNameChecker = (node: Node, seed: ResolvedSeed) => SeedNameProblem | undefined

export function createSeedNameChecker(cluster: Cluster): SeedNameChecker {
  const workloads = groupBy(
    cluster.nodes.filter(node => node.deployed?.pod),
    node => node.deployed!.pod!.workloadName,
  )
  return (node, seed) => {
    const { address, host } = seed.entry.value
    if (address !== undefined || host === '' || host === 'localhost') return undefined
    const { pod, container } = node.deployed ?? {}
    if (pod) return pod.hasCustomDns ? undefined : checkPodSeed(pod, seed, workloads)
    const service = container?.composeService
    if (!service || service.hasCustomDns) return undefined
    const replacement = node.deployment!.nonNodeNames.includes(host)
      ? undefined
      : findIntendedSeedName(cluster, node, seed)
    if (replacement === undefined) return checkServiceSeed(node, service, seed)
    return { reason: noSuchService, help: msg`Did you mean ${code(replacement)}?`, replacement }
  }
}

const noSuchService = 'No Cassandra service in this Compose project has that name.'

function checkServiceSeed(node: Node, service: ComposeServiceFacts, seed: ResolvedSeed): SeedNameProblem | undefined {
  const { entry, target } = seed
  const { host } = entry.value
  if (service.mayStartSeparately || !node.deployment!.hasSeveralNodes) return undefined
  if (typeof target === 'string') return checkUnknownService(node, service, host)
  const other = target.deployment?.scope === node.deployment!.scope && target.deployed?.container?.composeService
  if (!other) return undefined
  const hostNetworkSpan = service.hostNetworkSpan ?? other.hostNetworkSpan
  if (hostNetworkSpan && host === other.name)
    return {
      reason: 'Docker does not resolve service names on the host network.',
      help: 'Remove `network_mode: host`, or use the address of the host as the seed',
      related: [{ span: hostNetworkSpan, message: 'host network' }],
    }
  const [ownNetworks, otherNetworks] = [service.bridgeNetworks, other.bridgeNetworks]
  if (!ownNetworks || !otherNetworks || ownNetworks.some(name => otherNetworks.includes(name))) return undefined
  return {
    reason: msg`Service ${code(other.name)} shares no network with this service.`,
    help: msg`Add network ${code(otherNetworks[0]!)} to this service`,
  }
}

/** The DNS server of the host may know the name, but a node that is not reachable from outside cannot use it. */
function checkUnknownService(node: Node, service: ComposeServiceFacts, host: string): SeedNameProblem | undefined {
  const isPublished = service.publishedPorts.includes(knownValue(node.storagePort) ?? 7000)
  const isOtherService = node.deployment!.nonNodeNames.includes(host)
  if (!service.bridgeNetworks || isPublished || isOtherService || host.includes('.')) return undefined
  return {
    reason: noSuchService,
    help: msg`Use the name of a service, such as ${code(node.deployment!.firstServiceName!)}`,
    mayBeExternal: true,
  }
}

type Workloads = ReadonlyMap<string, readonly Node[]>

/** The parts of `[POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]]`. */
interface ClusterDnsName {
  readonly podName: string | undefined
  readonly service: string | undefined
  readonly namespace: string | undefined
  readonly suffix: readonly string[]
}

function checkPodSeed(pod: PodFacts, seed: ResolvedSeed, workloads: Workloads): SeedNameProblem | undefined {
  const labels = seed.entry.value.host.toLowerCase().split('.')
  const first = labels[0]!

  if (pod.hostDnsSpan && labels.length > 1 && (labels.includes('svc') || typeof seed.target !== 'string'))
    return {
      reason: 'A pod with `hostNetwork: true` uses the DNS server of its host, which does not know pods or Services.',
      help: 'Set `dnsPolicy: ClusterFirstWithHostNet`',
      related: [{ span: pod.hostDnsSpan, message: 'host network' }],
    }

  // The name starts with a Service, as in `cassandra.prod.svc.cluster.local`.
  if (first === pod.governingService || pod.services.some(({ name }) => name.value === first))
    return checkServiceName(pod, seed, {
      podName: undefined,
      service: first,
      namespace: labels[1],
      suffix: labels.slice(2),
    })

  // Otherwise it may start with a pod of a StatefulSet, as in `cassandra-0.cassandra.prod.svc.cluster.local`.
  const pods = /-\d{1,9}$/.test(first) ? workloads.get(first.slice(0, first.lastIndexOf('-'))) : undefined
  // A workload with the pod's own name, such as a Deployment for each node, has a Service of that name.
  if (workloads.has(first)) return undefined
  if (!pods) return seed.target === 'name' ? checkUnknownName(pod, labels) : undefined

  // In `cassandra-0.cassandra.svc.cluster.local`, the namespace is missing, so `svc` is in its place.
  const [, service, namespace, ...suffix] = labels
  if (namespace === 'svc' || suffix.join('.') === 'cluster.local')
    return seed.target === 'name' ? reportMissingLabel(pods[0]!.deployed!.pod!, labels) : undefined

  const name = { podName: first, service, namespace, suffix }
  const inNamespace = pods.filter(node => isInNamespace(node.deployed!.pod!, namespace ?? pod.namespace))
  const owner = (inNamespace[0] ?? pods[0]!).deployed!.pod!

  // A name such as `cassandra-0.example.com` may be in an outside DNS zone, and is not checked.
  const isClusterName = namespace === undefined || suffix[0] === 'svc' || typeof seed.target !== 'string'
  if (!isClusterName && !(suffix.length === 0 && service === owner.governingService)) return undefined
  return inNamespace.length === 0 ? reportNamespace(owner, name) : checkPodName(owner, inNamespace, name)
}

/** Checks a name in the pod's own namespace that starts with neither a known pod nor a known Service. */
function checkUnknownName(pod: PodFacts, labels: readonly string[]): SeedNameProblem | undefined {
  const { workloadName, governingService, namespace, services, isKustomized } = pod
  const [first = '', service, ...domain] = labels
  const ordinal = /-\d{1,9}$/.exec(first)?.[0]
  if (governingService === undefined) return undefined

  if (ordinal === undefined) {
    const isClusterName = namespace !== undefined && service === namespace && domain[0] === 'svc'
    if (!isClusterName || !services.some(({ name }) => name.value === governingService)) return undefined
    const firstPod = [`${workloadName}-0`, governingService, ...labels.slice(1)].join('.')
    return {
      reason: msg`These files have no Service ${code(first)}.`,
      help: msg`If Service ${code(first)} is not defined elsewhere, use ${code(firstPod)}`,
      mayBeExternal: true,
      mayResolve: true,
    }
  }

  const seedWorkload = first.slice(0, -ordinal.length)
  const isRenamed =
    isKustomized && service !== undefined && workloadName.includes(seedWorkload) && governingService.includes(service)
  const isClusterName = isInNamespace(pod, domain[0]) && (domain[1] ?? 'svc') === 'svc'
  if (!isClusterName || !(isRenamed || service === governingService)) return undefined

  const replacement = [workloadName + ordinal, governingService, ...domain].join('.')
  return {
    reason: msg`The StatefulSet in these files is named ${code(workloadName)}, not ${code(seedWorkload)}.`,
    help: msg`If the seed is not defined elsewhere, use ${code(replacement)}`,
    replacement,
    mayBeExternal: true,
    mayResolve: true,
  }
}

/** Reports a name that ends in the cluster's domain, but lacks the Service, the namespace or `svc`. */
function reportMissingLabel(owner: PodFacts, labels: readonly string[]): SeedNameProblem | undefined {
  const { governingService, namespace } = owner
  if (governingService === undefined) return undefined
  const domain = labels[2] === 'svc' ? labels.slice(3) : labels.slice(-2)
  const suffix = namespace === undefined ? [] : ['svc', ...domain]
  const replacement = formatName({ podName: labels[0], service: governingService, namespace, suffix })
  return {
    reason: 'The full name of a pod has the form POD.SERVICE.NAMESPACE.svc.DOMAIN, and one of these parts is missing.',
    help: msg`Use ${code(replacement)}`,
    replacement,
    // A Service outside the workspace may be named after the pod.
    mayBeExternal: labels[1] !== governingService,
  }
}

const isInNamespace = (pod: PodFacts, namespace: string | undefined): boolean =>
  pod.namespace === undefined || namespace === undefined || pod.namespace === namespace

const formatName = ({ podName, service, namespace, suffix }: ClusterDnsName): string =>
  [podName, service, namespace, ...suffix].filter(label => label !== undefined).join('.')

function checkServiceName(pod: PodFacts, seed: ResolvedSeed, name: ClusterDnsName): SeedNameProblem | undefined {
  if (name.suffix.length > 0 && name.suffix[0] !== 'svc') return undefined
  if (!isInNamespace(pod, name.namespace)) return seed.target === 'name' ? reportNamespace(pod, name) : undefined
  const services = pod.services.filter(service => service.name.value === name.service)
  // A Service for a single pod may be that pod's broadcast address.
  const isBalanced = services.length > 0 && services.every(service => !service.isHeadless && service.selectsPod)
  if (!isBalanced || typeof seed.target === 'string' || seed.target.broadcastHostName !== undefined) return undefined
  return {
    reason: msg`Service ${code(name.service!)} is not headless, so its name resolves to a virtual address and not to a pod.`,
    help: 'Use a Service with `clusterIP: None`',
    mayResolve: true,
    related: locateService(services[0]!.name),
  }
}

function reportNamespace({ namespace }: PodFacts, name: ClusterDnsName): SeedNameProblem {
  const replacement = formatName({ ...name, namespace })
  return {
    reason: msg`The pods in these files are in namespace ${code(namespace!)}, but the seed names another namespace.`,
    help: msg`If the seed is one of the pods in these files, use ${code(replacement)}`,
    replacement,
    mayBeExternal: true,
  }
}

function checkPodName(owner: PodFacts, pods: readonly Node[], name: ClusterDnsName): SeedNameProblem | undefined {
  const { workloadKind, workloadName, governingService } = owner
  if (workloadKind !== 'StatefulSet')
    return {
      reason: msg`The pods of ${workloadKind} ${code(workloadName)} have random names.`,
      help: 'Use a StatefulSet with a headless Service',
    }
  const podNames = pods.map(({ deployed }) => deployed!.name.slice(deployed!.name.indexOf('/') + 1))
  if (!podNames.includes(name.podName!))
    return {
      reason: msg`StatefulSet ${code(workloadName)} has no pod ${code(name.podName!)}.`,
      help: msg`Use an existing pod, such as ${code(formatName({ ...name, podName: podNames[0] }))}`,
      // A development overlay often keeps the seeds of a larger cluster.
      mayBeExternal: pods.length === 1,
    }
  if (governingService === undefined) return undefined
  if (name.service === governingService) return checkGoverningService(owner, governingService)
  // A pod resolves its own short name.
  if (name.service === undefined && pods.length === 1) return undefined
  const replacement = formatName({ ...name, service: governingService })
  return {
    reason: msg`The pods have DNS names only under Service ${code(governingService)}, the \`serviceName\` of their StatefulSet.`,
    help: msg`Use ${code(replacement)}`,
    replacement,
  }
}

/** A Service that is not in the workspace is assumed to be correct. */
function checkGoverningService(owner: PodFacts, name: string): SeedNameProblem | undefined {
  const services = owner.services.filter(service => service.name.value === name)
  if (services.length === 0) return undefined
  const related = locateService(services[0]!.name)
  if (services.every(({ selectsPod }) => selectsPod === false))
    return {
      reason: msg`The selector of Service ${code(name)} does not match the labels of the pods.`,
      help: msg`Make the selector of Service ${code(name)} match the labels of the pods`,
      related,
    }
  if (services.some(({ isHeadless }) => isHeadless)) return undefined
  return {
    reason: msg`Service ${code(name)} is not headless, and Kubernetes guarantees pod DNS names only under a headless Service.`,
    help: msg`Recreate Service ${code(name)} with \`clusterIP: None\`, and use a second Service for clients`,
    mayResolve: true,
    related,
  }
}

const locateService = ({ span }: Located<string>): readonly RelatedLocation[] => [{ span, message: 'the Service' }]
