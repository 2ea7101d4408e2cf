import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cacheFolder } from '@synod/tlc';

const sources = fileURLToPath(new URL('../../etcd', import.meta.url));

/** The programs of the Go module, each with its package. Only the first has etcd's server in it. */
const packages = { etcd: '.', recipes: './recipes', etcdctl: 'go.etcd.io/etcd/etcdctl/v3' };

/** Go's installer puts it there, and leaves PATH to the user. */
export const findGo = (): string | undefined =>
  ['go', '/usr/local/go/bin/go'].find((command) => spawnSync(command, ['version']).status === 0);

/**
 * Builds a program, unless that was done before.
 *
 * @returns its path
 * @throws Error if it cannot be built
 */
export function goProgram(name: keyof typeof packages, tell: (text: string) => void = () => {}): string {
  const hash = createHash('sha256');
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(?:go|mod|sum)$/.test(file),
  );
  for (const file of files.toSorted()) hash.update(readFileSync(join(sources, file)));
  const folder = cacheFolder(process.env);
  const program = join(folder, `${name}-${hash.digest('hex').slice(0, 16)}`);
  if (existsSync(program)) return program;
  const go = findGo();
  if (go === undefined) throw new Error(`${name} cannot be built here, because there is no Go`);
  tell(`building ${name} from its Go module, which takes some minutes the first time …`);
  mkdirSync(folder, { recursive: true });
  const building = `${program}.${process.pid}`;
  const args = ['build', '-buildvcs=false', '-ldflags=-s', '-o', building, packages[name]];
  const { status, stderr } = spawnSync(go, args, { cwd: sources, encoding: 'utf8' });
  if (status !== 0) {
    const reason = stderr.split('\n').find((line) => !/^(?:go: downloading|#|$)/.test(line));
    throw new Error(`${name} could not be built (${reason?.trim() ?? 'Go does not say why'})`);
  }
  renameSync(building, program);
  return program;
}
