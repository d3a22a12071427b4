import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { createSecureContext, TLSSocket } from 'node:tls';
import { ClusterError, type ClusterOptions } from '../run/api.ts';

/** Returns the function that starts TLS on an accepted socket. Throws a `ClusterError` for an unusable key pair. */
export function tlsWrapper(
  pem: NonNullable<ClusterOptions['tls']>,
  log: (line: string) => void,
): (socket: Socket) => Socket {
  const [cert, key] = [Buffer.from(pem.cert), Buffer.from(pem.key)];
  const certificate = orExplain(() => new X509Certificate(cert), 'the TLS certificate is not in PEM format');
  const privateKey = orExplain(
    () => createPrivateKey(key),
    'the TLS key is not an unencrypted private key in PEM format',
  );
  if (!certificate.checkPrivateKey(privateKey))
    throw new ClusterError('the TLS key does not belong to the certificate');
  const secureContext = orExplain(
    () => createSecureContext({ cert, key }),
    'the TLS certificate and key cannot be used',
  );
  return (socket) => {
    const peer = `${socket.remoteAddress}:${socket.remotePort}`;
    return new TLSSocket(socket, { isServer: true, secureContext }).on(
      'error',
      ({ code = '' }: NodeJS.ErrnoException) => {
        if (code.startsWith('ERR_SSL_'))
          log(`The TLS handshake with ${peer} failed with ${code}. The client must use TLS and trust the certificate.`);
      },
    );
  };
}

function orExplain<T>(read: () => T, problem: string): T {
  try {
    return read();
  } catch (error) {
    throw new ClusterError(`${problem} (${(error as Error).message})`);
  }
}
