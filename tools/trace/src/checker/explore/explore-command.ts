import { availableParallelism } from 'node:os';
import {
  type CompiledModel,
  compileModel,
  type Engine,
  type EngineExploration,
  type EngineExploreOptions,
  exploreEngine,
  inTime,
  refuseUnavailableFigures,
  type SimulationOptions,
  simulateEngine,
  type TimeLimit,
} from '@synod/compiler/explore';
import type { Project } from '@synod/models/internal';
import { type Config, InputError, thousands } from '@synod/tla';
import { terminalProgress } from '../../terminal/terminal.js';
import { type Checked, type Explored, type ExploreOptions, exitCodeOf } from './explore-result.js';
import { print } from './explore-summary.js';
import { onInterrupt, prepareInterrupt } from './interruption.js';
import type { EarlyChecker, WalkChecker } from './liveness.js';
import { type Opened, openForExploring } from './open-module.js';
import type { SearchPossible } from './possible.js';
import type { Judged } from './postcondition.js';

/**
 * `synod explore MODEL|FILE.tla`: all states of a model, found from the specification's own text, and what the cfg file says of
 * them.
 */
export async function exploreCommand(
  openProject: () => Promise<Project>,
  what: string,
  options: ExploreOptions,
): Promise<number> {
  const started = performance.now();
  prepareInterrupt();
  const { timeout, until } = options;
  refuseMixed(options);
  const check = until === undefined ? options.check : { invariants: false, refinement: false };
  const deadline = timeout === undefined ? undefined : started + timeout * 1000;
  const opened = await openForExploring(openProject, what, options.config, options.library);
  const config = lookedAt(opened.config, check);
  const ofConstants = options.symmetry === true && config.symmetry === undefined;
  const model = compiled({ ...opened, config }, options, ofConstants, deadline);
  refuseUnavailableFigures(model.lowered, config);
  if (until !== undefined) requireTarget(model, opened.root, until);
  const search = await toSearch(opened, options);
  const deadlock = (check.invariants || check.refinement) && model.engine.checkDeadlock;
  // A result in JSON stands alone.
  const onPrint = options.json === true ? console.error : console.log;
  const looked = { invariants: check.invariants, properties: check.refinement, deadlock, until };
  const walkChecker = await walkCheckerFor(model, config, options);
  const early = await earlyCheckerFor(model, options);
  const { found, interrupted } = await untilStopped(deadline, async (limits, onProgress) => {
    const given = { ...limits, check: looked, onPrint };
    const limited = options.limit === undefined ? {} : { limit: options.limit };
    if (options.simulate === true)
      return walk(model.engine, { ...given, onWalks: walkChecker?.onWalks }, options);
    const searched = await exploreEngine(model.engine, {
      ...given,
      steps: hasLoops(model),
      onPartialGraph: early?.onPartialGraph,
      threads: threadsFor(model, options),
      onProgress,
      ...limited,
    });
    return withWholeGraph(model, searched, { ...limits, ...limited });
  });
  const possible = await possibleOf(search, found, options, deadline);
  const liveness =
    walkChecker?.result() ?? early?.violation() ?? (await livenessOf(model, found, options, deadline));
  if (found.ending.type === 'walked' && until === undefined) requireJudged(found, liveness);
  const ending = liveness?.ending ?? found.ending;
  const seconds = (performance.now() - started) / 1000;
  const explored: Explored = {
    opened,
    model,
    found: { ...found, ending },
    liveness,
    check,
    deadlock,
    symmetry: config.symmetry ?? (ofConstants ? 'symmetric constants' : undefined),
    seconds,
    memory: process.resourceUsage().maxRSS * 1024,
    interrupted,
    timeout,
    possible,
    until,
    walked: 'walks' in found ? { walks: found.walks, seed: options.seed ?? 0 } : undefined,
    postconditions: await judged(
      { ...opened, config },
      { ...found, ending },
      { seconds, print: onPrint },
      deadline,
    ),
  };
  await print(explored, options, deadline);
  return exitCodeOf(explored);
}

/** @throws InputError `until` unless `name` is a definition without parameters */
function requireTarget({ engine }: CompiledModel, root: string, name: string): void {
  if (engine.operator(name)?.formals.length === 0) return;
  const message = `--until takes a definition without parameters: ${root} has none that is called ${name}`;
  throw new InputError('until', message);
}

