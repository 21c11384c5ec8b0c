/** TLS, between nodes and for clients. */

import { mentionPlan } from '../../../format/commands.ts'
import { capitalizeText, text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'
import { clientTlsMismatch } from './shared-causes.ts'

const internodeMismatch = cause(
  'The nodes differ in `server_encryption_options`.',
  text`Compare them. ${capitalizeText(mentionPlan('internode-encryption', '--to all'))} changes them without an outage.`,
  'security/internode-encryption-differs',
)

const keystoreCauses = [
  cause(
    'The path of the keystore or truststore is wrong, or the node may not read it.',
    'Use an absolute path, and try `keytool -list -keystore PATH` as the user of Cassandra.',
    'security/unusable-truststore',
  ),
  cause(
    'The password or `store_type` does not fit the file.',
    'Try the password with `keytool -list`, which also shows the type.',
  ),
]

export const tlsErrors: readonly KnownError[] = [
  {
    kind: 'client',
    messages: ['not an SSL/TLS record', 'NotSslRecordException', 'Unrecognized SSL message, plaintext connection'],
    connection: 'handshake-failed',
    meaning: 'One side expects TLS, and the other sent plain text.',
    causes: [
      {
        ...clientTlsMismatch,
        text: 'A client or a health check connects without TLS to a node that requires it, or the reverse.',
      },
      internodeMismatch,
    ],
  },
  {
    kind: 'client',
    messages: ['WRONG_VERSION_NUMBER', 'wrong version number', 'first record does not look like a TLS handshake'],
    connection: 'handshake-failed',
    meaning: 'One side speaks TLS, and the other does not.',
    causes: [clientTlsMismatch],
  },
  {
    kind: 'node',
    messages: [
      'attempted to establish an unencrypted connection',
      'Rejected incoming TLS connection before negotiating',
    ],
    connection: 'handshake-failed',
    meaning: 'Two nodes disagree about TLS between them.',
    causes: [internodeMismatch],
  },
  {
    kind: 'client',
    precedence: 'outer',
    messages: [
      'CertificateExpiredException',
      'certificate has expired',
      'certificate_expired',
      'SSLV3_ALERT_CERTIFICATE_EXPIRED',
      'Certificate for … expired on',
      'validity check failed',
    ],
    connection: 'handshake-failed',
    meaning: 'A certificate is outside its period of validity.',
    causes: [
      cause(
        'It has expired.',
        'Check its dates with `keytool -list -v`, and replace it. Since 4.0, `nodetool reloadssl` loads the new one.',
      ),
      cause('The clock of the host is wrong.', 'Check `date`.'),
    ],
  },
  {
    kind: 'client',
    precedence: 'outer',
    messages: [
      'No subject alternative names',
      'No subject alternative DNS name matching',
      'No name matching … found',
      "doesn't contain any IP SANs",
      'x509: certificate is valid for',
      "does not match certificate's altnames",
      'certificate verify failed: Hostname mismatch',
      'certificate verify failed: IP address mismatch',
    ],
    connection: 'handshake-failed',
    meaning: 'The certificate does not name the address that was used to reach its host.',
    causes: [
      cause(
        'Drivers and nodes connect by IP address, and the certificate lacks it.',
        'Issue it again with the address and the host name as subject alternative names.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'outer',
    messages: ['the trustAnchors parameter must be non-empty'],
    connection: 'handshake-failed',
    meaning: 'A TLS handshake failed, because the truststore was read as empty.',
    causes: [
      cause(
        'It is a PKCS12 file, and its password is not set.',
        'Set `truststore_password` on every node, and restart them one at a time. A Java client needs that password too.',
        'security/unusable-truststore',
      ),
      cause('It has no trusted certificate.', 'Look for trustedCertEntry in `keytool -list`.'),
    ],
  },
  {
    kind: 'client',
    messages: [
      'PKIX path building failed',
      'PKIX path validation failed',
      'unable to find valid certification path',
      'No trusted certificate found',
      'certificate verify failed',
      'certificate signed by unknown authority',
      'self signed certificate',
      'unable to verify the first certificate',
      'unable to get local issuer certificate',
      'Received fatal alert: certificate_unknown',
      'Received fatal alert: unknown_ca',
      'alert certificate unknown',
      'alert unknown ca',
    ],
    connection: 'handshake-failed',
    meaning: "One side does not trust the other's certificate.",
    causes: [
      cause(
        'Its truststore lacks the authority that signed the certificate, or the chain is incomplete.',
        'Compare the issuer in `openssl s_client -connect HOST:PORT -showcerts` with the truststore, and add it.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'Empty client certificate chain',
      'null cert chain',
      'PEER_DID_NOT_RETURN_A_CERTIFICATE',
      'Received fatal alert: bad_certificate',
      'alert bad certificate',
      'tls: bad certificate',
      'certificate_required',
      'alert certificate required',
    ],
    connection: 'handshake-failed',
    meaning: 'The handshake lacked a certificate that the other side accepts.',
    causes: [
      cause(
        '`require_client_auth` is on, and the client has no certificate from an authority that the node trusts.',
        'Give the client a key and such a certificate.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'no cipher suites in common',
      'NO_SHARED_CIPHER',
      'No appropriate protocol',
      'Received fatal alert: handshake_failure',
      'Received fatal alert: protocol_version',
      'alert handshake failure',
      'No available authentication scheme',
      'No ciphers left after filtering',
    ],
    connection: 'handshake-failed',
    meaning: 'The two sides have no version of TLS and cipher suite in common.',
    causes: [
      cause(
        '`protocol`, `accepted_protocols` or `cipher_suites` is too narrow, or lists what Java has disabled.',
        'Try `openssl s_client -connect HOST:PORT`, and allow TLS 1.2 or later on both sides.',
      ),
      cause("The node's keystore has no private key.", 'Look for PrivateKeyEntry in `keytool -list`.'),
    ],
  },
  {
    kind: 'node',
    precedence: 'outer',
    messages: [
      'Keystore was tampered with, or password was incorrect',
      'keystore password was incorrect',
      'Cannot recover key',
      'UnrecoverableKeyException',
    ],
    meaning: 'The password does not open the keystore, the truststore or the key.',
    causes: [
      cause(
        "The configured password is wrong, or the key's password differs from the store's.",
        'Try it with `keytool -list`. Give the key the password of its store.',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['Invalid keystore format', 'toDerInputStream rejects tag type'],
    meaning: 'The keystore or truststore is not of the configured type.',
    causes: [
      cause(
        'It is a PEM file, has another type than `store_type`, or was damaged as text.',
        'Check it with `keytool -list` where the node runs.',
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'broad',
    messages: [
      'Failed to initialize SSL',
      'Failed to create SSL context using',
      'failed to build * manager store for secure connections',
      'Error creating the initializing the SSL Context',
      'Unable to create ssl socket',
      'Failed to setup secure pipeline',
    ],
    meaning: 'The node cannot load its keystore or truststore.',
    causes: keystoreCauses,
  },
  {
    kind: 'client',
    messages: ['Validation is enabled; SSL transport factory requires a valid certfile'],
    meaning: 'cqlsh has no certificate to verify the node with.',
    causes: [
      cause(
        '`--ssl` needs the certificate of the authority.',
        'Set `SSL_CERTFILE`, or `certfile` in the `[ssl]` section of cqlshrc.',
      ),
    ],
  },
  // This row is last, so that one which knows the reason wins a tie.
  {
    kind: 'node',
    messages: ['SSLHandshakeException'],
    connection: 'handshake-failed',
    meaning: 'The other side answered, but the TLS handshake with it failed.',
    causes: [
      cause(
        "One side does not accept the other's certificate, or cannot read its own truststore.",
        'Look for the reason in the log of the other side, and check both truststores with `keytool -list`.',
        'security/unusable-truststore',
      ),
      internodeMismatch,
    ],
  },
]
