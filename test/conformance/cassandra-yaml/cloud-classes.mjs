/** Detects the cassandra.yaml files that the conformance scripts must not run through Cassandra. */

/**
 * Checks whether a file names a cloud snitch or location provider. Cassandra contacts the cloud's metadata service when
 * it creates one, and a test must not do that on the machine where it happens to run.
 */
export const namesCloudClass = yaml => /Ec2|GoogleCloud|Azure|Alibaba|Cloudstack/.test(yaml)
