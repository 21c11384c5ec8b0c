/** Skips the running test, with the reason, on a machine that lacks what it needs. */
import { symlinkSync } from 'node:fs'
import { TestRunner } from 'vitest'

export function skipOnWindows(reason: string): void {
  if (process.platform === 'win32') TestRunner.getCurrentTest()!.context.skip(reason)
}

export const requirePosixTools = (): void => skipOnWindows('This test runs POSIX tools, which Windows lacks')

export function createLink(target: string, path: string): void {
  skipOnWindows('This test needs symbolic links, which Windows allows only in Developer Mode')
  symlinkSync(target, path)
}
