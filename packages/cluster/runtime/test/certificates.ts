import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsFiles } from '../src/transport/tls/credentials.js';

const deploymentGuide = join(import.meta.dirname, '../../../../docs/store/deployment.md');

/** A directory with a CA and its certificates. */
export interface Authority {
  readonly dir: string;
  /** Runs shell commands. They may call `issue NAME USES NAMES`, from docs/store/deployment.md, to create a certificate. */
  run(commands: string): void;
  files(name: string): TlsFiles;
}

/**
 * Runs the commands in docs/store/deployment.md that create a CA, and certificates for members a1 to a3 and a client.
 *
 * @param prelude shell commands that run before all others
 */
export function authority(dir: string, prelude = ''): Authority {
  const [, section = ''] = readFileSync(deploymentGuide, 'utf8').split('\n## TLS certificates\n');
  const [, commands = ''] = /```sh\n(.*?)```/s.exec(section) ?? [];
  mkdirSync(dir, { recursive: true });
  const shell = (text: string): void => {
    execFileSync('bash', ['-euc', `${prelude}\n${text}`], { cwd: dir, stdio: 'pipe' });
  };
  shell(commands);
  const [issue = ''] = /^issue\(\) \{.*?^\}$/ms.exec(commands) ?? [];
  return {
    dir,
    run: (commands) => shell(`${issue}\n${commands}`),
    files: (name) => ({
      ca: join(dir, 'ca.pem'),
      cert: join(dir, `${name}.pem`),
      key: join(dir, `${name}.key`),
    }),
  };
}
