import {
  type ExplainGuards,
  type ExtendedSpace,
  interruptible,
  type ModelValidation,
  modelSpace,
  type SearchOptions,
  type StateSpace,
  type Trace,
  type TraceValidator,
  validateAgainstSpace,
} from '@synod/conformance/internal';
import { type Constants, instantiate } from '@synod/spec';
import { key, TlaSet, type TlaValue } from '@synod/tla';
import type { Model } from '../model.js';
import type { Project } from '../project.js';
import { transcriptionOf } from '../transcriptions.js';
import { guardExplainerFactory } from './explain-bundled.js';
import { compoundBallotReason } from './logged-ballots.js';
import { type RankedSpace, rankedSpace } from './ranked-space.js';
import { type RunConstants, runConstants } from './run-constants.js';
import { searchBallots } from './search-ballots.js';

/**
 * Creates a trace validator from the TypeScript port of a specification. Each constant is taken from the trace's
 * header, or else from the model, or else inferred from the trace. Ballots range up to the highest one in the trace,
 * unless the header or `--ballots` bounds them.
 *
 * @param model supplies default constants; undefined if the traces declare all of them
 */
export async function typeScriptTarget(
  project: Project,
  module: string,
  model: Model | undefined,
  ballots: number | undefined,
): Promise<TraceValidator> {
  const { specification } = transcriptionOf(module);
  const { constantNames } = specification;
  const createGuardExplainer = await guardExplainerFactory(project, module);
  const validateWithBallots = (
    trace: Trace,
    options: SearchOptions,
    { constants: bounds, bound }: RunConstants,
  ): ModelValidation => {
    const validateIn = (open: () => RankedSpace): ModelValidation => {
      const opened = interruptible(options.expired, open);
      const target = {
        space: withTheorems(opened.space),
        guards: guardsFor(opened, createGuardExplainer),
        constants: bounds,
      };
      return validateAgainstSpace(trace, target, options, {
        advice: (name, value) => headerAdvice(module, bounds, name, value),
      });
    };
    if (!constantNames.includes('Ballot'))
      return validateIn(() => ({ space: modelSpace(instantiate(specification, bounds)), constants: bounds }));
    const result = searchBallots({
      trace,
      specification,
      constants: bounds,
      bound: bound ?? ballots,
      isDeclared: bound !== undefined,
      validate: (trimmed, chosen) => validateIn(() => rankedSpace(trimmed, bounds, chosen)),
    });
    const reason = compoundBallotReason(result.validation.outcome.first, specification);
    return reason === undefined ? result : { ...result, reason, code: 'trace-value' };
  };
  return {
    name: model === undefined ? `${module} in TypeScript` : `${model.entry.name} in TypeScript`,
    warnings: [],
    judge(trace, options) {
      const run = runConstants(trace, specification, model?.constants);
      return { ...validateWithBallots(trace, options, run), assumptions: run.assumptions };
    },
  };
}

/** The properties of a transcription are its refinements, which no conforming trace can violate. */
function withTheorems(space: ExtendedSpace): ExtendedSpace {
  const reason = `a theorem about every behaviour of ${space.name}, so it is not evaluated on a trace`;
  const names = space.checks?.config?.properties ?? [];
  return {
    ...space,
    properties: () => names.map((name) => ({ name, remainder: { waiver: 'no-module', reason } })),
  };
}

function guardsFor(
  { space, constants, ranked }: RankedSpace,
  createGuardExplainer: (constants: Constants, space: StateSpace) => ExplainGuards,
): ExplainGuards {
  const guards = createGuardExplainer(constants, space);
  if (ranked === undefined || !space.actions.has('VoteFor')) return guards;
  // A guard of VoteFor enumerates all lower ballots. It is evaluated on ranks, which must not be shown.
  const onRanks = createGuardExplainer(ranked.constants, ranked.space);
  return (action, parameters, state, logged) => {
    if (action !== 'VoteFor') return guards(action, parameters, state, logged);
    const result = onRanks(action, ranked.parameters(action, parameters), state);
    return (
      result && {
        ...result,
        reads: (result.reads ?? []).map(({ variable }) => ({ variable, path: [] })),
        conjuncts: result.conjuncts.map(({ text, file, line }) => ({ text, file, line })),
      }
    );
  };
}

/** Suggests a header that lists all set-valued constants, since one may depend on another, as `Quorum` does on `Acceptor`. */
function headerAdvice(module: string, constants: Constants, incomplete: string, value: TlaValue): string {
  const fields = Object.entries(constants).flatMap(([name, set]) => {
    if (name === incomplete && !(set instanceof TlaSet)) return [`"${name}":...`];
    return set instanceof TlaSet ? [`"${name}":[${name === incomplete ? `${key(value)},` : ''}...]`] : [];
  });
  return `Specify the run's constants in the trace header: {"trace":1,"spec":"${module}","constants":{${fields.join(',')}}}`;
}
