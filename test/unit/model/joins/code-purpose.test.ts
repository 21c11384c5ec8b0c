/** Tests which source files count as an application's, and which names stand for an environment. */

import { expect, test } from 'vitest'
import { detectEnvironment } from '../../../../server/src/core/source/environments.ts'
import { hosts, load, python, twoDatacenters } from '../../../scenarios/clients/client-fixtures.ts'

const code = `session = Cluster([${hosts}]).connect('shop')
session.execute("CREATE TABLE carts (id int PRIMARY KEY)")
session.execute("SELECT items FROM carts")`

function describeUse(path: string, service: string, compose = 'compose.yaml', others = '') {
  const { clusters, findings } = load(
    `${twoDatacenters}${others}#- ${compose}\nservices:\n  app: { ${service} }\n${python(code, path)}`,
  )
  return {
    isClient: clusters[0]!.clients.length > 0,
    isChecked: findings.some(({ rule }) => rule === 'client/query-rejected'),
  }
}

test.each(['vendor', 'docs', 'samples', 'fixtures', 'specs', 'target'])('a service may be named %s', name => {
  const path = `services/${name}/main.py`
  expect(describeUse(path, `build: ./services/${name}`)).toEqual({ isClient: true, isChecked: true })
  expect(describeUse(path, 'build: .').isClient).toBe(false)
})

test.each([
  ['docs/vendor/main.py', 'build: docs', undefined],
  ['docs/test_main.py', 'build: docs', undefined],
  ['tests/main.py', 'build: tests, command: pytest main.py', undefined],
  ['specs/main.py', 'build: specs', 'compose.test.yaml'],
  ['vendor/tool/main.py', 'build: .', 'vendor/tool/compose.yaml'],
])('%s stays left out with %s', (path, service, compose) => {
  expect(describeUse(path, service, compose)).toEqual({ isClient: false, isChecked: false })
})

test('the program that a service starts is no test', () => {
  expect(describeUse('app/ab_tests.py', 'build: app, command: python ab_tests.py').isClient).toBe(true)
  const dockerfile = '#- app/Dockerfile\nFROM python:3.13\nCOPY . /srv\nCMD ["python", "/srv/ab_tests.py"]\n'
  expect(describeUse('app/ab_tests.py', 'build: app', undefined, dockerfile).isClient).toBe(true)
})

test.each([
  ['prd2/compose.yaml', 'production'],
  ['live/compose.yaml', 'production'],
  ['casino-prod', 'production'],
  ['live/staging/compose.yaml', 'staging'],
  ['non-prod/compose.yaml', 'staging'],
  ['PreProduction', 'staging'],
  ['non_prod/dev', 'development'],
  ['products/live_scores.cql', undefined],
  ['Test Cluster', undefined],
])('%s names the environment %s', (text, environment) => expect(detectEnvironment(text)).toBe(environment))