/** Whether there are loops to be searched for: then all steps are kept. */
function hasLoops({ engine, unchecked }: CompiledModel): boolean {
  return unchecked.length > 0 && engine.view === undefined && engine.representative === undefined;
}

/** `--always-possible` needs all states, so a violation must not end its search. */
async function earlyCheckerFor(
  model: CompiledModel,
  { alwaysPossible }: ExploreOptions,
): Promise<EarlyChecker | undefined> {
  if (!hasLoops(model) || alwaysPossible !== undefined) return undefined;
  return (await import('./liveness.js')).earlyChecker();
}

/** @throws InputError `options` for a check that `--simulate` cannot make */
async function walkCheckerFor(
  model: CompiledModel,
  { postconditions = [] }: Config,
  { simulate = false, depth }: ExploreOptions,
): Promise<WalkChecker | undefined> {
  if (!simulate) return undefined;
  if (postconditions.length > 0)
    refuse(
      `--simulate cannot check POSTCONDITION ${postconditions.join(', ')}, which needs all states: remove one of the two`,
    );
  const ofSteps = model.engine.properties.find(({ step }) => step !== undefined);
  if (depth === 1 && ofSteps !== undefined)
    refuse(`--simulate cannot check property ${ofSteps.name} with --depth 1, because it takes no step`);
  return model.unchecked.length === 0 ? undefined : (await import('./liveness.js')).walkChecker(model);
}

/** @throws InputError `options` if random walks found no violation only because they could not check something */
function requireJudged({ distinct }: EngineExploration, liveness: Explored['liveness']): void {
  if (distinct === 0) refuse('--simulate checked nothing: the model has no initial state to start from');
  const [first] = liveness?.unchecked ?? [];
  if (first !== undefined) refuse(`--simulate could not check property ${first.name}: ${first.why}`);
}

async function livenessOf(
  model: CompiledModel,
  found: EngineExploration,
  { unfair }: ExploreOptions,
  deadline: number | undefined,
): Promise<Explored['liveness']> {
  if (model.unchecked.length === 0) return undefined;
  return (await import('./liveness.js')).checkLiveness(model, found, { unfair, deadline });
}

/** Prepares the search for `--always-possible`: wrong names are refused before anything is explored. */
async function toSearch(opened: Opened, options: ExploreOptions): Promise<SearchPossible | undefined> {
  const { alwaysPossible, without = [] } = options;
  if (alwaysPossible !== undefined) return (await import('./possible.js')).possibleSearch(opened, options);
  if (without.length === 0) return undefined;
  throw new InputError('options', '--without is for --always-possible: name that too');
}

/** Searches where all states can be found: a violation does not keep it from that. */
async function possibleOf(
  search: SearchPossible | undefined,
  { ending }: EngineExploration,
  { alwaysPossible: name = '', without = [] }: ExploreOptions,
  deadline: number | undefined,
): Promise<Explored['possible']> {
  if (search === undefined) return undefined;
  if (!['limit', 'memory', 'cancelled', 'error'].includes(ending.type)) return search(deadline);
  const { couldNotTell } = await import('./possible.js');
  return couldNotTell(name, without, 'not all states were explored');
}

/** Of a cfg file what is looked at: what is not checked need not be compiled, nor be supported. */
function lookedAt(config: Config, { invariants, refinement }: Checked): Config {
  return {
    ...config,
    invariants: invariants ? config.invariants : [],
    properties: refinement ? config.properties : [],
    postconditions: invariants || refinement ? (config.postconditions ?? []) : [],
  };
}

function compiled(
  { modules, root, config }: Opened,
  { timeout, memo }: ExploreOptions,
  constantsSymmetry: boolean,
  deadline: number | undefined,
): CompiledModel {
  const done = inTime({ deadline })(() => compileModel({ modules, root, config, constantsSymmetry, memo }));
  if (done !== undefined) return done.value;
  throw new InputError('timeout', `${root}: could not tell: not done after ${timeout} seconds`);
}

/** Threads that are asked for work from the start. Others begin when the search turns out to be long. */
function threadsFor({ threads }: CompiledModel, { workers }: ExploreOptions): ReturnType<typeof threads> {
  if (workers === 0) throw new InputError('options', '--workers must be at least 1.');
  const options = threads(Math.min(workers ?? availableParallelism(), 64));
  return workers === undefined ? options : { ...options, worth: 0 };
}

interface Stopped {
  readonly found: EngineExploration | Walked;
  readonly interrupted: boolean;
}

