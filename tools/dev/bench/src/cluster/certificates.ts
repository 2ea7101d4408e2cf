import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The X.509 extensions of the certificate that all members and clients share. */
const extensions = `subjectAltName=DNS:a1,DNS:a2,DNS:a3,DNS:localhost,IP:127.0.0.1
extendedKeyUsage=serverAuth,clientAuth
`;

/**
 * Creates `ca.pem`, `cert.pem` and `key.pem` in a directory.
 *
 * @throws Error if openssl is missing or fails
 */
export function makeCertificates(dir: string): string {
  const openssl = (...args: readonly string[]): void => {
    const { status, error, stderr } = spawnSync('openssl', [...args], { cwd: dir, encoding: 'utf8' });
    if (error !== undefined)
      throw new Error('openssl is needed to create certificates: install it, or use --no-tls');
    if (status !== 0) throw new Error(`openssl could not create a certificate: ${stderr.trim()}`);
  };
  mkdirSync(dir, { recursive: true });
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2'];
  writeFileSync(join(dir, 'names'), extensions);
  openssl('req', '-x509', ...key, '-subj', '/CN=bench', '-keyout', 'ca.key', '-out', 'ca.pem');
  openssl('req', ...key.slice(0, -2), '-subj', '/CN=a1', '-keyout', 'key.pem', '-out', 'request');
  const authority = ['-CA', 'ca.pem', '-CAkey', 'ca.key', '-CAcreateserial', '-days', '2'];
  openssl('x509', '-req', '-in', 'request', ...authority, '-extfile', 'names', '-out', 'cert.pem');
  return dir;
}
