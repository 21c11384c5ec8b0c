/** Names of Java options for use in findings. The value is left out because it may be a secret. */
import { maskHiddenValues } from '../../model/node/hidden-values.ts'
import { redactLine } from '../../source/redact-secrets.ts'
import type { Span } from '../../source/span.ts'
import { getSpanText } from '../../source/span.ts'

/**
 * Returns the name of the option at a span: `-Xmx` for `-Xmx8G`, `-XX:MaxGCPauseMillis` for `-XX:MaxGCPauseMillis=300`.
 */
export function getJavaOptionName(span: Span): string {
  // A word of the command of `-XX:OnError` is read as an option. One as short as `-9` is no secret.
  const written = getSpanText(span).trim()
  const text = written.length < 6 ? written : maskHiddenValues(span).trim()
  return (/^-X(?:m[nsx]|ss)/.exec(text) ?? /^[^=\s"']{0,80}/.exec(text))![0]
}

/** Returns an option as its excerpt shows it, with `…` for what is hidden. */
export const quoteJavaOption = (span: Span): string => redactLine(maskHiddenValues(span)).replace(/•+/g, '…')
