import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsFiles } from '../src/transport/tls/credentials.js';

const deploymentGuide = join(import.meta.dirname, '../../../../docs/deployment.md');

/** A directory with a CA and its certificates. */
export interface Authority {
  readonly folder: string;
  /** Runs shell commands. They may call `issue NAME USES NAMES`, from docs/deployment.md, to create a certificate. */
  run(commands: string): void;
  files(name: string): TlsFiles;
}

/** Runs the commands in docs/deployment.md that create a CA, and certificates for members a1 to a3 and a client. */
export function authority(folder: string): Authority {
  const [, section = ''] = readFileSync(deploymentGuide, 'utf8').split('\n## TLS certificates\n');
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
