/** Recognizes a key in a text that a user enters, also without its final `=`, or with the rest of its line. */

/** No name has so long a run without a dot or a hyphen, unless it is a hash, which is in one case. */
export const looksLikeKey = (text: string): boolean =>
  text.split(/[^A-Za-z0-9+/]/).some(run => run.length >= 40 && run !== run.toLowerCase() && run !== run.toUpperCase())

export const keyRefusal = 'This looks like a key, which does not belong here.'
