// Runs the learner's nodes together, in seeded runs with faults, and shortens a run that fails.
import { wideRandom } from '@synod/compiler/internal';
import { Rejection } from '../exercise.js';
import type { Failure, RunLog } from './run-log.js';

/** A simulated system. Its methods throw a Rejection at a fault that a trace would not show. */
export interface World<Move> {
  readonly log: RunLog;
  /** Picks a move, which may turn out not to be enabled. */
  randomMove(pick: Pick): Move;
  /** Does nothing if the move is not enabled. */
  apply(move: Move): void;
  /** Ends the faults, and requires progress. */
  settle(): void;
}

export type Pick = <T>(choices: readonly T[]) => T | undefined;

export interface Outcome<W> {
  readonly world: W;
  readonly failure: Failure | undefined;
}

export const runCount: number = 500;
const maxMoves = 120;

/** Plays a run. The kit's finding comes first, because it is the cause of any later one. */
export async function play<W extends World<unknown>>(world: W, run: (world: W) => void): Promise<Outcome<W>> {
  let failure: Failure | undefined;
  try {
    run(world);
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    failure = { message: error.message, line: error.grade.line, steps: world.log.steps.length };
  }
  return { world, failure: (await world.log.violation()) ?? failure };
}

/** Plays the run of a seed. If it fails, leaves out each move without which it still does. */
export async function seededRun<Move, W extends World<Move>>(
  create: () => W & World<Move>,
  seed: number,
): Promise<Outcome<W>> {
  const random = wideRandom(seed, 'walks');
  const pick: Pick = (choices) => choices[Math.floor(random() * choices.length)];
  let moves: Move[] = [];
  let outcome = await play(create(), (world) => {
    while (moves.length < maxMoves) {
      const move = world.randomMove(pick);
      moves.push(move);
      world.apply(move);
    }
    world.settle();
  });
  for (let index = moves.length - 1; index >= 0 && outcome.failure !== undefined; index--) {
    const fewer = moves.toSpliced(index, 1);
    const shorter = await play(create(), (world) => {
      for (const move of fewer) world.apply(move);
      world.settle();
    });
    if (shorter.failure === undefined) continue;
    // `settle` may take more steps than the move that was left out.
    if (shorter.failure.steps <= outcome.failure.steps) outcome = shorter;
    moves = fewer;
    index = moves.length;
  }
  return outcome;
}

/** @throws Rejection with the first run that fails */
export async function assertRunsPass<Move>(create: (seed: number) => World<Move>): Promise<void> {
  for (let seed = 1; seed <= runCount; seed++) {
    const { world, failure } = await seededRun(() => create(seed), seed);
    if (failure === undefined) continue;
    const steps = world.log.steps.slice(0, failure.steps).map((step, index) => `  ${index + 1}. ${step}`);
    const run = steps.length === 0 ? [] : ['In this run:', ...steps];
    throw new Rejection([failure.message, ...run].join('\n'), { line: failure.line, seed });
  }
}
