/** Finds the files that show how a deployment is started, because such a command can set values and run scripts. */
import { memoize } from '../cache/memoize.ts'
import type { SourceFile } from '../source/source-file.ts'
import { baseName } from '../source/source-file.ts'

export const mayHaveStartCommand = (path: string): boolean =>
  /^(?:readme(?:\.md|\.rst)?|(?:gnu)?makefile|justfile|jenkinsfile)$|\.(?:ps1|bat|cmd)$/i.test(baseName(path))

export const passesExtraVariables = (text: string): boolean =>
  /ansible/i.test(text) && /[ \t]-e[ \t"'@]|extra[-_]?vars/i.test(text)

/** Checks for a command that starts a Compose project or a Helm release. */
export const startsDeployment = memoize(
  ({ text }: SourceFile): boolean =>
    /\bhelm (?:install|upgrade)\b/.test(text) || (/\bcompose /.test(text) && / up\b/.test(text)),
)
