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

/** A model whose `LiveSpec` is checked: `specs/<name>.tla` and its cfg file. */
interface LiveEntry {
  readonly name: string;
  /** The module that it instantiates. */
  readonly module: string;
}

/** For each module, builds the liveness claim from the explored model. */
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

/** Each module with a claim has one liveness model. */
const liveModels: readonly LiveEntry[] = Object.keys(claims).map((module) => ({
  name: `MC${module}Live`,
  module,
}));

/** A model instantiated from its cfg file. */
export interface LiveModel {
  readonly entry: LiveEntry;
  /** The path and the text of the cfg file. */
  readonly file: string;
  readonly text: string;
  readonly system: TransitionSystem;
  /** The constants of the module. */
  readonly constants: Constants;
  /** The model's own constants: `LiveBallot` and `LiveQuorum`, if its `LiveSpec` has parameters. */
  readonly parameters: Constants;
}

/**
 * Selects the named models, or all models if there are no names.
 *
 * @throws InputError for an unknown name, suggesting the closest one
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
 * @throws InputError if the file is unreadable, or its constants do not match the specification
 */
export async function openLiveModel(project: Project, entry: LiveEntry): Promise<LiveModel> {
  const { file, text } = await readCfg(project, entry);
  return inFile(file, () => {
    const config = parseConfig(text, file);
    const { constants, parameters } = splitConstants(config);
    const system = instantiate(transcriptionOf(entry.module).specification, constants);
    return { entry, file, text, system, constants, parameters };
  });
}

/**
 * Explores a model exhaustively and builds its liveness claim.
 *
 * @param onProgress called periodically with the number of states found
 * @throws InputError if `LiveBallot` or `LiveQuorum` is invalid
 */
export function buildClaim(model: LiveModel, onProgress: (states: number) => void): LivenessClaim {
  const { entry, file, system } = model;
  const claim = claims[entry.module];
  if (claim === undefined) throw new Error(`nothing is claimed of ${entry.module}`);
  const exploration = explore(system, { onProgress });
  return inFile(file, () => claim(model, exploration));
}

/**
 * Returns the model's cfg text with the constant `Dropped` set to one conjunct.
 *
 * @param name the conjunct, or undefined to leave the text unchanged
 */
function cfgWithDropped({ text, file }: Pick<LiveModel, 'text' | 'file'>, name: string | undefined): string {
  if (name === undefined) return text;
  const changed = text.replace(
    /\bDropped(\s*)=(\s*)\{\s*\}/,
    (_, before: string, after: string) => `Dropped${before}=${after}{"${name}"}`,
  );
  const { Dropped } = parseConfig(changed, file).constants;
  if (Dropped === undefined || key(Dropped) !== `{"${name}"}`)
    throw invalidDroppedError(parseConfig(text, file));
  return changed;
}

function splitConstants(config: Config): Pick<LiveModel, 'constants' | 'parameters'> {
  const { Dropped, ...others } = constantsOf(config);
  if (!(Dropped instanceof TlaSet) || Dropped.size > 0) throw invalidDroppedError(config);
  const [parameters, constants] = [true, false].map((isParameter) =>
    Object.fromEntries(Object.entries(others).filter(([name]) => name.startsWith('Live') === isParameter)),
  ) as [Constants, Constants];
  return { parameters, constants };
}

function invalidDroppedError({ places }: Config): InputError {
  const message = 'must have the line Dropped = {}; what is dropped in each run is filled in there';
  return new InputError('dropped', message, places.get('Dropped'));
}

/** A row of a model's table: the explorer's verdict, and TLC's if it was run. */
export interface LiveRow extends LivenessRow {
  readonly tlc: TlcVerdict | undefined;
}

/** The result for one model. */
export interface LiveResult {
  readonly model: LiveModel;
  readonly graph: StateGraph;
  readonly rows: readonly LiveRow[];
  /** The explorer's time for the exploration and the lasso search. */
  readonly seconds: number;
}

/** Whether the row has the expected verdict, and TLC agrees if it was run. */
export function asClaimed({ expected, verdict, tlc }: LiveRow): boolean {
  if (tlc === undefined) return expected;
  // TLC stops at the first lasso, so its state count is complete only if the property holds.
  return expected && tlc.holds === verdict.holds && (!tlc.holds || tlc.states === verdict.states);
}

/** Returns 0 if every row of every model is as claimed, otherwise 1. */
export function liveExitCode(results: readonly LiveResult[]): 0 | 1 {
  return results.every(({ rows }) => rows.every(asClaimed)) ? 0 : 1;
}

/** TLC's verdict on a model's `Success`. */
export type TlcVerdict = {
  readonly exitCode: number;
  readonly seconds: number;
} & (
  | { readonly holds: true; readonly states: number }
  /** `length` is the number of states in the lasso. */
  | { readonly holds: false; readonly length: number }
);

/**
 * Runs TLC on a model with at most one conjunct dropped.
 *
 * @throws SynodError if TLC reaches no verdict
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
    await writeFile(cfg, cfgWithDropped(model, dropped));
    const outcome = await checkWithTlc(tlc, model.entry.name, { cwd: project.specs, signal, cfg });
    const { exitCode } = outcome;
    const common = { exitCode, seconds: (performance.now() - start) / 1000 };
    if (isComplete(outcome, exitCode)) {
      return { ...common, holds: true, states: outcome.counts?.distinct ?? 0 };
    }
    if (exitCode !== 13) {
      const reason = outcome.errors[0]?.replaceAll(/\s+/g, ' ') ?? '';
      const summary = `TLC could not check ${model.entry.name} (${exitMeaning(exitCode)})`;
      throw new SynodError('tlc-failed', reason === '' ? summary : `${summary}: ${reason}`);
    }
    // TLC prints the lasso's stuttering step or back edge as if it were another state.
    const length = outcome.trace.filter((state) => !/^\d+: (Stuttering|Back to state)/.test(state)).length;
    return { ...common, holds: false, length };
  });
}
