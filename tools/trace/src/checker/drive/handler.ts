import { randomInt } from 'node:crypto';
import type { Conclusion } from '@synod/checklist/internal';
import {
  type DriveOptions,
  generateBehaviours,
  type Model,
  randomBehaviour,
  type SpaceBehaviour,
} from '@synod/conformance';
import {
  type BehaviourChoice,
  type DriveResult,
  Driver,
  driveAll,
  type ExtendedSpace,
  infinityIn,
} from '@synod/conformance/internal';
import { noColours } from '@synod/conformance/text';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import { type Progress, terminalProgress } from '../../terminal/progress.js';
import { writeToStandardOutput } from '../../terminal/write-output.js';
import { coverNoun } from '../generate/options.js';
import { assertSpecificationOptions, openFromOptions } from '../open/specification.js';
import { publishResult, verdictCase } from '../reports/publish.js';
import type { DriveCommandOptions } from './command.js';
import { type Implementation, openImplementation } from './implementation.js';
import { driveText, failurePlace } from './text.js';

/**
 * `synod drive -- COMMAND…`: model-based testing. Drives an implementation through behaviours of a specification. With
 * `--roles`, the implementation is Synod's own Paxos.
 *
 * @param command the program and its arguments; empty with --roles
 * @throws InputError if there is no state graph, or the program does not follow the drive protocol
 */
export async function driveCommand(
  openProject: () => Promise<Project>,
  command: readonly string[],
  options: DriveCommandOptions,
): Promise<Conclusion> {
  assertValidOptions(command, options);
  if (options.replay !== undefined)
    return (await import('./replay.js')).replayCommand(openProject, command, options.replay, options);
  const progress = terminalProgress();
  try {
    progress('loading the state graph');
    const model = await openFromOptions(openProject, options);
    progress('generating behaviours');
    const selection = chooseBehaviours(model, options);
    const implementation = await openImplementation(openProject, command, options);
    const result = await run(model, implementation, selection, options, progress);
    const { report, covered } = result;
    const { conclusion } = result;
    progress.done();
    for (const warning of report.warnings) console.error(`synod: warning: ${warning}`);
    const { unbounded }: ExtendedSpace = model.space;
    const coverage = {
      reached: covered,
      total: unbounded === undefined ? model.graph().targets.length : null,
    };
    const { description, seed } = selection;
    const { verdict: _, ...fields } = report;
    const text =
      options.json === true
        ? conclusionJson(conclusion, {
            ...fields,
            unchecked: conclusion.unchecked,
            ...(seed === undefined ? {} : { seed }),
            graphSteps: coverage,
          })
        : driveText(conclusion, report, description, coverage, colours(options.color));
    await writeToStandardOutput([`${text}\n`]);
    await publishResult('drive', conclusion, options, {
      cases: () => [
        verdictCase(report.against, conclusion, {
          text: driveText(conclusion, report, description, coverage, noColours),
          seconds: process.uptime(),
          place: failurePlace(report) ?? { file: options.spec },
        }),
      ],
    });
    return conclusion;
  } finally {
    progress.done();
  }
}

async function run(
  model: Model,
  implementation: Implementation,
  selection: BehaviourSelection,
  { refusals, shrink, hiddenVariables, snapshot, maxStates, allow, deny }: DriveCommandOptions,
  progress: Progress,
): Promise<DriveResult> {
  const { adapter } = implementation;
  const total = snapshot === true ? '' : ` of ${selection.count}`;
  const options: DriveOptions = {
    refusals,
    shrink,
    hiddenVariables,
    allow,
    deny,
    onProgress: (counts) => progress(`behaviour ${counts.behaviours}${total}, ${counts.steps} steps`),
    onFailure: (message) => progress(`shrinking: ${message}`),
  };
  try {
    return await (snapshot === true
      ? new Driver(model, adapter, options).search({ limit: maxStates, limitName: '--max-states' })
      : driveAll(model, adapter, selection, options));
  } finally {
    await implementation.close();
  }
}

function assertValidOptions(command: readonly string[], options: DriveCommandOptions): void {
  assertValidImplementation(command, options);
  assertValidSnapshot(options);
  const { cover, maxLength, random, seed, length } = options;
  assertSpecificationOptions(options);
  const choosesSteps = (cover ?? maxLength ?? random) !== undefined || !options.refusals || !options.shrink;
  if (options.replay !== undefined && choosesSteps)
    rejectOptions(
      '--cover, --max-length, --random, --no-refusals and --no-shrink cannot be used with --replay',
    );
  if (options.replay !== undefined && options.hiddenVariables !== undefined)
    rejectOptions('--hidden-variables cannot be used with --replay');
  if (random !== undefined && (cover ?? maxLength) !== undefined)
    rejectOptions('--cover and --max-length cannot be used with --random');
  if (random === undefined && (seed ?? length) !== undefined)
    rejectOptions('--seed and --length require --random');
}

