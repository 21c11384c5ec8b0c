/** Expressions for the filters, tests and methods that random sites do not use, to compare with ansible-core. */

export const expressionVariables = `hosts:
  - { name: a, dc: west, load: 2, seed: true }
  - { name: b, dc: East, load: 7, seed: false }
  - { name: c, dc: east, load: 7, seed: false }
listed: "[10.0.0.1, {{ hosts[0].name }}, 010]"
`

export const expressions: readonly string[] = String.raw`
[1, 2, 3] | reject('==', 2) | list
[1, 2, 3] | select('!=', 2) | list
[1, 2, 3] | select('<', 2) | list
[1, 2, 3] | select('<=', 2) | list
hosts | selectattr('load', '>', 2) | map(attribute='name') | list
hosts | rejectattr('load', '>=', 7) | map(attribute='name') | list
hosts | selectattr('seed', 'sameas', true) | map(attribute='name') | list
['db1', 'web1'] | select('ansible.builtin.match', 'db') | list
[1 is sameas true, 0 is sameas false, none is sameas none]
[6 is divisibleby 3, 7 is divisibleby(3), -6 is divisibleby 3]
[[0, 1] is any, [0, ''] is any, [] is any, [0, 1] is all, [1, 'a'] is all, [] is all]
[[1] is subset([1, 2]), [1, 3] is subset([1, 2]), [] is issubset([])]
[[1, 2] is superset([1]), [1] is issuperset([1, 2])]
['4.10' is version('4.9', operator='gt'), '4.1' is version('4.1')]
(hosts | max(attribute='load')).name ~ (hosts | min(attribute='dc')).name
[['a', 'A'] | max, ['a', 'A'] | min]
hosts | groupby('dc') | map('first') | list
hosts | groupby('dc') | map(attribute='grouper') | list
(hosts | groupby(attribute='load'))[1].list | map(attribute='name') | join
hosts | groupby('dc') | map('last') | map('first') | map(attribute='name') | list
['a', 'b'] | product([7000, 7001]) | map('join', ':') | list
[2 | pow(10), 4 | pow(-1)]
'db12-r3' | regex_replace('^db([0-9]+)-(.*)', '\\g<2>/\\1')
'db12-r3' | regex_search('([0-9]+)-r([0-9])', '\\2', '\\1')
'db' | regex_search('([0-9]+)', '\\1') is none
'db12-r3' | regex_findall('[0-9]+')
'db12-r3' | regex_findall('[a-z]([0-9]+)')
'db12-r3' | regex_findall('([a-z]+)([0-9]+)') | map('join', '=') | list
'ab' | regex_findall('x*')
'10.0.0.1/24 a-b_c:#[x]' | regex_escape
[['/etc', 'cassandra/', 'conf'] | path_join, ['a', '/b', ''] | path_join, 'a' | path_join]
['a.b.c'.split('.', 1), 'a.b'.split('.', 0), 'a.b' | split('.', 5), 'a.b.c'.split('.', -1)]
['{}:{}'.format('db1', 7000), '{1}{0}{n}'.format('a', 'b', n=true)]
listed | from_yaml
('{dc: east, seed: yes}' | from_yaml).seed
[1] | from_yaml
dict(['a', 'b'] | zip([1, 2]), c=3)
dict({'a': 1}, a=2)
hosts | items2dict(key_name='name', value_name='dc')
{'a': 1} | dict2items(key_name='k') | items2dict('k')
`
  .trim()
  .split('\n')

/** The names of the filters and tests of ansible-core, and what it renders for each expression. */
export interface RecordedExpressions {
  readonly filters: readonly string[]
  readonly tests: readonly string[]
  readonly results: Readonly<Record<string, string | null>>
}
