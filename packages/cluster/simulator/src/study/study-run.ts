import { randomFrom } from '../simulation/seeded-random.js';
import { reduce } from '../simulation/shrink-schedule.js';
import {
  answersIn,
  moved,
  movesFrom,
  openStudy,
  type StudyMove,
  type StudySystem,
  type StudyWorld,
} from './study-world.js';

/** The ways in which an algorithm of the study can fail. */
export type StudyFailure =
  /** Two clients got different answers. */
  | 'two answers'
  /** A client got a value that nobody had proposed. */
  | 'not proposed'
  /** Nobody has an answer, and nobody can ever get one unless a crashed node comes back. */
  | 'no answer';

/** A run of an algorithm. */
export interface StudyRun {
  readonly proposed: readonly string[];
  readonly moves: readonly StudyMove[];
  /** The state in which it ends. */
  readonly world: StudyWorld;
}

/** More states than this are not looked through for an answer. */
const mostStates = 20_000;

/** Repeats moves. Those that are impossible are left out. */
export function replayStudy(
  system: StudySystem,
  proposed: readonly string[],
  moves: readonly StudyMove[],
): StudyRun {
  let world = openStudy(system, proposed);
  const taken: StudyMove[] = [];
  for (const move of moves) {
    const next = moved(system, world, move);
    if (next === undefined) continue;
    world = next;
    taken.push(move);
  }
  return { proposed, moves: taken, world };
}

/** Whether a run has failed in a way. */
export function hasFailed(system: StudySystem, { world }: StudyRun, failure: StudyFailure): boolean {
  const { answers, proposed } = world;
  if (failure === 'two answers') return answers.length > 1;
  if (failure === 'not proposed') return answers.some((answer) => !proposed.includes(answer));
  return answers.length === 0 && !canAnswer(system, world);
}

/** Whether somebody can still get an answer without any further crash. */
function canAnswer(system: StudySystem, world: StudyWorld): boolean {
  const seen = new Set<string>();
  const left = [world];
  for (let next = left.pop(); next !== undefined; next = left.pop()) {
    if (answersIn(system, next).length > 0) return true;
    const text = JSON.stringify([...next.states]);
    if (seen.has(text)) continue;
    seen.add(text);
    // There are too many states to say that none of them has an answer.
    if (seen.size > mostStates) return true;
    for (const move of movesFrom(system, next)) {
      if (move.type !== 'Crash') left.push(moved(system, next, move) as StudyWorld);
    }
  }
  return false;
}

/** One run: what clients propose, and what happens, come from the seed. It ends when nothing more can happen, or with a failure. */
export function simulateStudy(system: StudySystem, seed: number, most: number = 40): StudyRun {
  const random = randomFrom(seed);
  const { values } = system.cluster;
  const drawn = values.filter(() => random.below(4) > 0);
  const proposed = drawn.length === 0 ? values.slice(0, 1) : drawn;
  let world = openStudy(system, proposed);
  const moves: StudyMove[] = [];
  while (moves.length < most && world.answers.length < 2) {
    const possible = movesFrom(system, world);
    const move = possible[random.below(Math.max(1, possible.length))];
    if (move === undefined) break;
    world = moved(system, world, move) as StudyWorld;
    moves.push(move);
  }
  return { proposed, moves, world };
}

/** A failure that seeds have shown, and the shortest run that has it. */
export interface StudyFinding extends StudyRun {
  readonly seed: number;
}

/**
 * Runs an algorithm with one seed after another until it fails in the given way, and leaves out the moves that do not matter.
 * The shortest of a few findings is taken, because leaving out moves one by one may end at a run that is not the shortest.
 */
export function findStudyFailure(
  system: StudySystem,
  failure: StudyFailure,
  seeds: number = 2000,
): StudyFinding | undefined {
  let found: StudyFinding | undefined;
  let count = 0;
  for (let seed = 0; seed < seeds && count < 8; seed++) {
    const run = simulateStudy(system, seed);
    if (!hasFailed(system, run, failure)) continue;
    count++;
    const shorter = shrunk(system, run, failure);
    if (found === undefined || shorter.moves.length < found.moves.length) found = { ...shorter, seed };
  }
  return found;
}

function shrunk(system: StudySystem, { proposed, moves }: StudyRun, failure: StudyFailure): StudyRun {
  const left = reduce(moves, (fewer) => {
    const run = replayStudy(system, proposed, fewer);
    return hasFailed(system, run, failure) ? run.moves : undefined;
  });
  return replayStudy(system, proposed, left);
}
