import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type AlgorithmFailure,
  type AlgorithmProperty,
  algorithmProperties,
  type CheckedAlgorithm,
} from '@synod/models/internal';
import { SynodError } from '@synod/tla';
import { isComplete } from '@synod/tla/internal';
import { readText } from '@synod/tla/node/internal';
import type { Tlc } from '@synod/tlc';
import { checkWithTlc, exitMeaning, withScratch } from '@synod/tlc/internal';

/** The properties that can be expressed in TLA+. */
const formulas = algorithmProperties.filter((property) => property !== 'AlwaysPossible');

const isInvariant = (property: AlgorithmProperty): boolean =>
  property === 'Agreement' || property === 'Validity';

/**
 * Checks an algorithm with TLC: one run for all properties that hold, and one run per violated property.
 *
 * @returns one message per verdict or state count that differs from the explorer's
 */
export async function crossCheckAlgorithm(checked: CheckedAlgorithm, tlc: Tlc): Promise<readonly string[]> {
  const { failures, stableLeaderFailures, graph, algorithm } = checked;
  const { model } = algorithm;
  const differences: string[] = [];
  const satisfied = formulas.filter((property) => failures[property] === undefined);
  const satisfiedVerdict = await runTlc(checked, tlc, satisfied, 'Spec');
  const countsText = `${graph.size} states, ${graph.generated} generated`;
  if (satisfiedVerdict.isViolated)
    differences.push(`${model}: TLC reports a violation of one of ${satisfied.join(', ')}`);
  else if (satisfiedVerdict.countsText !== countsText)
    differences.push(`${model}: TLC reports ${satisfiedVerdict.countsText}, but Synod reports ${countsText}`);
  for (const property of formulas) {
    const failure = failures[property];
    if (failure === undefined) continue;
    const verdict = await runTlc(checked, tlc, [property], 'Spec');
    if (!verdict.isViolated) differences.push(`${model}: TLC reports that ${property} holds`);
    else if (isInvariant(property) && verdict.length !== stateCount(failure))
      differences.push(
        `${model}: TLC's counterexample to ${property} has ${verdict.length} states, but Synod's has ${stateCount(failure)}`,
      );
  }
  // `CalmSpec` is the specification under the assumption of a stable leader.
  if (stableLeaderFailures !== undefined) {
    const satisfiedWithLeader = formulas.filter(
      (property) => !isInvariant(property) && stableLeaderFailures[property] === undefined,
    );
    const verdict = await runTlc(checked, tlc, satisfiedWithLeader, 'CalmSpec');
    if (verdict.isViolated)
      differences.push(
        `${model}: TLC reports a violation of one of ${satisfiedWithLeader.join(', ')} under a stable leader (CalmSpec)`,
      );
  }
  return differences;
}

const stateCount = ({ steps }: AlgorithmFailure): number => steps.length + 1;

interface TlcVerdict {
  readonly isViolated: boolean;
  /** The number of states in the counterexample. */
  readonly length: number;
  readonly countsText: string;
}

/** Runs TLC on copies of the modules, because it needs them all in one directory. */
async function runTlc(
  { openedEngine, algorithm }: CheckedAlgorithm,
  tlc: Tlc,
  selected: readonly AlgorithmProperty[],
  specification: string,
): Promise<TlcVerdict> {
  const { modules, root } = openedEngine.spec;
  return withScratch(async (dir, signal) => {
    for (const [name, { lines }] of modules) await writeFile(join(dir, `${name}.tla`), lines.join('\n'));
    const cfg = cfgWithProperties(
      await readText(algorithm.file.replace(/\.tla$/i, '.cfg')),
      selected,
      specification,
    );
    await writeFile(join(dir, `${root}.cfg`), cfg);
    const outcome = await checkWithTlc(tlc, root, { cwd: dir, signal });
    const { exitCode, counts, trace } = outcome;
    const isViolated = exitCode === 12 || exitCode === 13;
    if (!isViolated && !isComplete(outcome, exitCode))
      throw new SynodError('tlc-failed', `TLC could not check ${root}: ${exitMeaning(exitCode)}`);
    const countsText = `${counts?.distinct} states, ${counts?.generated} generated`;
    return { isViolated, length: trace.length, countsText };
  });
}

/** Replaces the specification and the properties in a model's cfg text. */
function cfgWithProperties(
  text: string,
  selected: readonly AlgorithmProperty[],
  specification: string,
): string {
  const bare = text.replaceAll(/^(?:INVARIANTS?|PROPERT(?:Y|IES)|SPECIFICATION)\b.*\n/gm, '');
  const lines = selected.map((property) => `${isInvariant(property) ? 'INVARIANT' : 'PROPERTY'} ${property}`);
  return [`SPECIFICATION ${specification}`, ...lines, bare].join('\n');
}
