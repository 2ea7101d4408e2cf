// @module-tag tlc
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { findTlc } from '@synod/tlc';
import { afterAll, expect, it } from 'vitest';
import { runInProject, studyProject } from './study.js';

const project = studyProject();
afterAll(() => rmSync(project, { recursive: true }));

// This test is skipped if the jar is not available locally. It never downloads it.
const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

it.runIf(hasTlc)('exports a TLA+-only model with TLC, by name and by file', async () => {
  rmSync(join(project, 'traces'), { recursive: true });
  expect(await runInProject(project, 'export')).toEqual([
    0,
    expect.stringMatching(/^MCLight: 4 states, exported/),
  ]);
  expect(await runInProject(project, 'export', '--compare')).toEqual([0, 'MCLight: matches a fresh export']);
  const spec = join(project, 'specs/study/MCLight.tla');
  const [exitCode] = await runInProject(project, 'export', '--spec', spec, '--out', join(project, 'out'));
  expect(exitCode).toBe(0);
  expect((await runInProject(project, 'conform'))[0]).toBe(0);
});
