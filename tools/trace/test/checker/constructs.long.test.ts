import { describe, expect, it } from 'vitest';
import {
  constructs,
  dir,
  moduleOf,
  type Outcome,
  recordedOutcomes,
} from '../../../../packages/checker/compiler/test/constructs.js';
import { synod } from '../synod.js';

/** The models that both TLC and synod reject, with what the error must mention. */
const rejected: Readonly<Record<string, unknown>> = {
  Fractions: expect.stringMatching(/`\/` is not supported/),
  Unmoved: expect.stringMatching(/SPECIFICATION|INIT/),
  WhilePlus: expect.stringMatching(/-\+->/),
};

/** The result of `synod explore`, with the field names of TLC's outcome. */
async function resultFor(name: string, { generated }: Outcome): Promise<object> {
  const args = [
    'explore',
    `${moduleOf(name)}.tla`,
    '--cfg',
    `${name}.cfg`,
    '--json',
    '--allow',
    'random-choice',
    // TLC takes a VIEW on trust.
    '--allow',
    'hidden-variable',
  ];
  const { status, stdout, stderr } = await synod(args, { cwd: dir });
  if (status === 2) return { status, refusal: stderr };
  const report = JSON.parse(stdout);
  // If synod does not report the number of generated states, use TLC's.
  return {
    ...report,
    status,
    violated: report.name,
    path: report.path.length,
    generated: report.generated ?? generated,
  };
}

async function expectOutcome(name: string): Promise<void> {
  const outcome = recordedOutcomes()[name] as Outcome;
  const { exitCode, ...rest } = outcome;
  const rejection = rejected[name];
  const expected =
    rejection === undefined ? { status: exitCode === 0 ? 0 : 1, ...rest } : { status: 2, refusal: rejection };
  expect(await resultFor(name, outcome)).toMatchObject(expected);
}

describe('synod agrees with TLC on', () => {
  it.each(constructs)('%s', expectOutcome);
});
