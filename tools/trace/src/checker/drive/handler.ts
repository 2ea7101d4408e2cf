import { randomInt } from 'node:crypto';
import {
  type DriveReport,
  driveBehaviours,
  generateBehaviours,
  type Model,
  randomBehaviour,
  type SpaceBehaviour,
} from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { colours, type Progress, terminalProgress } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-frame.js';
import { writeToStandardOutput } from '../../terminal/write-output.js';
import { openNamed, refuse, refuseCombinations as refuseOptions } from '../open/specification.js';
import type { DriveCommandOptions } from './command.js';
import { type Implementation, openImplementation } from './implementation.js';
import { driveText } from './text.js';

/**
 * `synod drive -- COMMAND…`: runs an implementation through behaviours of a specification. `synod drive --roles`: the roles
 * of the project.
 *
 * @param command the program and its arguments: none with --roles
 * @returns the exit code: 1 if it diverges, else 0
 * @throws InputError if there is no graph, or the program is no such implementation
 */
export async function driveCommand(
  openProject: () => Promise<Project>,
  command: readonly string[],
  options: DriveCommandOptions,
): Promise<0 | 1> {
  refuseCombinations(command, options);
  const progress = terminalProgress();
  try {
    progress('reading the graph');
    const model = await openNamed(openProject, options);
    progress('finding behaviours');
    const chosen = chooseBehaviours(model, options);
    const taken = new Set<string>();
    const implementation = await openImplementation(openProject, command, options);
    const report = await run(model, implementation, chosen, options, progress, taken);
    progress.done();
    for (const warning of report.warnings) console.error(`synod: warning: ${warning}`);
    const reached = { reached: taken.size, total: model.graph().targets.length };
    const { how, seed } = chosen;
    const exitCode = report.failure === undefined ? 0 : 1;
    const text =
      options.json === true
        ? resultJson(exitCode, { ...report, ...(seed === undefined ? {} : { seed }), graphSteps: reached })
        : driveText(report, how, reached, colours(options.color));
    await writeToStandardOutput([`${text}\n`]);
    return exitCode;
  } finally {
    progress.done();
  }
}

/** @param taken is filled with the steps that were surely taken */
async function run(
  model: Model,
  implementation: Implementation,
  { behaviours, count }: Chosen,
  { refusals, shrink }: DriveCommandOptions,
  progress: Progress,
  taken: Set<string>,
): Promise<DriveReport> {
  try {
    return await driveBehaviours(model, implementation.adapter, behaviours, {
      refusals,
      shrink,
      onProgress: (soFar) => progress(`behaviour ${soFar.behaviours} of ${count}, ${soFar.steps} steps`),
      onFailure: (message) => progress(`making it shorter: ${message}`),
      onStep: (from, { label, to }) => void taken.add(`${from} ${to} ${label.key}`),
    });
  } finally {
    await implementation.close();
  }
}

function refuseCombinations(command: readonly string[], options: DriveCommandOptions): void {
  refuseImplementations(command, options);
  const { cover, maxLength, random, seed, length } = options;
  refuseOptions(options);
  if (random !== undefined && (cover ?? maxLength) !== undefined)
    refuse('--cover and --max-length are for behaviours that cover the graph, --random for those by chance');
  if (random === undefined && (seed ?? length) !== undefined)
    refuse('--seed and --length are for behaviours by chance: say how many with --random');
}

function refuseImplementations(command: readonly string[], options: DriveCommandOptions): void {
  const { roles, restart, model, graph, timeout } = options;
  if (roles !== true) {
    if (restart === true) refuse('--restart is for --roles: a program must restart itself');
    if (command.length === 0) refuse('name the program to test after --, or give --roles');
    return;
  }
  if (command.length > 0) refuse('give either a program or --roles, not both');
  if (graph !== undefined || model === undefined)
    refuse('--roles needs a model of Paxos, such as --model MCPaxosTiny');
  if (timeout !== undefined) refuse('--timeout is for a program: the roles answer at once');
}

/** How many steps a behaviour by chance has, if nothing is said. */
const usualLength = 40;

/** Behaviours, and how they came about. */
interface Chosen {
  readonly behaviours: Iterable<SpaceBehaviour>;
  readonly count: number;
  /** How they were made, for people. */
  readonly how: string;
  /** The seed from which random behaviours can be made again. */
  readonly seed?: number;
}

/** The behaviours that options ask for: those that cover the graph, or some by chance. */
function chooseBehaviours(model: Model, options: DriveCommandOptions): Chosen {
  const { random, cover = 'steps', maxLength } = options;
  if (random === undefined) {
    const generated = generateBehaviours(model.graph(), { cover, maxLength });
    const { behaviours, covered, total } = generated;
    const missing = covered < total ? `, ${covered} of ${total} of them` : '';
    return { behaviours, count: behaviours.length, how: `that cover the ${cover}${missing}` };
  }
  const seed = options.seed ?? randomInt(2 ** 31);
  const length = options.length ?? usualLength;
  const how = `by chance: to have them again, give --random ${random} --seed ${seed} --length ${length}`;
  return { behaviours: byChance(model, random, seed, length), count: random, how, seed };
}

/** Each is made when it is asked for; they follow from the seed. */
function* byChance({ space }: Model, count: number, seed: number, length: number): Generator<SpaceBehaviour> {
  const next = chance(seed);
  for (let i = 0; i < count; i++) yield randomBehaviour(space, length, next);
}

/** Whole numbers below a bound that follow from a seed (Steele, Lea, Flood 2014: the mixing of SplitMix, in 32 bits). */
function chance(seed: number): (bound: number) => number {
  let state = seed >>> 0;
  return (bound) => {
    state = (state + 0x9e3779b9) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return ((mixed ^ (mixed >>> 16)) >>> 0) % bound;
  };
}
