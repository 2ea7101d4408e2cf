import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { fakeProgram } from '../test/fake-program.js';
import { exitMeaning, isViolation, passThrough, runTlc } from './run.js';

/** A fake `java` that prints its arguments, creates a file in the metadir as TLC would, and exits with code 12. */
const fakeJava = `
for a in "$@"; do
  case $previous in -metadir) mkdir -p "$a"; touch "$a/fingerprints";; esac
  echo "$a"; previous=$a
done
echo "LC_ALL=$LC_ALL" >&2
exit 12`;

async function run(
  tlcArguments: readonly string[],
): Promise<{ readonly code: number; readonly lines: string[] }> {
  const dir = temporaryDir();
  const tlc = { jar: 'tla.jar', java: fakeProgram(join(dir, 'java'), fakeJava) };
  const lines: string[] = [];
  const onLine = (line: string): number => lines.push(line);
  const code = await runTlc({ tlc, arguments: tlcArguments, cwd: dir, stdio: 'pipe', onLine });
  return { code, lines };
}

describe('runTlc', () => {
  it('gives TLC a temporary metadir, and removes it', async () => {
    const { code, lines } = await run(['-deadlock', 'Spec']);
    expect(code).toBe(12);
    const metadir = lines[lines.indexOf('-metadir') + 1] ?? '';
    expect(lines.filter((line) => !line.startsWith('-Djava.io.tmpdir=') && line !== metadir)).toEqual(
      expect.arrayContaining([
        '-XX:+UseParallelGC',
        '-cp',
        'tla.jar',
        'tlc2.TLC',
        '-metadir',
        '-deadlock',
        'Spec',
      ]),
    );
    expect(lines).toContain('LC_ALL=C.UTF-8');
    expect(metadir).toContain('synod-tlc-');
    expect(existsSync(metadir)).toBe(false);
  });

  it.each([['-metadir'], ['-checkpoint'], ['-recover']])(
    'adds no metadir if the caller passes %s',
    async (option) => {
      const dir = join(temporaryDir(), 'mine');
      const { lines } = await run([option, dir, 'Spec']);
      expect(lines.slice(lines.indexOf('tlc2.TLC') + 1).filter((line) => !line.startsWith('LC_'))).toEqual([
        option,
        dir,
        'Spec',
      ]);
      expect(existsSync(join(dir, 'fingerprints'))).toBe(option === '-metadir');
    },
  );

  it('terminates TLC when the signal is aborted', async () => {
    const dir = temporaryDir();
    const tlc = { jar: 'tla.jar', java: fakeProgram(join(dir, 'java'), 'echo ready; exec sleep 600') };
    const controller = new AbortController();
    const onLine = (): void => controller.abort();
    const request = { tlc, arguments: [], cwd: dir, stdio: 'pipe' as const, onLine };
    expect(await runTlc({ ...request, signal: controller.signal })).toBe(143);
    expect(await runTlc({ ...request, signal: controller.signal })).toBe(143);
  });

  it.each(['SIGINT', 'SIGTERM'] as const)('cleans up when the process receives %s', async (signal) => {
    const dir = temporaryDir();
    const java = fakeProgram(
      join(dir, 'java'),
      'for a in "$@"; do case $previous in -metadir) mkdir -p "$a"; echo "$a $$";; esac; previous=$a; done; exec sleep 600',
    );
    const entry = new URL('../dist/index.js', import.meta.url).href;
    const code = `import { passThrough } from '${entry}'; await passThrough({ jar: 'x', java: '${java}' }, ['Spec']);`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', code], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const [output] = (await once(child.stdout, 'data')) as [Buffer];
    const [metadir = '', pid = ''] = output.toString().trim().split(' ');
    expect(existsSync(metadir)).toBe(true);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual([null, signal]);
    expect(existsSync(metadir)).toBe(false);
    expect(() => process.kill(Number(pid), 0)).toThrow('ESRCH');
  });
});

describe('passThrough', () => {
  it('returns the exit code, and does not add -workers', async () => {
    const dir = temporaryDir();
    const argumentsFile = join(dir, 'arguments');
    const java = fakeProgram(join(dir, 'java'), `echo "$@" > ${argumentsFile}; exit 13`);
    expect(await passThrough({ jar: 'x', java }, ['-simulate', 'Spec'], dir)).toBe(13);
    expect(readFileSync(argumentsFile, 'utf8')).toMatch(/tlc2\.TLC -metadir \S+ -simulate Spec\n$/);
    expect(readFileSync(argumentsFile, 'utf8')).not.toContain('-workers');
  });
});

it.each([
  [0, 'no error was found', false],
  [12, 'an invariant is violated', true],
  [75, 'the specification could not be evaluated', false],
  [130, 'TLC was terminated by a signal', false],
  [99, 'exit code 99', false],
])('exit code %i', (code, meaning, violation) => {
  expect(exitMeaning(code)).toBe(meaning);
  expect(isViolation(code)).toBe(violation);
});
