import { execFileSync } from 'node:child_process';

/** Generates a self-signed certificate for 127.0.0.1 with `openssl`, and returns the paths of its two PEM files. */
export function generateCertificate(prefix: string): { readonly cert: string; readonly key: string } {
  const paths = { cert: `${prefix}.crt`, key: `${prefix}.key` };
  const request = 'req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', [...request.split(' '), '-out', paths.cert, '-keyout', paths.key], { stdio: 'pipe' });
  return paths;
}