type Explore = (
  limits: TimeLimit & { readonly signal: AbortSignal },
  onProgress: (progress: { distinct: number; depth: number; queue: number }) => void,
) => Promise<Stopped['found']>;

/** While it works, Ctrl-C and the end of the time stop it; a second Ctrl-C ends the program. */
async function untilStopped(deadline: number | undefined, explore: Explore): Promise<Stopped> {
  const stop = new AbortController();
  let interrupted = false;
  const interrupt = (): void => {
    interrupted = true;
    stop.abort();
  };
  const progress = terminalProgress();
  const end = await onInterrupt(interrupt);
  try {
    const found = await explore(
      { deadline, signal: stop.signal, onInterrupt: interrupt },
      ({ distinct, depth, queue }) =>
        progress(`level ${depth}: ${thousands(distinct)} states, ${thousands(queue)} of them to be expanded`),
    );
    return { found, interrupted };
  } finally {
    end();
    progress.done();
  }
}

/** Evaluates POSTCONDITIONs as TLC does, after a run that has found all states. */
async function judged(
  opened: Opened,
  { ending, distinct, generated, depth, uncounted, registers }: Explored['found'],
  run: { readonly seconds: number; readonly print: (text: string) => void },
  deadline: number | undefined,
): Promise<readonly Judged[]> {
  const { postconditions: names = [] } = opened.config;
  if (names.length === 0) return [];
  const { judgePostconditions, unknown } = await import('./postcondition.js');
  if (ending.type !== 'complete') return names.map((name) => unknown(name, 'not all states were explored'));
  const ended = {
    ...run,
    distinct,
    generated: uncounted === undefined ? generated : undefined,
    depth,
    registers,
  };
  const done = inTime({ deadline })(() => judgePostconditions(opened, names, ended));
  return done?.value ?? names.map((name) => unknown(name, 'there was no time left for it'));
}

/** The result of random walks, in the words of an exploration: `distinct` counts the states on them, each as often as a walk came there. */
interface Walked extends EngineExploration {
  readonly walks: number;
}

/** `--simulate`: random walks instead of all states. */
async function walk(
  engine: Engine,
  given: SimulationOptions,
  { seed, walks, depth }: ExploreOptions,
): Promise<Walked> {
  const { states, ...found } = await simulateEngine(engine, { ...given, seed, walks, depth });
  return { ...found, distinct: states, threads: 1, bytes: 0 };
}

function refuse(message: string): never {
  throw new InputError('options', message);
}

/** @throws InputError `options` for options that do not go together */
function refuseMixed(options: ExploreOptions): void {
  const { simulate = false, alwaysPossible, until, limit, workers, walks, depth } = options;
  if (alwaysPossible !== undefined) {
    if (simulate)
      refuse('--always-possible needs all states, and --simulate does not find them: leave one out');
    if (until !== undefined) refuse('--always-possible and --until ask two questions: ask one at a time');
  }
  if (simulate) {
    if (limit !== undefined)
      refuse('--limit is for a search of all states: --walks and --depth limit --simulate');
    if (workers !== undefined) refuse('--simulate works in one thread: leave --workers out');
    if (walks === 0 || depth === 0) refuse('--walks and --depth must be at least 1');
    return;
  }
  const alone = (['seed', 'walks', 'depth'] as const).find((name) => options[name] !== undefined);
  if (alone !== undefined) refuse(`--${alone} is for random walks: add --simulate`);
}

/**
 * The graph in which loops are searched for. With VIEW or SYMMETRY a state stands for others, and what looks like a loop need not be one:
 * then the states are found once more, without it.
 */
async function withWholeGraph(
  { engine, unchecked }: CompiledModel,
  found: EngineExploration,
  limits: EngineExploreOptions,
): Promise<EngineExploration> {
  const isMerged = engine.view !== undefined || engine.representative !== undefined;
  if (unchecked.length === 0 || !isMerged || found.ending.type !== 'complete') return found;
  const whole = { ...engine, view: undefined, representative: undefined };
  const { graph, left } = await exploreEngine(whole, {
    ...limits,
    check: { invariants: false, properties: false, deadlock: false },
    steps: true,
    // There may be no end of them.
    limit: Math.min(limits.limit ?? Number.POSITIVE_INFINITY, 20_000 + 50 * found.distinct),
  });
  // TLCSet("exit", TRUE) leaves the graph incomplete.
  return graph === undefined || left !== undefined ? found : { ...found, graph };
}
