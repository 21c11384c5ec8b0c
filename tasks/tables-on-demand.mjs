/**
 * A run needs the settings of one release or two, and the flags of one Java. This plugin of esbuild bundles the
 * catalogue's JSON files so that each large part is parsed when it is first read.
 */
import { readFileSync } from 'node:fs'

/** Characters of JSON. */
const large = 3000

const isLarge = value => JSON.stringify(value).length > large

/** An expression with the same value. `variables` gets the names of those that keep what was parsed. */
function expressionOf(value, variables) {
  const text = JSON.stringify(value)
  if (!isLarge(value) || typeof value === 'string') return text
  if (Array.isArray(value) || !Object.values(value).some(isLarge))
    return `/* @__PURE__ */ JSON.parse(${JSON.stringify(text)})`
  const members = Object.entries(value).map(([key, inner]) => {
    if (!isLarge(inner)) return `${JSON.stringify(key)}: ${JSON.stringify(inner)}`
    const name = `part${variables.length}`
    variables.push(name)
    return `get ${JSON.stringify(key)}() { return ${name} ??= ${expressionOf(inner, variables)} }`
  })
  return `{${members.join(',')}}`
}

export const tablesOnDemand = {
  name: 'tables-on-demand',
  setup({ onLoad }) {
    onLoad({ filter: /core.catalog.*\.json$/ }, ({ path }) => {
      const variables = []
      const table = expressionOf(JSON.parse(readFileSync(path, 'utf8')), variables)
      return { contents: `${variables.map(name => `let ${name};`).join('')} export default ${table}` }
    })
  },
}
