/** The JSON Schema of foretell.yaml, for editors, `foretell schema` and the file that is shipped. */
import { createForetellJsonSchema } from '../model/project-config/foretell-yaml-schema.ts'

export function getForetellSchema(): unknown {
  return createForetellJsonSchema()
}
