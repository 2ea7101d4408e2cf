import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isComplete, SynodError } from '@synod/tla';
import { readText } from '@synod/tla/node';
import { exitMeaning, type Tlc } from '@synod/tlc';
import { checkWithTlc, withScratch } from '@synod/tlc/internal';
import { type Failure, type JudgedAlgorithm, type Question, questions } from './check-algorithm.js';

/** The questions that are formulas of TLA+. */
const formulas = questions.filter((question) => question !== 'AlwaysPossible');

const isInvariant = (question: Question): boolean => question === 'Agreement' || question === 'Validity';

/**
 * Has TLC judge an algorithm: all that holds in one run, and all that fails in a run each.
 *
 * @returns a sentence for each verdict that is another one; TLC counts the same states, too
 */
export async function otherVerdicts(judged: JudgedAlgorithm, tlc: Tlc): Promise<readonly string[]> {
  const { failures, calm, graph, algorithm } = judged;
  const { model } = algorithm;
  const differs: string[] = [];
  const holding = formulas.filter((question) => failures[question] === undefined);
  const held = await judgedByTlc(judged, tlc, holding, 'Spec');
  const counted = `${graph.size} states, ${graph.generated} generated`;
  if (held.fails) differs.push(`${model}: TLC says that one of ${holding.join(', ')} fails`);
  else if (held.counted !== counted)
    differs.push(`${model}: TLC counts ${held.counted}, and the search ${counted}`);
  for (const question of formulas) {
    const failure = failures[question];
    if (failure === undefined) continue;
    const verdict = await judgedByTlc(judged, tlc, [question], 'Spec');
    if (!verdict.fails) differs.push(`${model}: TLC says that ${question} holds`);
    else if (isInvariant(question) && verdict.length !== statesOf(failure))
      differs.push(
        `${model}: TLC needs ${verdict.length} states to ${question}, the search ${statesOf(failure)}`,
      );
  }
  if (calm !== undefined) {
    const sure = formulas.filter((question) => !isInvariant(question) && calm[question] === undefined);
    const verdict = await judgedByTlc(judged, tlc, sure, 'CalmSpec');
    if (verdict.fails) differs.push(`${model}: TLC says that one of ${sure.join(', ')} fails with CalmSpec`);
  }
  return differs;
}

const statesOf = ({ steps }: Failure): number => steps.length + 1;

interface TlcVerdict {
  readonly fails: boolean;
  /** The states of its counterexample. */
  readonly length: number;
  readonly counted: string;
}

/** Runs TLC on copies of the modules, so that all of them lie in one folder. */
async function judgedByTlc(
  { opened, algorithm }: JudgedAlgorithm,
  tlc: Tlc,
  asked: readonly Question[],
  specification: string,
): Promise<TlcVerdict> {
  const { modules, root } = opened.spec;
  return withScratch(async (folder, signal) => {
    for (const [name, { lines }] of modules) await writeFile(join(folder, `${name}.tla`), lines.join('\n'));
    const cfg = cfgFor(await readText(algorithm.file.replace(/\.tla$/, '.cfg')), asked, specification);
    await writeFile(join(folder, `${root}.cfg`), cfg);
    const outcome = await checkWithTlc(tlc, root, { cwd: folder, signal });
    const { exitCode, counts, trace } = outcome;
    const fails = exitCode === 12 || exitCode === 13;
    if (!fails && !isComplete(outcome, exitCode))
      throw new SynodError('tlc-failed', `TLC could not check ${root}: ${exitMeaning(exitCode)}`);
    const counted = `${counts?.distinct} states, ${counts?.generated} generated`;
    return { fails, length: trace.length, counted };
  });
}

/** The model's cfg file, where these properties stand in the place of its own. */
function cfgFor(text: string, asked: readonly Question[], specification: string): string {
  const bare = text.replaceAll(/^(?:INVARIANTS?|PROPERT(?:Y|IES)|SPECIFICATION)\b.*\n/gm, '');
  const lines = asked.map((question) => `${isInvariant(question) ? 'INVARIANT' : 'PROPERTY'} ${question}`);
  return [`SPECIFICATION ${specification}`, ...lines, bare].join('\n');
}
