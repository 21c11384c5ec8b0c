/** Puts the values that the user has entered in place of their placeholders. */

/** By placeholder, such as `${DB7_PUBLIC_KEY}`. */
export type FilledValues = Readonly<Record<string, string>>

export const fillValues = (text: string, values: FilledValues): string =>
  Object.entries(values).reduce((filled, [placeholder, value]) => filled.split(placeholder).join(value), text)
