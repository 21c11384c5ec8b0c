/** Marks the hosts of an inventory that a Vagrantfile creates on the developer's machine. */

import { memoize } from '../../cache/memoize.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { DeployedNode, Deployment } from '../deployment.ts'

const cloudProviderPattern = /\.provider[ (]{1,9}[:"'](?:aws|azure|digital_ocean|google|linode|openstack|vsphere)/

export function markVagrantMachines(
  deployments: readonly Deployment[],
  files: readonly SourceFile[],
): readonly Deployment[] {
  const vagrantfiles = files.filter(
    file => baseName(file.path) === 'Vagrantfile' && !cloudProviderPattern.test(file.text),
  )
  if (vagrantfiles.length === 0) return deployments
  return deployments.map(deployment => {
    const { kind, scope, nodes } = deployment
    const isLocal =
      kind === 'ansible' &&
      detectEnvironment(scope) !== 'production' &&
      vagrantfiles.some(file => nodes.length > 0 && nodes.every(node => definesMachine(file, node)))
    return isLocal ? { ...deployment, nodes: nodes.map(toLocalVm) } : deployment
  })
}

const toLocalVm = memoize((node: DeployedNode): DeployedNode => ({ ...node, isLocalVm: true }))

/**
 * A loop computes the numbers, so only the subnet or the rest of the name is compared. The address decides, because
 * real hosts may have the same names.
 */
function definesMachine({ text }: SourceFile, { name, addresses: [address] = [] }: DeployedNode): boolean {
  const code = text.replace(/^[ \t]{0,99}#.*/gm, '')
  const withoutNumber = (value: string) => value.replace(/#\{[^{}\n]{0,99}\}|%\d{0,2}d|\d+/g, '')
  const literals = Array.from(code.matchAll(/["']([^"'\n]{1,200})["']/g), ([, value]) => value!)
  if (address === undefined) return literals.map(withoutNumber).includes(withoutNumber(name))
  const subnet = address.slice(0, address.lastIndexOf('.'))
  return literals.some(value => value === subnet || value.startsWith(`${subnet}.`))
}
