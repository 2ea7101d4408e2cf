import { closestMatch } from '@synod/conformance/internal';
import {
  checkLiveness,
  consensusClaim,
  type LivenessClaim,
  type LivenessRow,
  multiPaxosClaim,
  paxosClaim,
} from '@synod/liveness';
import {
  type Constants,
  type Exploration,
  explore,
  instantiate,
  type StateGraph,
  type TransitionSystem,
} from '@synod/spec';
import { type Config, InputError, key, parseConfig, TlaSet } from '@synod/tla';
import { constantsOf, readCfg, withErrorFile } from './model.js';
import type { Project } from './project.js';
import { transcriptionOf } from './transcriptions.js';

/** A model whose `LiveSpec` is checked: `specs/<name>.tla` and its cfg file. */
export interface LivenessModelEntry {
  readonly name: string;
  /** The module that the model instantiates. */
  readonly module: string;
}

/** For each module, builds its liveness claim (the property and its assumptions) from the explored model. */
const claims: {
  readonly [module: string]: (model: LivenessModel, exploration: Exploration<unknown>) => LivenessClaim;
} = {
  Consensus: (_, exploration) => consensusClaim(exploration),
  Paxos({ system, constants, parameters: { LiveBallot, LiveQuorum } }, exploration) {
    return paxosClaim({ system, exploration, constants, LiveBallot, LiveQuorum });
  },
  MultiPaxos({ system, constants, parameters: { LiveBallot, LiveQuorum } }, exploration) {
    return multiPaxosClaim({ system, exploration, constants, LiveBallot, LiveQuorum });
  },
};

/** Each module in `claims` has one liveness model. */
const livenessModels: readonly LivenessModelEntry[] = Object.keys(claims).map((module) => ({
  name: `MC${module}Live`,
  module,
}));

/** A model instantiated from its cfg file. */
export interface LivenessModel {
  readonly entry: LivenessModelEntry;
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
export function chooseLivenessModels(names: readonly string[]): readonly LivenessModelEntry[] {
  if (names.length === 0) return livenessModels;
  return names.map((name) => {
    const model = livenessModels.find((candidate) => candidate.name === name);
    if (model !== undefined) return model;
    const known = livenessModels.map((candidate) => candidate.name);
    const suggestion = closestMatch(name, known);
    const hint = suggestion === undefined ? `expected ${known.join(' or ')}` : `did you mean ${suggestion}?`;
    throw new InputError('unknown-model', `unknown liveness model ${name}; ${hint}`);
  });
}

/**
 * Reads a model's cfg file.
 *
 * @throws InputError if the file is unreadable, or its constants do not match the specification
 */
export async function openLivenessModel(project: Project, entry: LivenessModelEntry): Promise<LivenessModel> {
  const { file, text } = await readCfg(project, entry);
  return withErrorFile(file, () => {
    const config = parseConfig(text, file);
    const { constants, parameters } = splitConstants(config);
    const system = instantiate(transcriptionOf(entry.module).specification, constants);
    return { entry, file, text, system, constants, parameters };
  });
}

/** The result of checking a model's liveness claim. */
export interface CheckedLivenessModel {
  readonly graph: StateGraph;
  /** One verdict for the whole `LiveSpec`, and one for each variant that omits a single conjunct. */
  readonly rows: readonly LivenessRow[];
}

/**
 * Explores a model exhaustively and checks its liveness claim.
 *
 * @param onProgress called periodically with the number of states found
 * @throws InputError if `LiveBallot` or `LiveQuorum` is invalid
 */
export function checkLivenessModel(
  model: LivenessModel,
  onProgress: (states: number) => void,
): CheckedLivenessModel {
  const { entry, file, system } = model;
  const buildClaim = claims[entry.module];
  if (buildClaim === undefined) throw new Error(`no liveness property is defined for ${entry.module}`);
  const exploration = explore(system, { onProgress });
  const claim = withErrorFile(file, () => buildClaim(model, exploration));
  return { graph: claim.graph, rows: checkLiveness(claim) };
}

/**
 * Returns the model's cfg text with the constant `Dropped` set so that `LiveSpec` omits one conjunct.
 *
 * @param name the conjunct, or undefined to leave the text unchanged
 */
export function cfgDroppingConjunct(
  { text, file }: Pick<LivenessModel, 'text' | 'file'>,
  name: string | undefined,
): string {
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

function splitConstants(config: Config): Pick<LivenessModel, 'constants' | 'parameters'> {
  const { Dropped, ...rest } = constantsOf(config);
  if (!(Dropped instanceof TlaSet) || Dropped.size > 0) throw invalidDroppedError(config);
  const [parameters, constants] = [true, false].map((isParameter) =>
    Object.fromEntries(Object.entries(rest).filter(([name]) => name.startsWith('Live') === isParameter)),
  ) as [Constants, Constants];
  return { parameters, constants };
}

function invalidDroppedError({ places }: Config): InputError {
  const message = 'must contain the line Dropped = {}; each run fills in the conjunct that it drops';
  return new InputError('dropped', message, places.get('Dropped'));
}
