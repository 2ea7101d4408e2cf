import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { findTlc } from '@synod/tlc';
import { afterAll, expect, it } from 'vitest';
import { commanded, studyProject } from './study.js';

const project = studyProject();
afterAll(() => rmSync(project, { recursive: true }));

// Without a jar at hand this is skipped: nothing is fetched for it.
const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

it.runIf(hasTlc)('has TLC export a model without TypeScript, by its name and by its file', async () => {
  rmSync(join(project, 'traces'), { recursive: true });
  expect(await commanded(project, 'export')).toEqual([
    0,
    expect.stringMatching(/^MCLight: 4 states, exported/),
  ]);
  expect(await commanded(project, 'export', '--compare')).toEqual([0, 'MCLight: exported anew, the same']);
  const spec = join(project, 'specs/study/MCLight.tla');
  const [exitCode] = await commanded(project, 'export', '--spec', spec, '--out', join(project, 'out'));
  expect(exitCode).toBe(0);
  expect((await commanded(project, 'check'))[0]).toBe(0);
});
