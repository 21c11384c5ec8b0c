/**
 * Derives Kubernetes object names from cluster, datacenter and rack names, as cass-operator does. Invalid characters
 * are dropped, so different names may collide.
 */

const maxLabelLength = 63
const maxSubdomainLength = 253

export function isDnsLabel(name: string): boolean {
  return name.length <= maxLabelLength && /^[a-z](?:-*[a-z0-9])*$/.test(name)
}

/** Converts a cluster or datacenter name to a label that starts with a letter. */
export function toDnsLabel(name: string): string {
  return isDnsLabel(name) ? name : sanitize(name, /[a-z](?:-*[a-z0-9])*/g)
}

/** Converts a rack name to dot-separated labels. */
export function toDnsSubdomain(name: string): string {
  const isSubdomain =
    name.length <= maxSubdomainLength && /^[a-z0-9](?:-*[a-z0-9])*(?:\.[a-z0-9](?:-*[a-z0-9])*)*$/.test(name)
  return isSubdomain ? name : sanitize(name, /[a-z0-9](?:-*[a-z0-9])*(?:\.[a-z0-9](?:-*[a-z0-9])*)*/g)
}

function sanitize(name: string, allowed: RegExp): string {
  return (name.toLowerCase().replaceAll('_', '-').match(allowed) ?? []).join('')
}
