import { counterexampleLines } from '@synod/conformance/internal';
import type { CheckResult } from '@synod/explorer';
import { writeToFile } from '../../terminal/write-output.js';

/**
 * Writes the counterexample, the witness of `--until` or the path to an evaluation error as a trace. If there is none,
 * the file is left alone, because it may be the regression test of an earlier run.
 *
 * @returns a message that says which of these happened
 */
export async function saveTrace(file: string, result: CheckResult): Promise<string> {
  const found =
    result.verdict === 'inconclusive' ? result.errorTrace : (result.counterexample ?? result.witness);
  if (found === undefined || found.steps.length === 0)
    return `no counterexample with a state, so ${file} was not written`;
  const { steps, loop } = found;
  const lines = counterexampleLines({
    spec: result.model,
    violation: result.violation,
    steps,
    loop: loop?.stuttering === false ? loop : undefined,
  });
  await writeToFile(file, lines);
  return `trace written to ${file}`;
}
