import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsFiles } from '../src/transport/tls/credentials.js';

const manual = join(import.meta.dirname, '../../../../docs/deployment.md');

/** A directory with a CA and its certificates. */
export interface Authority {
  readonly folder: string;
  /** Runs shell commands with the manual's helper: `issue NAME USES NAMES` creates another certificate. */
  run(commands: string): void;
  files(name: string): TlsFiles;
}

/** Runs the manual's commands, which create a CA, members a1 to a3, and a client. */
export function authority(folder: string): Authority {
  const [, section = ''] = readFileSync(manual, 'utf8').split('\n## TLS certificates\n');
  const [, commands = ''] = /```sh\n(.*?)```/s.exec(section) ?? [];
  mkdirSync(folder, { recursive: true });
  const shell = (text: string): void => {
    execFileSync('bash', ['-euc', text], { cwd: folder, stdio: 'pipe' });
  };
  shell(commands);
  const [issue = ''] = /^issue\(\) \{.*?^\}$/ms.exec(commands) ?? [];
  return {
    folder,
    run: (commands) => shell(`${issue}\n${commands}`),
    files: (name) => ({
      ca: join(folder, 'ca.pem'),
      cert: join(folder, `${name}.pem`),
      key: join(folder, `${name}.key`),
    }),
  };
}
