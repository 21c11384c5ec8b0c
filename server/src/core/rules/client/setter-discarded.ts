import { code, joinSentences } from '../../format/message-template.ts'
import { listLostSettings } from '../../model/client/checked-statements.ts'
import { statementEntity } from '../../model/entity.ts'
import { getSpanText } from '../../source/span.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'client/setter-discarded',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'setter of a statement without effect',
  description: joinSentences(
    'Reports a setter that is called on a statement of the Java driver 4, if its result is not used.',
    'Builders and the statements of the driver 3 change in place, and are not reported.',
  ),
  rationale: joinSentences(
    'Statements are immutable, so a setter returns a changed copy.',
    'The original is sent without the consistency level, value or batch entry, and simulations treat it that way.',
  ),
  remedy: 'Assign the result, and send that statement. Check the value first, because it has had no effect so far.',
  sources: ['Java driver: FAQ'],
  invalid: `
#- app/src/main/java/Orders.java
import com.datastax.oss.driver.api.core.cql.BoundStatement;
class Orders {
  void save(BoundStatement insert) {
    insert.setConsistencyLevel(LOCAL_QUORUM);
#          ^^^^^^^^^^^^^^^^^^^ warning[client/setter-discarded]: has no effect
    session.execute(insert);
  }
}
`,
  valid: {
    replace: 'insert.setConsistencyLevel(LOCAL_QUORUM);\n    session.execute(insert);',
    with: 'session.execute(insert.setConsistencyLevel(LOCAL_QUORUM));',
  },
  *check(subject) {
    for (const { value: statement, span } of listLostSettings(subject)) {
      const setter = getSpanText(span)
      yield {
        span,
        headline: `The call of ${setter} has no effect, because its result is discarded`,
        help: `Use the result, as in ${code(`${statement} = ${statement}.${setter}(…)`)}`,
        detail: 'Statements of the Java driver 4 are immutable, so the call returns a changed copy.',
        entities: [statementEntity(subject.parsed, `${statement} ${setter}`)],
      }
    }
  },
})
