/**
 * What every pass asks of each file by itself. It is answered when the file comes in: later its text would have to be
 * put together, and its settings placed, once more for each question.
 */
import { isCompose } from '../deployments/compose/compose-projects.ts'
import { speakingOf } from '../deployments/kubernetes/kubernetes-deployments.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { addressesIn } from './mesh/wireguard-addresses.ts'
import { suppressionComments } from './project-config/suppression-comment.ts'

export function lookAt(parsed: ParsedFile): void {
  const { file } = parsed
  suppressionComments(file)
  speakingOf(file)
  if (/\.ya?ml$/i.test(file.path)) isCompose(file)
  if (parsed.kind === 'cassandra-yaml') addressesIn(parsed)
}
