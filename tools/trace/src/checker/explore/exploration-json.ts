import { describe } from '@synod/tla';
import { stateJson } from '../../terminal/divergence-json.js';
import { framed } from '../../terminal/json-frame.js';
import { type Alias, labelledLoop } from './counterexample.js';
import {
  type Explanation,
  type Explored,
  exitCodeOf,
  failedAssertion,
  falsePostcondition,
  type Possible,
  uncheckedOf,
  warningsOf,
} from './explore-result.js';
import { checkedNames, insteadOf, outcomeText } from './explore-summary.js';
import type { LivenessEnding, UnfairLoop } from './liveness.js';

/** An exploration for a program. Values of TLA+ are canonical text. */
export function exploredJson(
  explored: Explored,
  { steps, aliases, conjuncts, closing, unmatched }: Explanation,
): string {
  const { opened, model, found, deadlock, symmetry, seconds, memory, until, walked } = explored;
  const { ending } = found;
  const postcondition = falsePostcondition(explored);
  const assertion = failedAssertion(explored);
  return framed(exitCodeOf(explored), {
    ...(until === undefined && ending.type !== 'walked'
      ? {}
      : { verdict: exitCodeOf(explored) === 2 ? 'could not tell' : 'done' }),
    model: opened.root,
    outcome: outcomeOf(explored),
    says: outcomeText(explored),
    ...('name' in ending ? { name: ending.name } : {}),
    ...(postcondition === undefined ? {} : { name: postcondition.name }),
    ...('part' in ending ? { part: ending.part } : {}),
    ...(ending.type === 'error' ? { error: describe(ending.error) } : {}),
    ...(assertion === undefined ? {} : { assertion }),
    ...(until === undefined ? {} : { until }),
    ...(walked === undefined ? {} : { walks: { ...walked, states: found.distinct } }),
    distinct: walked === undefined ? found.distinct : null,
    generated: found.uncounted === undefined ? found.generated : null,
    uncounted: found.uncounted ?? [],
    depth: found.depth,
    checked: { ...checkedNames(explored), deadlock: deadlock && walked === undefined },
    unchecked: uncheckedOf(explored),
    ignored: model.ignored,
    warnings: warningsOf(explored),
    symmetry: symmetry ?? null,
    // There were two ways to hold states once.
    tier: 'values',
    notPacked: null,
    threads: found.threads,
    seconds,
    memory: { states: found.bytes, process: memory },
    instead: insteadOf(explored),
    path: steps.map(({ label, state }, index) => ({
      ...(label === undefined ? {} : { step: label }),
      state: stateJson(state),
      ...(aliases === undefined ? {} : { alias: stateJson((aliases[index] as Alias).shown) }),
    })),
    false: conjuncts,
    ...(unmatched && {
      unmatched: { log: unmatched.log, line: unmatched.line, lines: unmatched.lines, event: unmatched.event },
    }),
    ...('reasons' in ending ? { ...loopJson(ending, closing), reasons: ending.reasons } : {}),
    ...(explored.liveness === undefined || explored.liveness.unfair.length === 0
      ? {}
      : { unfair: explored.liveness.unfair.map((loop) => unfairJson(explored, loop)) }),
    ...(explored.possible === undefined ? {} : { alwaysPossible: possibleJson(explored.possible) }),
  });
}

function outcomeOf({ found: { ending }, possible, postconditions, until }: Explored): string {
  if (postconditions.some(({ verdict }) => verdict === 'false')) return 'postcondition';
  if (ending.type === 'complete' && until !== undefined) return 'unreachable';
  return ending.type === 'complete' && possible?.verdict === 'false' ? 'dead end' : ending.type;
}

function possibleJson({ path, ...possible }: Possible): object {
  return { ...possible, path: path.map(({ label, state }) => ({ step: label, state: stateJson(state) })) };
}

/** A loop that fairness rules out. */
function unfairJson(explored: Explored, loop: UnfairLoop): object {
  const { steps, closing } = labelledLoop(explored.opened, explored.model, loop);
  const { name, backTo, reasons, unfair, alsoNeeded } = loop;
  const path = steps.map(({ label, state }) => ({
    ...(label === undefined ? {} : { step: label }),
    state: stateJson(state),
  }));
  return { name, path, ...loopJson({ backTo }, closing), reasons, unfair, alsoNeeded };
}

/** Where a loop goes on: the number of a state, counted from 1 as in the text, or null where it stays in the last one. */
function loopJson({ backTo }: Pick<LivenessEnding, 'backTo'>, closing: string | undefined): object {
  return { backTo: backTo === undefined ? null : backTo + 1, ...(closing === undefined ? {} : { closing }) };
}
