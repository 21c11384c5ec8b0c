/** Evaluates Spring's profile expressions, such as `prod & !(eu | us)`. */

const tokenize = (expression: string): string[] => expression.match(/[!&|()]|[^!&|()\s]+/g) ?? []

export function matchesProfiles(expression: string, active: readonly string[]): boolean {
  const tokens = tokenize(expression)
  const parseOperand = (): boolean => {
    const token = tokens.shift()
    if (token === '!') return !parseOperand()
    if (token !== '(') return active.includes(token ?? '')
    const result = parseOperation()
    tokens.shift()
    return result
  }
  // Spring rejects `&` and `|` without parentheses between them, so there is no precedence.
  const parseOperation = (): boolean => {
    let result = parseOperand()
    while (tokens[0] === '&' || tokens[0] === '|') {
      const isConjunction = tokens.shift() === '&'
      const operand = parseOperand()
      result = isConjunction ? result && operand : result || operand
    }
    return result
  }
  return parseOperation()
}

/** Lists small sets of profiles that satisfy an expression: each name that does so alone, or else those not negated. */
export function listSatisfyingProfiles(expression: string): readonly (readonly string[])[] {
  const tokens = tokenize(expression)
  const names = tokens.filter((token, index) => !'!&|()'.includes(token) && tokens[index - 1] !== '!')
  const alone = names.map(name => [name]).filter(set => matchesProfiles(expression, set))
  return alone.length > 0 || names.length === 0 || !matchesProfiles(expression, names) ? alone : [names]
}
