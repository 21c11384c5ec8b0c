/** What the reader of Ansible gives up on is listed as not analyzed. */
import { expect, test } from 'vitest'
import { ansibleSite, toSourceFiles } from '../../support/ansible-site.ts'
import { load } from '../../support/ask-panel.ts'

test('a task whose destination takes too many steps to compute', () => {
  const tasks = 'roles/tuning/tasks/main.yml'
  const delay =
    '{% for a in range(999) %}{% for b in range(999) %}{% for c in range(99) %}{% endfor %}{% endfor %}{% endfor %}'
  const { coverage } = load(
    toSourceFiles({
      ...ansibleSite,
      'tuning.yml': '- hosts: all\n  roles: [cassandra, tuning]\n',
      'roles/tuning/defaults/main.yml': `settings_file: "/etc/db/${delay}cassandra.yaml"\n`,
      'roles/tuning/templates/settings.j2': 'concurrent_reds: 32\n',
      [tasks]: '- template: { src: settings.j2, dest: "{{ settings_file }}" }\n',
    }),
  )
  expect(coverage.notAnalyzed).toContainEqual(expect.objectContaining({ file: tasks, line: 1 }))
})
