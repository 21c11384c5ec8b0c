import { findStorageChange, listStatefulSetRejections } from '../../changes/deployment/storage-changes.ts'
import { nameRulePage } from '../../format/commands.ts'
import { code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/statefulset-rejected',
  scope: 'change',
  effects: ['refuses'],
  certainty: 'proven',
  traits: ['rejected-at-once'],
  title: 'edit of an immutable StatefulSet field',
  description:
    'Reports an edit of a StatefulSet field that Kubernetes does not allow to change: `volumeClaimTemplates`, ' +
    '`serviceName`, `selector` or `podManagementPolicy`.',
  rationale:
    'Kubernetes rejects the whole StatefulSet update, including your other changes. Recreating the StatefulSet does ' +
    'not change existing volumes, because `volumeClaimTemplates` applies only to new claims.',
  remedy: joinParagraphs(
    'Restore the old value. To grow the volumes, edit each PersistentVolumeClaim.',
    'If the StatefulSet must change:',
    numberedList(
      'Run `kubectl delete statefulset NAME --cascade=orphan`. This keeps the pods and claims.',
      'Apply the StatefulSet again.',
    ),
  ),
  errorMessages: ['updates to statefulset spec for fields other than … are forbidden'],
  sources: ['Kubernetes: ValidateStatefulSetUpdate'],
  invalid: `
#- cassandra-nodes.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  template: { spec: { containers: [{ name: db, image: "cassandra:5.0" }] } }
#- edit
#- cassandra-nodes.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: nodes
#              ^^^^^ error[change/statefulset-rejected]: serviceName
  template: { spec: { containers: [{ name: db, image: "cassandra:5.0" }] } }
`,
  valid: `
#- cassandra-nodes.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  template: { spec: { containers: [{ name: db, image: "cassandra:5.0" }] } }
#- edit
#- cassandra-nodes.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  podManagementPolicy: OrderedReady
  template: { spec: { containers: [{ name: db, image: "cassandra:5.0" }] } }
`,
  *check({ nodes, after: cluster }) {
    const reported = new Set<string>()
    for (const pair of nodes) {
      // `change/storage-replaced` reports a template that puts the data on other claims.
      const [field] = listStatefulSetRejections(pair).filter(
        ({ key }) => !key.startsWith('volumeClaimTemplates') || !findStorageChange(pair),
      )
      const name = pair.after.deployed?.container?.statefulSet?.name.value
      if (!field || name === undefined || reported.has(name)) continue
      reported.add(name)
      const recreate = `${code(`kubectl delete statefulset ${name} --cascade=orphan`)} (the pods keep running)`
      const isResize = field.key.endsWith('.requests.storage')
      yield {
        span: field.span,
        headline: `Kubernetes will reject this edit of StatefulSet ${name}, because ${field.key} cannot be changed`,
        detail: joinSentences(
          field.key.startsWith('volumeClaimTemplates') &&
            'Editing `volumeClaimTemplates` does not change existing volumes.',
          isResize
            ? `After the volumes have grown, run ${recreate} and apply this file.`
            : `If the StatefulSet must change, run ${recreate} and apply the edited file.`,
        ),
        help: isResize
          ? text`To grow the volumes, edit each PersistentVolumeClaim, then see ${nameRulePage('change/statefulset-rejected')}`
          : 'Restore the old value',
        entities: [cluster],
      }
    }
  },
})
