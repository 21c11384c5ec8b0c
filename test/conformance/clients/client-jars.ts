/** Installs the Java driver and Spring Boot from Maven Central. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'

const artifacts = [
  'org.apache.cassandra:java-driver-core:4.19.0',
  'org.springframework.boot:spring-boot-autoconfigure:3.5.6',
  'org.yaml:snakeyaml:2.4',
]

/** Downloads the jars into .cache/ unless they are already there, and returns their class path. */
export function installClientJars(): string {
  const folder = resolve('.cache/clients', artifacts.map(artifact => artifact.split(':')[2]).join('-'))
  const marker = join(folder, 'installed')
  if (!existsSync(marker)) {
    const dependencies = artifacts
      .map(artifact => artifact.split(':'))
      .map(
        ([group, name, version]) =>
          `<dependency><groupId>${group}</groupId><artifactId>${name}</artifactId>
<version>${version}</version></dependency>`,
      )
    const identity = '<groupId>foretell</groupId><artifactId>clients</artifactId><version>1</version>'
    mkdirSync(folder, { recursive: true })
    writeFileSync(
      join(folder, 'pom.xml'),
      `<project><modelVersion>4.0.0</modelVersion>${identity}
<dependencies>${dependencies.join('')}</dependencies></project>`,
    )
    execFileSync('mvn', ['-q', '-B', 'dependency:copy-dependencies', '-DoutputDirectory=lib'], {
      cwd: folder,
      stdio: 'inherit',
    })
    writeFileSync(marker, '')
  }
  return join(folder, 'lib', '*')
}
