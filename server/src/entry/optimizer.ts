/**
 * Makes V8 optimize only the functions that run about eight times as often as it requires by default.
 *
 * A pass runs thousands of functions a few thousand times each. Node 20 and 22 spend about as much CPU time on
 * compiling them in other threads as the pass takes. Later versions and Electron have a cheaper compiler for such code.
 */
import { setFlagsFromString } from 'node:v8'

const flagsByV8Version: Readonly<Record<string, string>> = {
  '11.3': '--interrupt-budget=1000000',
  '12.4': '--invocation-count-for-turbofan=24000',
}

export function delayOptimizer(): void {
  const flag = flagsByV8Version[process.versions.v8.split('.', 2).join('.')]
  if (flag) setFlagsFromString(flag)
}
