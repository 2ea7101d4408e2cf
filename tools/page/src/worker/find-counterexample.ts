import { describeCheck } from '@synod/checklist/internal';
import type { Progress } from '@synod/explorer';
import { checkLoadedModel, type Host, type LoadedRun, otherWarnings } from '@synod/explorer/internal';
import { type Config, formatError, key, parseConfig } from '@synod/tla';
import { counted, excerptOf, thousands } from '@synod/tla/internal';
import { toBehaviour } from '../describe/check-result.js';
import { maxSearchStates } from '../limits.js';
import type { Behaviour, ModelSource, SearchResult } from '../types.js';
import { Explainer } from './explain.js';
import { withModel } from './load.js';

const host: Host = { optionName: (option) => option, aroundSearch: (search) => search() };

/**
 * Searches the model without the guards that are switched off. It then checks the refinements first, because an
 * invariant would often fail earlier, and end the run before the step that has no counterpart.
 */
export async function searchWithout(
  source: ModelSource,
  off: readonly string[],
  onProgress?: (progress: Progress) => void,
): Promise<SearchResult> {
  if (off.length === 0) return findCounterexample(source, onProgress);
  const { weakened, outline } = await Explainer.open(source, off);
  const onlyProperties = [...new Set(outline.levels.flatMap(({ properties }) => properties))];
  const first =
    onlyProperties.length > 0 && (await findCounterexample({ ...weakened, onlyProperties }, onProgress));
  return first && first.verdict === 'violated' ? first : findCounterexample(weakened, onProgress);
}

/**
 * Runs the checker of `synod explore`, in this thread.
 *
 * @throws InputError if the model does not compile
 */
export async function findCounterexample(
  model: ModelSource,
  onProgress?: (progress: Progress) => void,
  maxStates: number = maxSearchStates,
): Promise<SearchResult> {
  const goal = model.alwaysPossible;
  const options = { maxStates, onProgress, alwaysPossible: goal === undefined ? undefined : { name: goal } };
  const run = await withModel(model, (source) =>
    checkLoadedModel({
      source,
      options,
      host: { ...host, checksOnlyCfg: model.onlyProperties !== undefined },
      processors: 1,
      startTime: performance.now(),
      deadline: undefined,
    }),
  );
  const { conclusion, result } = run;
  const behaviour = toBehaviour(result);
  const { verdict } = conclusion;
  return {
    ...behaviour,
    verdict,
    summary:
      verdict === 'passed' ? passedText(run, parseConfig(model.cfg)) : failureText(run, behaviour, maxStates),
    excerpt: result.verdict === 'inconclusive' ? result.error && excerptOf(result.error.place) : undefined,
    unchecked: conclusion.unchecked,
    warnings: otherWarnings(run),
  };
}

/** A pass holds for these values only. A model value that stands for itself says nothing. */
function constantsText({ constants, substitutions }: Config): string {
  const assignments = [
    ...Object.entries(constants).flatMap(([name, value]) =>
      key(value) === name ? [] : `${name} = ${key(value)}`,
    ),
    ...substitutions.map(({ constant, operator }) => `${constant} <- ${operator}`),
  ];
  return assignments.length === 0 ? '' : ` Constants: ${assignments.join(', ')}.`;
}

function passedText({ conclusion, result, search }: LoadedRun, config: Config): string {
  const { stats, symmetry } = result;
  const checks = conclusion.passed.filter(({ kind }) => kind !== 'search' && kind !== 'assumption');
  const assumptions = conclusion.passed.filter(({ kind }) => kind === 'assumption').length;
  const names = [
    ...(assumptions === 0 ? [] : [counted(assumptions, 'assumption')]),
    ...checks.map((check) =>
      check.kind === 'always-possible' ? `that ${check.name} stays reachable` : describeCheck(check),
    ),
  ];
  const noCheck =
    result.unchecked.length === 0 ? 'The cfg file lists nothing to check.' : 'No check was completed.';
  const listed = names.length === 0 ? noCheck : `Checked: ${names.join(', ')}.`;
  const checked = listed + constantsText(config);
  if (search?.hasVariables === false)
    return `No violation found. The specification has no variables. ${checked}`;
  if ((search?.left ?? 0) > 0)
    return `No violation found in ${counted(stats.states, 'state')}, after which the model stopped the search. ${checked}`;
  const reduction = symmetry === undefined ? '' : `, up to the symmetry ${symmetry}`;
  return `No violation found in the whole model (${counted(stats.states, 'state')}${reduction}). ${checked}`;
}

function failureText({ result }: LoadedRun, { violation, states }: Behaviour, maxStates: number): string {
  if (violation !== undefined) {
    const { headline, loop } = violation;
    if (loop !== undefined) return `${headline} The counterexample is an infinite behaviour.`;
    if (states.length === 0) return headline;
    return states.length === 1
      ? `${headline} The counterexample is an initial state.`
      : `${headline} A shortest counterexample has ${counted(states.length - 1, 'step')}.`;
  }
  if (result.verdict === 'inconclusive' && result.error !== undefined) {
    const where = states.length === 0 ? '' : ` after ${counted(states.length - 1, 'step')}`;
    return `Inconclusive: evaluation failed${where}: ${formatError(result.error)}`;
  }
  if (result.reason === 'max-states')
    return `Inconclusive: the search stopped at its limit of ${thousands(maxStates)} states. "synod explore" has no such limit.`;
  if (result.reason === 'no-initial-state') return 'Inconclusive: the model has no states.';
  if (result.reason === 'undecided') return 'Inconclusive: some checks could not be decided.';
  return `Inconclusive: ${result.message.replace(`${result.model}: `, '')}.`;
}
