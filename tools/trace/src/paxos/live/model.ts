import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nearest } from '@synod/conformance/internal';
import {
  consensusClaim,
  type LivenessClaim,
  type LivenessRow,
  multiPaxosClaim,
  paxosClaim,
} from '@synod/liveness';
import { constantsOf, inFile, type Project, readCfg, transcriptionOf } from '@synod/models/internal';
import {
  type Constants,
  type Exploration,
  explore,
  instantiate,
  type StateGraph,
  type TransitionSystem,
} from '@synod/spec';
import { type Config, InputError, isComplete, key, parseConfig, SynodError, TlaSet } from '@synod/tla';
import { exitMeaning, type Tlc } from '@synod/tlc';
import { checkWithTlc, withScratch } from '@synod/tlc/internal';

/** A model whose `LiveSpec` is checked: `specs/<name>.tla` with its cfg file. */
interface LiveEntry {
  readonly name: string;
  /** The module that it is a model of. */
  readonly module: string;
}

/** The claims about each module, once its model is explored. */
const claims: {
  readonly [module: string]: (model: LiveModel, exploration: Exploration<unknown>) => LivenessClaim;
} = {
  Consensus: (_, exploration) => consensusClaim(exploration),
  Paxos({ system, constants, parameters: { LiveBallot, LiveQuorum } }, exploration) {
    return paxosClaim({ system, exploration, constants, LiveBallot, LiveQuorum });
  },
  MultiPaxos({ system, constants, parameters: { LiveBallot, LiveQuorum } }, exploration) {
    return multiPaxosClaim({ system, exploration, constants, LiveBallot, LiveQuorum });
  },
};

/** A module with a claim has one such model. */
const liveModels: readonly LiveEntry[] = Object.keys(claims).map((module) => ({
  name: `MC${module}Live`,
  module,
}));

/** A model, as its cfg file describes it. */
export interface LiveModel {
  readonly entry: LiveEntry;
  /** The cfg file, and what it says. */
  readonly file: string;
  readonly text: string;
  readonly system: TransitionSystem;
  /** The constants of the module. */
  readonly constants: Constants;
  /** Those that only the model has: `LiveBallot` and `LiveQuorum`, if its `LiveSpec` has parameters. */
  readonly parameters: Constants;
}

/**
 * The models of these names, or all.
 *
 * @throws InputError for a name that no model has, with the nearest one that there is
 */
export function chooseLiveModels(names: readonly string[]): readonly LiveEntry[] {
  if (names.length === 0) return liveModels;
  return names.map((name) => {
    const model = liveModels.find((candidate) => candidate.name === name);
    if (model !== undefined) return model;
    const known = liveModels.map((candidate) => candidate.name);
    const suggestion = nearest(name, known);
    const hint = suggestion === undefined ? `there is ${known.join(' and ')}` : `did you mean ${suggestion}?`;
    throw new InputError('unknown-model', `liveness is not checked in a model ${name}; ${hint}`);
  });
}

/**
 * Reads a model's cfg file.
 *
 * @throws InputError if it cannot be read, or its constants do not fit the specification
 */
export async function openLiveModel(project: Project, entry: LiveEntry): Promise<LiveModel> {
  const { file, text } = await readCfg(project, entry);
  return inFile(file, () => {
    const config = parseConfig(text, file);
    const { constants, parameters } = separate(config);
    const system = instantiate(transcriptionOf(entry.module).specification, constants);
    return { entry, file, text, system, constants, parameters };
  });
}

/**
 * Explores a model to its end: what is claimed of it.
 *
 * @param onProgress is called now and then with the number of states found
 * @throws InputError if the ballot or the quorum that it names is of no use
 */
export function claimOf(model: LiveModel, onProgress: (states: number) => void): LivenessClaim {
  const { entry, file, system } = model;
  const claim = claims[entry.module];
  if (claim === undefined) throw new Error(`nothing is claimed of ${entry.module}`);
  const exploration = explore(system, { onProgress });
  return inFile(file, () => claim(model, exploration));
}