function assertValidSnapshot(options: DriveCommandOptions): void {
  const { snapshot, maxStates, cover, maxLength, random, replay, roles } = options;
  if (snapshot !== true && maxStates !== undefined) rejectOptions('--max-states requires --snapshot');
  if (snapshot === true && (cover ?? maxLength ?? random ?? replay ?? roles) !== undefined)
    rejectOptions('--cover, --max-length, --random, --replay and --roles cannot be used with --snapshot');
}

function assertValidImplementation(command: readonly string[], options: DriveCommandOptions): void {
  const { roles, restart, model, graph, timeout } = options;
  if (roles !== true) {
    if (restart === true)
      rejectOptions('--restart requires --roles: an external program must restart itself');
    if (command.length === 0) rejectOptions('specify the program to test after --, or use --roles');
    return;
  }
  if (command.length > 0) rejectOptions('specify either a program or --roles, not both');
  if (graph !== undefined || model === undefined)
    rejectOptions('--roles requires a Paxos model, such as --model MCPaxosTiny');
  if (timeout !== undefined)
    rejectOptions('--timeout cannot be used with --roles: it applies only to an external program');
}

const defaultRandomLength = 40;

interface BehaviourSelection extends BehaviourChoice {
  readonly behaviours: Iterable<SpaceBehaviour>;
  readonly count: number;
  /** How the behaviours were generated, for the report. */
  readonly description: string;
  /** The seed that reproduces random behaviours. */
  readonly seed?: number;
}

/** Generates behaviours that cover the graph, or random ones with `--random`. */
function chooseBehaviours(model: Model, options: DriveCommandOptions): BehaviourSelection {
  const { random, cover = 'steps', maxLength } = options;
  if (options.snapshot === true) {
    // The search chooses its own behaviours, but needs the complete graph.
    graphToCover(model);
    return { behaviours: [], count: 0, description: "replayed to search the program's states" };
  }
  if (random === undefined) {
    const generated = generateBehaviours(graphToCover(model), { cover, maxLength });
    const { behaviours, covered, total } = generated;
    const extent = covered < total ? `${covered} of ${total}` : 'all';
    const flags = [
      ...(cover === 'steps' ? [] : [`--cover ${cover}`]),
      ...(covered < total && maxLength !== undefined ? [`--max-length ${maxLength}`] : []),
    ];
    return {
      behaviours,
      limit: flags.length === 0 ? undefined : ['option', `left out by ${flags.join(' ')}`],
      count: behaviours.length,
      description: `generated to cover ${extent} ${coverNoun(cover)}`,
    };
  }
  const seed = options.seed ?? randomInt(2 ** 31);
  const length = options.length ?? defaultRandomLength;
  const description = `generated at random; reproduce with --random ${random} --seed ${seed} --length ${length}`;
  const behaviours = randomBehaviours(model, random, seed, length);
  return { behaviours, limit: ['simulation'], count: random, description, seed };
}

/** @throws InputError `limit` if the model has no complete state graph */
function graphToCover(model: Model): ReturnType<Model['graph']> {
  try {
    return model.graph();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    const infinity = infinityIn(error);
    const message =
      infinity === undefined
        ? `${error.message.replace(/, or raise the limit\.$/, '')}, or --random, which needs no state graph.`
        : `cannot enumerate the steps of ${model.name}: ${infinity}. Substitute a finite set in the cfg file.`;
    throw new InputError('limit', message, error.place, { cause: error });
  }
}

/** Generates behaviours lazily and deterministically from the seed. */
function* randomBehaviours(
  { space }: Model,
  count: number,
  seed: number,
  length: number,
): Generator<SpaceBehaviour> {
  const next = seededRandom(seed);
  for (let i = 0; i < count; i++) yield randomBehaviour(space, length, next);
}

/** Returns a seeded generator of integers below a bound (32-bit SplitMix; Steele, Lea and Flood 2014). */
function seededRandom(seed: number): (bound: number) => number {
  let state = seed >>> 0;
  return (bound) => {
    state = (state + 0x9e3779b9) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return ((mixed ^ (mixed >>> 16)) >>> 0) % bound;
  };
}
