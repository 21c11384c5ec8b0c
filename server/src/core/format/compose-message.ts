/** The full message of a violation: its headline, its detail and its help as one paragraph. */
import { hasCommand, joinTexts, renderOn, type Surface, type Text, text, type Wording } from './text.ts'

interface Layers {
  readonly headline: Wording
  readonly detail?: Wording | undefined
  readonly help: Wording
}

export function composeMessage({ headline, detail, help }: Layers): Text {
  return joinTexts(text`${headline}.`, detail, text`${help}.`)
}

/** Returns the `message` of a finding in the words of a surface. */
export function renderMessage(
  surface: Surface,
  finding: { readonly message: string } & Readonly<Record<'headline' | 'detailText' | 'helpText', Wording>>,
): string {
  const whole = composeMessage({ headline: finding.headline, detail: finding.detailText, help: finding.helpText })
  return surface === 'editor' && hasCommand(whole) ? renderOn(surface, whole) : finding.message
}
