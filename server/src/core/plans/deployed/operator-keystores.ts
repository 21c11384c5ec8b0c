/**
 * Keystores under an operator, where they come from Secrets.
 *
 * K8ssandra mounts `clientEncryptionStores` once client encryption is enabled, but `serverEncryptionStores` only once
 * `internode_encryption` is not `none`. That is too late for nodes that must first accept TLS without using it. Source:
 * `HandleEncryptionOptions` of k8ssandra-operator.
 */
import { joinSentences } from '../../format/message-template.ts'
import type { PlannedStep } from '../plan.ts'
import { isK8ssandra } from './operator-actions.ts'
import { type PendingEdit, selectPendingEdits } from './pending-edit.ts'

export const isStoreEdit = (edit: PendingEdit) =>
  edit.kind === 'setting' && /^(?:key|trust)store(?:_password)?$/.test(String(edit.change.to?.keys[1]))

export function adaptKeystoreEdits(step: PlannedStep): PlannedStep {
  const [first] = selectPendingEdits(step.pendingEdits.filter(isStoreEdit), 'setting')
  if (!first) return step
  const usesStores = isK8ssandra(first.node) && first.change.name.startsWith('client_')
  const instruction = usesStores
    ? joinSentences(
        'Create a Secret with the keys `keystore`, `keystore-password`, `truststore` and `truststore-password`.',
        'Put its name in `keystoreSecretRef` and `truststoreSecretRef` of `spec.cassandra.clientEncryptionStores`.',
        'The K8ssandra operator then sets the paths and passwords.',
        'It also enables TLS for JMX, so nodetool will need `--ssl`.',
      )
    : joinSentences(
        'Put the keystore and any truststore in a Secret.',
        'Mount the Secret in the container `cassandra` so that the paths above exist.',
        'The passwords will be in the resource as plain text, so keep it out of version control or encrypt it.',
        isK8ssandra(first.node)
          ? joinSentences(
              'Add the volume to `spec.cassandra.extraVolumes.volumes`,',
              'and its `volumeMounts` to an entry named `cassandra` in `spec.cassandra.containers`.',
              'The K8ssandra operator ignores `serverEncryptionStores` if `internode_encryption` is `none`.',
            )
          : 'Add the volume and its mount to `spec.podTemplateSpec`.',
      )
  return {
    ...step,
    pendingEdits: usesStores ? step.pendingEdits.filter(edit => !isStoreEdit(edit)) : step.pendingEdits,
    actions: [{ kind: 'do', instruction }, ...step.actions],
  }
}
