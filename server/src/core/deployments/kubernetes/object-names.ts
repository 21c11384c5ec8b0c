/**
 * Names of Kubernetes objects that cass-operator makes of the names of clusters, datacenters and racks: whatever is not
 * allowed there is dropped, so that different names may come to one.
 */

const maxLabelLength = 63
const maxSubdomainLength = 253

export function isDnsLabel(name: string): boolean {
  return name.length <= maxLabelLength && /^[a-z](?:-*[a-z0-9])*$/.test(name)
}

/** For clusters and datacenters: a label that begins with a letter. */
export function toDnsLabel(name: string): string {
  return isDnsLabel(name) ? name : sanitize(name, /[a-z](?:-*[a-z0-9])*/g)
}

/** For racks: labels between dots. */
export function toDnsSubdomain(name: string): string {
  const isSubdomain =
    name.length <= maxSubdomainLength && /^[a-z0-9](?:-*[a-z0-9])*(?:\.[a-z0-9](?:-*[a-z0-9])*)*$/.test(name)
  return isSubdomain ? name : sanitize(name, /[a-z0-9](?:-*[a-z0-9])*(?:\.[a-z0-9](?:-*[a-z0-9])*)*/g)
}

function sanitize(name: string, allowed: RegExp): string {
  return (name.toLowerCase().replaceAll('_', '-').match(allowed) ?? []).join('')
}
