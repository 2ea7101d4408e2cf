import {
  type ExplainGuards,
  type ExtendedSpace,
  interruptible,
  type ModelValidation,
  type SearchOptions,
  type TraceValidator,
  traceKey,
  validateAgainstSpace,
} from '@synod/conformance/internal';
import { type Constants } from '@synod/spec';
import { key, TlaSet, type TlaValue } from '@synod/tla';
import { declareImpliedActions } from '../implied-actions.js';
import type { Model } from '../model.js';
import type { Project } from '../project.js';
import { transcriptionOf } from '../transcriptions.js';
import { guardExplainerFactory } from './explain-bundled.js';
import { ballotFormReason, loggedBallots } from './logged-ballots.js';
import { ballotValue, type RankedSpace, rankedSpace } from './ranked-space.js';
import { membersOf, type RunConstants, runConstants } from './run-constants.js';
import { type ScalarRun, scalarRun, singleDecree } from './scalar-run.js';
import { type BallotSearch, searchBallots } from './search-ballots.js';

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
    run: ScalarRun,
    options: SearchOptions,
    { constants: bounds, bound }: RunConstants,
  ): ModelValidation => {
    const { show, interpret } = run;
    const logged = loggedBallots(run, specification);
    const ofModel = membersOf(model?.constants ?? {}, 'Ballot');
    const known = new Set([...logged.logged.map(ballotValue).map(show), ...ofModel]);
    // A ballot that the user never had is of interest only if an event of this action may be in one.
    const isListed: ExtendedSpace['isListed'] = ({ action, parameters }, query) => {
      const ballot =
        parameters[Object.values(specification.actions[action]?.formals ?? {}).indexOf('Ballot')];
      const mayBeUnnamed = query.action !== undefined && logged.unnamed > 0;
      return ballot === undefined || (bound ?? ballots) !== undefined || mayBeUnnamed || known.has(ballot);
    };
    const validate: BallotSearch['validate'] = (trimmed, chosen, adapt = (system) => system) => {
      const opened = interruptible(options.expired, () => rankedSpace(trimmed, bounds, chosen, show, adapt));
      declareImpliedActions(opened.space, module);
      const target = {
        space: withTheorems({ ...opened.space, interpret, isListed }),
        guards: guardsFor(opened, createGuardExplainer, show),
        constants: show(bounds),
      };
      return validateAgainstSpace(run.shown, target, options, {
        advice: (name, value) => headerAdvice(module, show(bounds), name, value),
      });
    };
    if (!constantNames.includes('Ballot')) return validate(specification, []);
    const result = searchBallots({
      run,
      logged,
      specification,
      constants: bounds,
      bound: bound ?? ballots,
      isDeclared: bound !== undefined,
      validate,
    });
    if (singleDecree.has(module)) return result;
    const reason = ballotFormReason(result.validation.outcome.first, specification);
    return reason === undefined ? result : { ...result, reason, code: 'trace-value' };
  };
  return {
    name: model === undefined ? `${module} in TypeScript` : `${model.entry.name} in TypeScript`,
    warnings: [],
    judge(trace, options) {
      const run = scalarRun(trace, module);
      const constants = runConstants(run, specification, model?.constants);
      return { ...validateWithBallots(run, options, constants), assumptions: constants.assumptions };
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
  createGuardExplainer: Awaited<ReturnType<typeof guardExplainerFactory>>,
  show: ScalarRun['show'],
): ExplainGuards {
  const guards = createGuardExplainer(constants, space, show);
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
  if (incomplete === 'Value' && 'None' in constants && traceKey(value) === traceKey(constants['None']))
    return 'That value is None, which means "no value" and cannot be proposed. If it is a real value, choose another "None" in "constants".';
  // Other values are not written in JSON as they are in TLA+.
  const missing = ['object', 'boolean'].includes(typeof value) ? '' : `${key(value)},`;
  const fields = Object.entries(constants).flatMap(([name, set]) => {
    if (name === incomplete && !(set instanceof TlaSet)) return [`"${name}":...`];
    return set instanceof TlaSet ? [`"${name}":[${name === incomplete ? missing : ''}...]`] : [];
  });
  return `Specify the run's constants in the trace header: {"trace":1,"spec":"${module}","constants":{${fields.join(',')}}}`;
}
