import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { expectOneLine, spawnSynod, synod } from '../synod.js';
import { seats } from './seats.js';

const transcribe = (cwd: string, ...args: string[]) =>
  synod(['transcribe', 'specs/Seats.tla', '--out', 'src', ...args], { cwd });
const read = (dir: string, file: string): string => readFileSync(join(dir, file), 'utf8');

describe('synod transcribe', () => {
  it('writes code that conforms, even through a symlink, and a test of the same model', async () => {
    const dir = writeFiles({
      ...seats,
      'deep/er/.keep': '',
      "specs/it's #3.cfg": seats['specs/Three.cfg'] ?? '',
    });
    symlinkSync(join(dir, 'deep/er'), join(dir, 'src'), 'dir');
    const run = await transcribe(dir, '--cfg', "specs/it's #3.cfg", '--library', 'specs');
    expect(run).toMatchObject({ status: 0, stdout: expect.stringMatching(/conforms .*: 8 states/) });
    expect((await synod(['conform', join(dir, 'src/Seats.ts')])).stdout).toMatch(/conforms .*: 8 states/);
    const test = read(dir, 'src/Seats.test.ts');
    expect(test).toContain(String.raw`cfg: new URL('../../specs/it\'s%20%233.cfg', import.meta.url)`);
    expect(test).toContain("libraries: [new URL('../../specs', import.meta.url)]");
  });

  it('writes nothing if one file exists, unless it is forced to', async () => {
    const dir = writeFiles({ ...seats, 'src/Seats.test.ts': 'mine' });
    expectOneLine(await transcribe(dir), /only --force overwrites src.Seats\.test\.ts/);
    expect(readdirSync(join(dir, 'src'))).toEqual(['Seats.test.ts']);
    expect((await transcribe(dir, '--force')).status).toBe(0);
    expect(readdirSync(join(dir, 'src'))).toEqual(['Seats.test.ts', 'Seats.ts']);
    expect(read(dir, 'src/Seats.test.ts')).toContain('toTranscribe');
  });

  it('puts a replaced file back if a later one cannot be written', async () => {
    const dir = writeFiles({ ...seats, 'src/Seats.ts': 'mine' });
    mkdirSync(join(dir, 'src/Seats.test.ts'));
    expectOneLine(await transcribe(dir, '--force'), /no files were written/);
    expect(readdirSync(join(dir, 'src'))).toEqual(['Seats.test.ts', 'Seats.ts']);
    expect(read(dir, 'src/Seats.ts')).toBe('mine');
  });

  it('writes nothing for a module with an error', async () => {
    const dir = writeFiles({ ...seats, 'specs/Seats.tla': '---- MODULE Seats ----\nInit == )\n====' });
    expectOneLine(await transcribe(dir), /Seats\.tla:2/);
    expect(existsSync(join(dir, 'src'))).toBe(false);
  });

  it("says that a violated invariant is the model's", async () => {
    const { status, stdout } = await transcribe(writeFiles(seats), '--cfg', 'specs/Full.cfg');
    expect(status).toBe(1);
    expect(stdout).toContain("The violation is the model's");
    expect(stdout).not.toContain('bug in Synod');
  });

  it.each([
    ['does not conform', "'Leave'", "'Go'", 1],
    ['cannot be loaded', 'export', 'export export', 2],
  ])('blames Synod for code that %s', (_, from, to, status) => {
    // The hook stands in for a bug in the generator.
    const cwd = writeFiles({
      ...seats,
      'bug.cjs': `require('node:module').registerHooks({ load(url, context, next) {
        const loaded = next(url, context);
        return url.endsWith('.ts') ? { ...loaded, source: String(loaded.source).replace("${from}", "${to}") } : loaded;
      } });`,
    });
    const env = { NODE_OPTIONS: '--require ./bug.cjs' };
    const run = spawnSynod(['transcribe', 'specs/Seats.tla', '--out', 'src'], { cwd, env });
    expect(run.status).toBe(status);
    expect(run.stdout + run.stderr).toContain('This is a bug in Synod, so do not trust the generated code');
  });
});
