// A safeguard against bugs in the prover: each claim is also evaluated on the first states of the cfg file's model.
import type { CompiledModel } from '@synod/compiler';
import { type Module, withTimeLimit } from '@synod/compiler/explore/internal';
import type { Theory } from '@synod/compiler/internal';
import { type Config, modelValue, parseConfig, SynodError, type TlaValue } from '@synod/tla';
import { type Diagnosis, describeFailure, type Source } from './diagnose.js';
import { compileInstance, exploreModel, type VisitedState } from './explore.js';
import type { Claim, Safety, System } from './proof/claim.js';
import { isConstantLevel } from './proof/conjuncts.js';
import { behaviourTo, type EvaluateOn, evaluatorFor, pathTo, violationFinder } from './violation.js';

export type CrossCheckResult =
  | { readonly kind: 'held'; readonly states: number }
  | { readonly kind: 'skipped'; readonly reason: string }
  /** The diagnosis is `failed`, or `unknown` if the violation could not be confirmed. */
  | { readonly kind: 'violated'; readonly diagnosis: Diagnosis };

export type ProvableClaim = Extract<Claim, { kind: 'formula' | 'safety' }>;

interface Sample {
  readonly engine: CompiledModel['engine'];
  readonly visits: readonly VisitedState[];
}

const limits = { maxStates: 1000, maxTransitions: 5000 };

/** The time for all claims of a module. A proof may take a moment where one evaluation takes hours. */
export const budgetMs = 20_000;

const skipped = (reason: string): CrossCheckResult => ({ kind: 'skipped', reason });

/** A partial search must not overwrite what a model check has written. */
export const mayWriteFiles = ({ isBuiltIn, lines }: Module): boolean =>
  isBuiltIn !== true && lines.some((line) => /Serialize\s*\(|CSVWrite/.test(line));

export class CrossChecker {
  readonly #source: Source;
  readonly #config: Config;
  /** By the cfg entries that select the transition system. */
  readonly #samples = new Map<string | undefined, Sample>();
  #remainingMs = budgetMs;

  /** @param source must not share its theory with the proofs, because an interrupted evaluation leaves it inconsistent */
  constructor(source: Source, config: Config) {
    this.#source = source;
    this.#config = config;
  }

  /** @param claimOf returns the claim in the theory of this checker's source */
  check(claimOf: () => ProvableClaim): CrossCheckResult {
    const start = performance.now();
    try {
      const result = withTimeLimit({ deadline: start + this.#remainingMs })(() => this.#check(claimOf()));
      if (result !== undefined) return result.value;
      this.#remainingMs = 0;
      return skipped(`exploring the model takes more than ${budgetMs / 1000} s`);
    } catch (error) {
      if (!(error instanceof SynodError)) throw error;
      return skipped(`the model cannot be evaluated: ${error.message}`);
    } finally {
      this.#remainingMs -= performance.now() - start;
    }
  }

  #check(claim: ProvableClaim): CrossCheckResult {
    const { theory, modules } = this.#source;
    if ([...modules.values()].some(mayWriteFiles)) return skipped('exploring the model may write files');
    const system = claim.kind === 'safety' ? claim.system : undefined;
    const { engine, visits } = this.#sample(system?.cfg);
    const falseAssumption = engine.assumptions?.find(({ holds }) => !holds());
    if (falseAssumption !== undefined)
      return skipped(`the model's constants violate ${falseAssumption.name}`);
    const constants = constantValues(theory, this.#config, engine);
    const evaluate = evaluatorFor(theory, constants);
    if (system?.premises.some((premise) => evaluate(premise, anyState(theory)) !== true))
      return skipped("the model's constants violate a premise of the theorem");
    const isConstant = claim.kind === 'formula' && isConstantLevel(theory, claim.formula);
    const examined = isConstant ? [anyState(theory)] : visits;
    if (examined.length === 0) return skipped('the model has no states');
    const violatedIn = violationFinder(safetyOf(theory, claim), evaluate, system ? undefined : 'the formula');
    for (const visit of examined) {
      const subject = violatedIn(visit);
      if (subject === undefined) continue;
      const isConfirmed = isInstance(theory, system, visit, evaluate);
      if (isConfirmed === false)
        return skipped("the model is not an instance of the theorem's specification");
      const violation = { subject, error: undefined, states: isConstant ? [] : behaviourTo(theory, visit) };
      const reason = `${subject.name} is violated in the model of the cfg file`;
      const diagnosis: Diagnosis = isConfirmed
        ? describeFailure(
            theory,
            constants,
            system ? 'reachable' : 'state',
            violation,
            `Reachable violation: ${reason}.`,
          )
        : {
            outcome: 'unknown',
            reason: `It seems that ${reason}, but the behaviour could not be confirmed.`,
            remedy: 'Run "synod explore" on the model.',
          };
      return { kind: 'violated', diagnosis };
    }
    return { kind: 'held', states: examined.length };
  }

  /** @param entries replace the cfg file's own SPECIFICATION, INIT and NEXT, which may be for another system */
  #sample(entries: string | undefined): Sample {
    const cached = this.#samples.get(entries);
    if (cached !== undefined) return cached;
    const { specification, init, next } = entries === undefined ? this.#config : parseConfig(entries);
    const engine = compileInstance(this.#source, { ...this.#config, specification, init, next });
    const visits: VisitedState[] = [];
    try {
      exploreModel(engine, (visit) => visits.push(visit) === 0, limits);
    } catch (error) {
      // The states before an error are reachable all the same.
      if (!(error instanceof SynodError) || visits.length === 0) throw error;
    }
    this.#samples.set(entries, { engine, visits });
    return { engine, visits };
  }
}

/** A state in which to evaluate constant formulas. */
function anyState({ variables }: Theory): VisitedState {
  return { values: variables.map(() => false), action: undefined, parent: undefined, isNew: true };
}

/** A formula without temporal operators must hold in every state or step, whatever its specification. */
function safetyOf({ analysis }: Theory, claim: ProvableClaim): Safety {
  if (claim.kind === 'safety') return claim.safety;
  const isAction = analysis.reads(claim.formula).next.size > 0;
  return { initial: [], always: isAction ? [] : [claim.formula], steps: isAction ? [claim.formula] : [] };
}

/** The model's value of each constant. A constant operator gets a model value, so applying it is an evaluation error. */
function constantValues(theory: Theory, config: Config, engine: Sample['engine']): readonly TlaValue[] {
  return theory.constants.map(({ name, arity }) => {
    const replacement = config.substitutions.find(({ constant }) => constant === name)?.operator;
    // After substitution, the definition is listed under only one of its two names.
    const operator =
      replacement === undefined || arity > 0
        ? undefined
        : (engine.operator(replacement) ?? engine.operator(name));
    return operator?.value(engine.successor, 0, []) ?? config.constants[name] ?? modelValue(name);
  });
}

/**
 * Whether the constants and the path to a state satisfy the theorem's own premises. They need not, because the cfg file may
 * override definitions or name another specification. Undefined if a premise cannot be evaluated.
 */
function isInstance(
  theory: Theory,
  system: System | undefined,
  last: VisitedState,
  evaluate: EvaluateOn,
): boolean | undefined {
  const [first = last, ...rest] = pathTo(last);
  try {
    return (
      [...theory.assumptions, ...(system?.init ?? [])].every(
        (formula) => evaluate(formula, first) === true,
      ) &&
      (system === undefined ||
        rest.every((visit) => evaluate(system.next, visit.parent ?? first, visit) === true))
    );
  } catch (error) {
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}
