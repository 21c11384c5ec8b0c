import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { listMissingColumns, type MissingColumn, toComparableName } from '../../model/client/checked-entities.ts'
import { statementEntity } from '../../model/entity.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { defineRule, type Violation } from '../rule.ts'
import { offerReplacement } from '../shared/line-edits.ts'

export default defineRule({
  id: 'client/entity-column-missing',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'entity that maps a column which its table lacks',
  description: joinParagraphs(
    'Reports a column name in an annotation of Spring Data Cassandra, or of the mapper of a Java driver, that the table does not have.',
    joinSentences(
      'In Spring Data, a stored field without such a name needs a column too, ignoring case. Underscores count, unless a file sets a naming strategy.',
      'That is not checked if the application has its own naming strategy, or creates its tables from the entities.',
    ),
  ),
  rationale: 'The mapper names the column in the statements that it writes, and Cassandra rejects them.',
  remedy: joinSentences(
    'Correct the name, or add the column in a migration.',
    'To drop a column, first release the application without the field, and then run the migration.',
  ),
  sources: ['Spring Data Cassandra: Column', 'Java driver: CqlName'],
  invalid: `
#- schema.cql
CREATE TABLE shop.users (id uuid PRIMARY KEY, email text);
#- app/User.java
import org.springframework.data.cassandra.core.mapping.*;
@Table("users")
class User {
  @Column("emial") String address;
#          ^^^^^ 💡 warning[client/entity-column-missing]: maps column emial
}
`,
  valid: { replace: '@Column("emial") String address;', with: '@Column("email") String address;' },
  *check(subject) {
    for (const missing of listMissingColumns(subject))
      yield {
        ...describeMissingColumn(missing),
        entities: [statementEntity(subject.parsed, `entity ${missing.entity.className} ${missing.column.value}`)],
      }
  },
})

function describeMissingColumn({ entity, column: { value, span }, isStated, table }: MissingColumn): Violation {
  const mapping = `Entity ${entity.className} maps column ${value}`
  const detail = 'Cassandra will reject each statement of the mapper that names this column.'

  const removal = table.findRemoval(value.toLowerCase())
  const similar = [...table.columns.keys()].find(name => toComparableName(name) === toComparableName(value))
  if (!removal && !isStated && similar)
    return {
      span,
      headline: `Entity ${entity.className} maps column ${value.toLowerCase()}, but table ${table.name} has ${similar}`,
      detail: `Without a naming strategy, Spring Data only lowercases the name of a field. ${detail}`,
      help: `Name the column in the field's annotation, as in ${code(`@Column("${similar}")`)}`,
    }

  if (!removal) {
    const intended = findClosestName(value, table.columns.keys())
    return {
      span,
      headline: `${mapping}, which table ${table.name} does not have`,
      detail,
      help: intended
        ? `Did you mean ${code(intended)}?`
        : `${isStated ? 'Correct the name' : 'Mark the field as `@Transient`'}, or add the column to the table before you release this`,
      // Other code uses the name of a field.
      fixes: () => (isStated ? offerReplacement(span, intended?.match(/^\w+$/)?.[0]) : []),
    }
  }

  const script = baseName(getOriginPath(removal.span))
  return {
    span,
    headline: `${mapping}, which ${script} ${removal.newName ? 'renames in' : 'drops from'} table ${table.name}`,
    detail,
    help: removal.newName
      ? `Use the new name, ${code(removal.newName)}`
      : 'Remove the field, and release that before the column is dropped',
    related: [{ span: removal.span, message: 'the statement that changes the table' }],
  }
}
