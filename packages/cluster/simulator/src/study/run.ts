import { seededRandom } from '../simulation/random.js';
import { reduce } from '../simulation/shrink.js';
import { stateKey } from './state-key.js';
import {
  enabledMoves,
  initialStudyState,
  queryResults,
  type StudyMove,
  type StudySystem,
  type StudyWorld,
  successor,
} from './world.js';

/** The properties that the consensus algorithms in `specs/study` can violate. */
export type StudyFailure =
  /** Agreement: two clients received different values. */
  | 'two answers'
  /** Validity: a client received a value that was never proposed. */
  | 'not proposed'
  /** Progress: no client has a result, and none can get one unless a crashed node recovers. */
  | 'no answer';

/** A simulated run of one of the algorithms in `specs/study`. */
export interface StudyRun {
  readonly proposed: readonly string[];
  readonly moves: readonly StudyMove[];
  /** The final state. */
  readonly world: StudyWorld;
}

/** The maximum number of states that `canReturnResult` explores. */
const maxSearchStates = 20_000;

/** Replays a sequence of moves (steps of the algorithm), and skips those that are not enabled. */
export function replayStudy(
  system: StudySystem,
  proposed: readonly string[],
  moves: readonly StudyMove[],
): StudyRun {
  let world = initialStudyState(system, proposed);
  const applied: StudyMove[] = [];
  for (const move of moves) {
    const next = successor(system, world, move);
    if (next === undefined) continue;
    world = next;
    applied.push(move);
  }
  return { proposed, moves: applied, world };
}

/** Whether a run shows the given failure. */
export function hasFailed(system: StudySystem, { world }: StudyRun, failure: StudyFailure): boolean {
  const { answers, proposed } = world;
  if (failure === 'two answers') return answers.length > 1;
  if (failure === 'not proposed') return answers.some((answer) => !proposed.includes(answer));
  return answers.length === 0 && !canReturnResult(system, world);
}

/** Whether a state with a result is reachable without further crashes. */
function canReturnResult(system: StudySystem, world: StudyWorld): boolean {
  const seen = new Set<string>();
  const stack = [world];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (queryResults(system, next).length > 0) return true;
    const key = stateKey(next.states);
    if (seen.has(key)) continue;
    seen.add(key);
    // The search is inconclusive, so do not report a failure.
    if (seen.size > maxSearchStates) return true;
    for (const move of enabledMoves(system, next)) {
      if (move.type !== 'Crash') stack.push(successor(system, next, move) as StudyWorld);
    }
  }
  return false;
}

/**
 * Runs one deterministic simulation, with proposals and moves drawn from the seed. It ends when no move is enabled,
 * agreement is violated, or `maxMoves` is reached.
 */
export function simulateStudy(system: StudySystem, seed: number, maxMoves: number = 40): StudyRun {
  const random = seededRandom(seed);
  const { values } = system.cluster;
  const drawn = values.filter(() => random.below(4) > 0);
  const proposed = drawn.length === 0 ? values.slice(0, 1) : drawn;
  let world = initialStudyState(system, proposed);
  const moves: StudyMove[] = [];
  while (moves.length < maxMoves && world.answers.length < 2) {
    const enabled = enabledMoves(system, world);
    const move = enabled[random.below(Math.max(1, enabled.length))];
    if (move === undefined) break;
    world = successor(system, world, move) as StudyWorld;
    moves.push(move);
  }
  return { proposed, moves, world };
}

/** A shrunk failing run, and the seed that found it. */
export interface StudyFinding extends StudyRun {
  readonly seed: number;
}

/**
 * Tries successive seeds to find the given failure, and shrinks the failing runs. Returns the shortest of up to eight
 * such runs, because shrinking finds only a local minimum.
 */
export function findStudyFailure(
  system: StudySystem,
  failure: StudyFailure,
  seeds: number = 2000,
): StudyFinding | undefined {
  let shortest: StudyFinding | undefined;
  let count = 0;
  for (let seed = 0; seed < seeds && count < 8; seed++) {
    const run = simulateStudy(system, seed);
    if (!hasFailed(system, run, failure)) continue;
    count++;
    const shorter = shrinkRun(system, run, failure);
    if (shortest === undefined || shorter.moves.length < shortest.moves.length)
      shortest = { ...shorter, seed };
  }
  return shortest;
}

function shrinkRun(system: StudySystem, { proposed, moves }: StudyRun, failure: StudyFailure): StudyRun {
  const minimal = reduce(moves, (candidate) => {
    const run = replayStudy(system, proposed, candidate);
    return hasFailed(system, run, failure) ? run.moves : undefined;
  });
  return replayStudy(system, proposed, minimal);
}
