import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import type { FileEncryption } from '../../syntax/encrypted-file.ts'
import { defineRule } from '../rule.ts'

/** For each format, a description of the file and instructions for making it readable. */
const encryptionMessages: Readonly<Record<FileEncryption, readonly [description: string, instructions: string]>> = {
  'ansible-vault': [
    'encrypted with Ansible Vault',
    'decrypt it with `ansible-vault decrypt` in a copy of the repository',
  ],
  'git-crypt': ['encrypted with git-crypt', 'unlock the repository with `git-crypt unlock`'],
  'git-lfs': ['a Git LFS pointer', 'fetch its content with `git lfs pull`'],
  'git-annex': ['a git-annex pointer', 'fetch its content with `git annex get`'],
  sops: ['encrypted with SOPS', 'decrypt it with `sops decrypt` in a copy of the repository'],
  pgp: ['encrypted with PGP', 'decrypt it with `gpg --decrypt` in a copy of the repository'],
  age: ['encrypted with age', 'decrypt it with `age --decrypt` in a copy of the repository'],
  openssl: ['encrypted with OpenSSL', 'decrypt it in a copy of the repository'],
}

export default defineRule({
  id: 'syntax/encrypted-file',
  scope: 'file',
  effects: ['informs'],
  certainty: 'proven',
  title: 'file that is encrypted or is only a placeholder, such as a Git LFS pointer',
  description: joinSentences(
    'Reports a configuration file that Foretell cannot check because it is encrypted.',
    'Also reports a Git LFS or git-annex pointer, which is a placeholder for content that is stored elsewhere.',
  ),
  rationale: joinSentences(
    'Foretell cannot find mistakes in a file that is encrypted or is only a placeholder.',
    'It still checks the node or host, but treats every setting that the file could contain as unknown.',
  ),
  remedy: joinParagraphs(
    'The file needs no change. If you want Foretell to check it:',
    numberedList(
      'Make a copy of the repository.',
      'In that copy, decrypt the file, or download its content with Git LFS or git-annex.',
      'Run Foretell on the copy.',
    ),
  ),
  sources: [
    'Foretell: encrypted files and pointers of public repositories (test/scenarios/cases)',
    'Ansible documentation: Format of files encrypted with Ansible Vault',
    'Git LFS specification: The Pointer',
    'git-crypt, SOPS, age: descriptions of their file formats',
  ],
  invalid: `
#- wg0.conf
$ANSIBLE_VAULT;1.1;AES256
#^^^^^^^^^^^^^^^^^^^^^^^^ info[syntax/encrypted-file]: Ansible Vault
66643463303232643961306635316265663536373035663536356532336137306534613132666538
`,
  valid: '#- cluster: 1x1',
  *check({ parsed }) {
    if (!parsed.encryption) return
    const { file } = parsed
    const start = file.text.search(/[^\s\ufeff]/)
    const end = file.text.indexOf('\n', start)
    const [description, instructions] = encryptionMessages[parsed.encryption]
    yield {
      span: { file, start, end: Math.min(end < 0 ? file.text.length : end, start + 80) },
      headline: `This file is ${description}, so Foretell cannot check it`,
      detail: 'Its settings are treated as unknown.',
      help: `To check the file, ${instructions}`,
      entities: [fileEntity(file)],
    }
  },
})
