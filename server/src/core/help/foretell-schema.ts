/** The JSON Schema of foretell.yaml, for editors, `foretell schema` and the schema file in the package. */
import { createForetellJsonSchema } from '../project-config/foretell-yaml-schema.ts'

export function getForetellSchema(): unknown {
  return createForetellJsonSchema()
}
