import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsFiles } from '../src/transport/tls/credentials.js';

const manual = join(import.meta.dirname, '../../../../docs/services.md');

/** A folder with certificates. */
export interface Authority {
  readonly folder: string;
  /** Does as the manual says, and more: `issue NAME USES NAMES` makes another certificate. */
  run(commands: string): void;
  files(name: string): TlsFiles;
}

/** Follows the manual: it makes an authority, members a1 to a3, and a client. */
export function authority(folder: string): Authority {
  const [, section = ''] = readFileSync(manual, 'utf8').split('\n## Certificates\n');
  const [, commands = ''] = /```sh\n(.*?)```/s.exec(section) ?? [];
  mkdirSync(folder, { recursive: true });
  const shell = (text: string): void => {
    execFileSync('bash', ['-euc', text], { cwd: folder, stdio: 'pipe' });
  };
  shell(commands);
  const [issue = ''] = /^issue\(\) \{.*?^\}$/ms.exec(commands) ?? [];
  return {
    folder,
    run: (more) => shell(`${issue}\n${more}`),
    files: (name) => ({
      ca: join(folder, 'ca.pem'),
      cert: join(folder, `${name}.pem`),
      key: join(folder, `${name}.key`),
    }),
  };
}
