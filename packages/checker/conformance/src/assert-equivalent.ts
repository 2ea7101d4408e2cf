import { relative } from 'node:path';
import { reasonFor } from '@synod/checklist/internal';
import { assertDecided, printUnchecked } from '@synod/model-testing/drive/internal';
import { divergenceError } from '@synod/state-space/internal';
import { type FileReference, pathOf } from '@synod/state-space/node/internal';
import {
  checkEquivalence,
  type EquivalenceOptions,
  type EquivalenceReport,
  type Program,
} from '@synod/tlc-comparison/internal';

/**
 * Checks that a reducer has exactly the initial states, reachable states and labelled steps of a TLA+ module, and that
 * the invariants and properties of the cfg file hold. It sends every event that Next ranges over in every state
 * that the program reaches, and prints what it did not check.
 *
 * @param module the path or URL of the TLA+ module
 * @throws SynodError `diverges` for a difference or a violation, with a shortest list of events in `events`
 * @throws InputError if the model or the program is invalid, or the result is `inconclusive`
 */
export async function assertEquivalent<
  State,
  Event = { readonly type: string; readonly [parameter: string]: unknown },
>(
  module: FileReference,
  program: Program<State, Event>,
  options: EquivalenceOptions = {},
): Promise<EquivalenceReport> {
  const { conclusion, report, failures, events } = await checkEquivalence(module, program, options);
  const name = relative('.', pathOf(module));
  if (conclusion.verdict === 'violated') throw divergenceError(`${name}: ${failures.join('\n\n')}`, events);
  assertDecided(conclusion);
  // A user who has set `variants` needs no reminder of it.
  const news = report.unchecked.filter(
    ({ reason }) => reason !== reasonFor('state-variants') || options.variants === undefined,
  );
  printUnchecked(news, name);
  return report;
}
