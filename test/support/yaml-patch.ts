/** Applies the `(patch)` sections of fixtures: line-based edits to the top-level keys of a YAML file. */

/** A top-level key with the indented lines and comments that follow it. */
interface Block {
  readonly key: string
  readonly text: string
}

/** Each key of `patch` replaces the same key of `original` in place. New keys are appended. */
export function patchYaml(original: string, patch: string, removedKey?: string): string {
  const originalBlocks = splitBlocks(original)
  const originalKeys = new Set(originalBlocks.map(({ key }) => key))
  if (removedKey !== undefined && !originalKeys.has(removedKey))
    throw new Error(`Cannot remove ${removedKey}: the patched file has no such key`)
  const patchBlocks = splitBlocks(patch)
  const replaced = originalBlocks
    .filter(({ key }) => key !== removedKey)
    .flatMap(block => {
      const replacements = patchBlocks.filter(({ key }) => key === block.key)
      return replacements.length > 0 ? replacements : [block]
    })
  const added = patchBlocks.filter(({ key }) => !originalKeys.has(key))
  return [...replaced, ...added].map(({ text }) => text).join('')
}

function splitBlocks(yaml: string): Block[] {
  if (yaml.trim() === '') return []
  return yaml
    .trimEnd()
    .split(/\n(?=\w)/)
    .map(text => ({ key: text.split(':')[0]!, text: `${text}\n` }))
}
