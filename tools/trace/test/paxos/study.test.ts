import { createHash } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runInProject, studyProject } from './study.js';

const project = studyProject();
afterAll(() => rmSync(project, { recursive: true }));

const line = (pattern: RegExp): unknown => expect.stringMatching(pattern);

it('lists and explores a TLA+-only model in a subdirectory', async () => {
  expect(await runInProject(project, 'models')).toContainEqual(
    line(/^MCLight +Light +4 .* Room = \{r1, r2\}/),
  );
  const explored = await runInProject(project, 'explore', 'MCLight');
  expect(explored.slice(0, 2)).toEqual([0, 'MCLight: all states explored, no violation found']);
});

it('checks only the compiled specification, and says so', async () => {
  const [exitCode, , row, ...rest] = await runInProject(project, 'conform');
  expect(exitCode).toBe(0);
  expect(row).toMatch(/^MCLight +4 +8 .* conforms$/);
  // There is no summary about the code, because there is no code.
  expect(rest.filter(Boolean)).toEqual([
    'MCLight: not checked: the TypeScript code: the module has no TypeScript transcription',
  ]);
});

it('finds where the specification differs from the export', async () => {
  const module = join(project, 'specs/study/Light.tla');
  const manifest = join(project, 'traces/tlc/MCLight/manifest.json');
  const before = readFileSync(module, 'utf8');
  const after = before.replace('Press(r) ==', 'Press(r) == on[r] = 0 /\\');
  writeFileSync(module, after);
  expect(await runInProject(project, 'conform')).toEqual(
    expect.arrayContaining([2, line(/Light\.tla: has changed since MCLight was exported/)]),
  );
  // Make the export appear to match the edited module.
  const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(sha256(before), sha256(after)));
  const [exitCode, ...output] = await runInProject(project, 'conform');
  expect(exitCode).toBe(1);
  expect(output).toContainEqual(
    line(
      /TLC allows the step Press\(r1\), but the compiled specification does not \(4 such transitions of Press\)/,
    ),
  );
});
