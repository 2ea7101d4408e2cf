import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cacheDirectory } from '@synod/tlc/internal';

/** The programs of the Go modules and their packages. Only `etcd` links the etcd server. */
const packages = { etcd: '.', recipes: './recipes', etcdctl: 'go.etcd.io/etcd/etcdctl/v3', porcupine: '.' };

/** Finds `go` on PATH or in its default install directory, which Go's installer does not add to PATH. */
export const findGo = (): string | undefined =>
  ['go', '/usr/local/go/bin/go'].find((command) => spawnSync(command, ['version']).status === 0);

/**
 * Builds a Go program, unless it is cached.
 *
 * @returns its path
 * @throws Error if it cannot be built
 */
export function buildGoProgram(
  name: keyof typeof packages,
  onProgress: (text: string) => void = () => {},
): string {
  const module = name === 'porcupine' ? name : 'etcd';
  const sources = fileURLToPath(new URL(`../../${module}`, import.meta.url));
  const hash = createHash('sha256');
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(?:go|mod|sum)$/.test(file),
  );
  for (const file of files.toSorted()) hash.update(readFileSync(join(sources, file)));
  const cacheDir = cacheDirectory(process.env);
  const program = join(cacheDir, `${name}-${hash.digest('hex').slice(0, 16)}`);
  if (existsSync(program)) return program;
  const go = findGo();
  if (go === undefined) throw new Error(`${name} cannot be built, because Go is not installed`);
  onProgress(`building ${name} from its Go module, which can take a few minutes the first time …`);
  mkdirSync(cacheDir, { recursive: true });
  const temporary = `${program}.${process.pid}`;
  const args = ['build', '-buildvcs=false', '-ldflags=-s', '-o', temporary, packages[name]];
  const { status, stderr } = spawnSync(go, args, { cwd: sources, encoding: 'utf8' });
  if (status !== 0) {
    const reason = stderr.split('\n').find((line) => !/^(?:go: downloading|#|$)/.test(line));
    throw new Error(`${name} could not be built (${reason?.trim() ?? 'no error output'})`);
  }
  renameSync(temporary, program);
  return program;
}
