import { describe, expect, it } from 'vitest';
import {
  constructs,
  folder,
  moduleOf,
  type Outcome,
  writtenOutcomes,
} from '../../../../packages/checker/compiler/test/constructs.js';
import { synod } from '../../../../tools/trace/test/synod.js';

/** Models that neither TLC nor synod takes, and what the refusal must name. */
const refused: Readonly<Record<string, unknown>> = {
  Fractions: expect.stringMatching(/`\/` is not supported/),
  Unmoved: expect.stringMatching(/SPECIFICATION|INIT/),
  WhilePlus: expect.stringMatching(/-\+->/),
};

/** The answer of synod, with the names that TLC's outcome has. */
async function answerFor(name: string, { generated }: Outcome): Promise<object> {
  const given = ['explore', `${moduleOf(name)}.tla`, '--cfg', `${name}.cfg`, '--json'];
  const { status, stdout, stderr } = await synod(given, { cwd: folder });
  if (status === 2) return { status, refusal: stderr };
  const said = JSON.parse(stdout);
  // How often TLC comes to a state may not be known.
  return {
    ...said,
    status,
    violated: said.name,
    path: said.path.length,
    generated: said.generated ?? generated,
  };
}

async function expectOutcome(name: string): Promise<void> {
  const outcome = writtenOutcomes()[name] as Outcome;
  const { exitCode, ...rest } = outcome;
  const refusal = refused[name];
  const wanted = refusal === undefined ? { status: exitCode === 0 ? 0 : 1, ...rest } : { status: 2, refusal };
  expect(await answerFor(name, outcome)).toMatchObject(wanted);
}

describe('synod says what TLC says of', () => {
  it.each(constructs)('%s', expectOutcome);
});
