import { join } from 'node:path';
import type { TlsFiles } from '@synod/log/internal';

/** The paths of the files that `makeCertificates` writes. */
function tlsFiles(dir: string): TlsFiles {
  return { ca: join(dir, 'ca.pem'), cert: join(dir, 'cert.pem'), key: join(dir, 'key.pem') };
}

/** TLS options for a certificate directory, or no options if there is none. */
export function tlsOptions(dir: string | undefined): { readonly tls?: TlsFiles } {
  return dir === undefined || dir === '' ? {} : { tls: tlsFiles(dir) };
}
