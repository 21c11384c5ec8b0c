/** The extension's pages name its own commands. */
import { expect, test } from 'vitest'
import { nameEditorCommands } from '../../../server/src/core/help/editor-equivalents.ts'

test.each([
  ['Use `foretell plan add-node` instead.', 'Use the add-node plan instead.'],
  ['Follow `foretell plan change-mtu --to 1380`.', 'Follow the change-mtu plan with `--to 1380`.'],
  ['Review it with `foretell diff`.', 'Review it with Compare with Branch….'],
  ['Run `helm template … | foretell check -`.', 'Run `helm template … | foretell check -`.'],
])('%s', (inTerminal, inEditor) => {
  expect(nameEditorCommands(inTerminal)).toBe(inEditor)
})
