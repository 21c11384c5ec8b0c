/** Finds the files that show how a playbook is started, because such a command can define more variables. */
import { baseName } from '../source/source-file.ts'

export const mayDocumentAnsibleCommand = (path: string): boolean =>
  /^(?:readme(?:\.md|\.rst)?|(?:gnu)?makefile|justfile|jenkinsfile)$/i.test(baseName(path))

export const passesExtraVariables = (text: string): boolean =>
  /ansible/i.test(text) && /[ \t]-e[ \t"'@]|extra[-_]?vars/i.test(text)
