import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { prove } from '@synod/prover';
import { InputError, key } from '@synod/tla';
import { type Grader, Rejection } from '../exercise.js';
import { stateText } from '../model.js';

const timeoutMs = 15_000;

/**
 * After a bounded check, tries to prove `Inv` for all constants. The solver is an optional dependency and may give up,
 * so only a counterexample fails the answer. The message says whether there is a proof.
 */
export function andProved(bounded: Grader): Grader {
  return async (submission) => {
    const checked = await bounded(submission);
    const dir = await mkdtemp(join(tmpdir(), 'synod-learn-'));
    try {
      const file = join(dir, submission.file);
      await writeFile(file, submission.text);
      const { verdict, message, theorems } = await prove(file, { invariants: ['Inv'], timeoutMs });
      if (verdict === 'proved') return `${checked} The prover confirms it for all values of the constants.`;
      const counterexample = theorems.find((theorem) => theorem.counterexample)?.counterexample;
      if (counterexample === undefined) return `${checked} It is not proved for other constants: ${message}`;
      throw new Rejection(
        [
          'Inv is inductive in the models, but not for these constants:',
          ...Object.entries(counterexample.constants).map(([name, value]) => `  ${name} = ${key(value)}`),
          ...counterexample.states.map(
            ({ action = 'First state', values }) => `${action}:\n${stateText(values)}`,
          ),
        ].join('\n'),
      );
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return `${checked} It is not proved for other constants: ${error.message}`;
    } finally {
      await rm(dir, { recursive: true, force: true });
    }
  };
}