/**
 * The cfg file of a model, with the name of a conjunct in its constant `Dropped`.
 *
 * @param name none leaves the file as it is
 */
function dropping({ text, file }: Pick<LiveModel, 'text' | 'file'>, name: string | undefined): string {
  if (name === undefined) return text;
  const changed = text.replace(
    /\bDropped(\s*)=(\s*)\{\s*\}/,
    (_, before: string, after: string) => `Dropped${before}=${after}{"${name}"}`,
  );
  const { Dropped } = parseConfig(changed, file).constants;
  if (Dropped === undefined || key(Dropped) !== `{"${name}"}`) throw badDropped(parseConfig(text, file));
  return changed;
}

function separate(config: Config): Pick<LiveModel, 'constants' | 'parameters'> {
  const { Dropped, ...others } = constantsOf(config);
  if (!(Dropped instanceof TlaSet) || Dropped.size > 0) throw badDropped(config);
  const [parameters, constants] = [true, false].map((own) =>
    Object.fromEntries(Object.entries(others).filter(([name]) => name.startsWith('Live') === own)),
  ) as [Constants, Constants];
  return { parameters, constants };
}

function badDropped({ places }: Config): InputError {
  const message = 'must have the line Dropped = {}; what is dropped in each run is filled in there';
  return new InputError('dropped', message, places.get('Dropped'));
}

/** A row of a model's table: what the explorer says, and what TLC says if it was asked. */
export interface LiveRow extends LivenessRow {
  readonly tlc: TlcVerdict | undefined;
}

/** The result for one model. */
export interface LiveResult {
  readonly model: LiveModel;
  readonly graph: StateGraph;
  readonly rows: readonly LiveRow[];
  /** Of the explorer: exploration and search. */
  readonly seconds: number;
}

/** Whether a row is as claimed, and TLC, if it was asked, says the same. */
export function asClaimed({ expected, verdict, tlc }: LiveRow): boolean {
  if (tlc === undefined) return expected;
  // A lasso ends TLC's search: only where there is none has it counted all states.
  return expected && tlc.holds === verdict.holds && (!tlc.holds || tlc.states === verdict.states);
}

/** The exit code: 0 if every row of every model is as claimed, else 1. */
export function liveExitCode(results: readonly LiveResult[]): 0 | 1 {
  return results.every(({ rows }) => rows.every(asClaimed)) ? 0 : 1;
}

/** TLC's verdict on a model's `Success`. */
export type TlcVerdict = {
  readonly exitCode: number;
  readonly seconds: number;
} & (
  | { readonly holds: true; readonly states: number }
  /** The number of states that its lasso has. */
  | { readonly holds: false; readonly length: number }
);

/**
 * Has TLC check a model with one conjunct dropped, or with none.
 *
 * @throws SynodError if TLC came to no verdict
 */
export async function tlcVerdict(
  tlc: Tlc,
  project: Project,
  model: LiveModel,
  dropped: string | undefined,
): Promise<TlcVerdict> {
  const start = performance.now();
  return withScratch(async (folder, signal) => {
    const cfg = join(folder, `${model.entry.name}.cfg`);
    await writeFile(cfg, dropping(model, dropped));
    const outcome = await checkWithTlc(tlc, model.entry.name, { cwd: project.specs, signal, cfg });
    const { exitCode } = outcome;
    const common = { exitCode, seconds: (performance.now() - start) / 1000 };
    if (isComplete(outcome, exitCode)) {
      return { ...common, holds: true, states: outcome.counts?.distinct ?? 0 };
    }
    if (exitCode !== 13) {
      const reason = outcome.errors[0]?.replaceAll(/\s+/g, ' ') ?? '';
      const what = `TLC could not check ${model.entry.name} (${exitMeaning(exitCode)})`;
      throw new SynodError('tlc-failed', reason === '' ? what : `${what}: ${reason}`);
    }
    // Only that it goes on for ever in its last state is said as if it were one more.
    const length = outcome.trace.filter((state) => !/^\d+: (Stuttering|Back to state)/.test(state)).length;
    return { ...common, holds: false, length };
  });
}
