/** Tracks the nesting depth of template control structures. A line inside one may be omitted or repeated. */

const openingPattern =
  /\{%[-+]?\s*(?:if|for|macro|block|call|filter)\b|<%[-=]?\s*(?:if|unless|for|while|case)\b|<%-?[^%\n]{0,200}\b(?:do|\{)\s*(?:\|[^|\n]{0,80}\|\s*)?-?%>|\{\{-?\s*(?:if|range|with|define|block)\b|^\s*%\s*(?:if|for)\b/g
const closingPattern = /\{%[-+]?\s*end\w*|<%-?\s*(?:end|\})\s*-?%>|\{\{-?\s*end\b|^\s*%\s*end\w*/g

/**
 * Returns the nesting depth after a line, given the depth before it. For a line inside or on a control structure, at
 * least one of the two is above 0.
 */
export function advanceTemplateDepth(line: string, depth: number): number {
  if (!line.includes('{%') && !line.includes('<%') && !line.includes('{{') && !line.trimStart().startsWith('%'))
    return depth
  return Math.max(0, depth + (line.match(openingPattern)?.length ?? 0) - (line.match(closingPattern)?.length ?? 0))
}
