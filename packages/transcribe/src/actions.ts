// Plans each action on its own, so that it becomes a function. The compiler's planner decides what is a guard, what an
// assignment, and which calls label a step. A call stays a call if its action always assigns the same variables.
import type { FormulaDefinition as Definition, Formula, Local, Plan, PlanLabel, Span } from '@synod/compiler';
import {
  buildPlan,
  builtin,
  call,
  contains,
  enclosingLabels,
  labelsIn,
  localUse,
  newDefinition,
  newLocal,
  type ParametricModule,
  subformulas,
  subplans,
} from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import type { Role } from './code.js';

export interface Action {
  readonly plan: Plan;
  readonly assigns: readonly number[];
  /** `steps`: it labels its states. `changes`: it has no guard and no choice, and so returns one partial state. */
  readonly gives: 'steps' | 'states' | 'changes';
}

/** A call that is kept. Its plan loops over the results, and assigns each variable the whole result. */
export interface KeptCall {
  readonly call: Formula<'call'>;
  readonly action: Action;
  readonly isLabel: boolean;
}

const stepsOf = (plan: Plan): readonly Plan[] => [plan, ...subplans(plan).flatMap(stepsOf)];

const readsUnassigned = (formula: Formula): boolean =>
  contains(formula, (part) => part.op === 'builtin' && part.name === 'unassigned variable');

export class Actions {
  readonly #module: ParametricModule;
  /** The calls that label steps. */
  readonly #labels: ReadonlySet<Span | undefined>;
  readonly #labelled: ReadonlySet<string>;
  readonly #actions = {
    action: new Map<Definition, Action | undefined>(),
    initial: new Map<Definition, Action | undefined>(),
  };
  /** By a stand-in for the definition. Unlike a local, that survives the copies that the planner makes. */
  readonly #calls = new Map<Definition, Omit<KeptCall, 'call'> & { readonly definition: Definition }>();

  constructor(module: ParametricModule, next: Formula) {
    this.#module = module;
    const labels = labelsIn(buildPlan(next, module, module.nextName)).flatMap(enclosingLabels);
    this.#labels = new Set(labels.map((label) => label.call));
    this.#labelled = new Set(labels.map((label) => label.action));
  }

  /** Plans the initial predicate or the next-state relation, which must assign every variable. */
  addRoot(definition: Definition, role: Exclude<Role, 'value'>): void {
    const plan = this.plan(definition.body, role, 'whole');
    this.#actions[role].set(definition, {
      plan,
      assigns: [...this.#module.variables.keys()],
      gives: role === 'action' ? 'steps' : 'states',
    });
  }

  plan(formula: Formula, role: Exclude<Role, 'value'>, extent: 'whole' | 'part' | 'enabled'): Plan {
    const { lowering, variables, nextName } = this.#module;
    const replaceCall = (use: Formula<'call'>, assigned: ReadonlySet<number>): Formula | undefined =>
      this.#keep(use, role, assigned);
    return buildPlan(
      formula,
      { lowering, variables, replaceCall },
      role === 'action' ? nextName : undefined,
      extent === 'enabled',
      extent === 'whole',
    );
  }

  /** Undefined if the definition works only where it is called. */
  of(definition: Definition, role: Exclude<Role, 'value'>): Action | undefined {
    return this.#actions[role].getOrInsertComputed(definition, () => {
      try {
        return this.#analyse(definition, role);
      } catch (error) {
        if (error instanceof InputError && error.code === 'tla-unsupported') return undefined;
        throw error;
      }
    });
  }

  keptCall(plan: Plan): KeptCall | undefined {
    const use = plan.step === 'each' ? plan.bound.set : undefined;
    const kept = use?.op === 'call' ? this.#calls.get(use.definition) : undefined;
    return kept && { ...kept, call: { ...(use as Formula<'call'>), definition: kept.definition } };
  }

  /** The innermost label that an inlined call gives a state. */
  labelOf({ label }: Plan<'successor'>): PlanLabel | undefined {
    return enclosingLabels(label).find((outer) => outer.call !== undefined && this.#labels.has(outer.call));
  }

  #analyse(definition: Definition, role: Exclude<Role, 'value'>): Action | undefined {
    const plan = this.plan(definition.body, role, 'part');
    const assigns = [
      ...this.#module.lowering.facts.readsOf(definition)[role === 'action' ? 'next' : 'now'],
    ].toSorted((a, b) => a - b);
    const assignsAll = (step: Plan, count: number): boolean => {
      if (step.step === 'incomplete') return step.variables.length === 0;
      if (step.step === 'between' && step.part === 'second') return assignsAll(step.next, 0);
      if (step.step === 'successor') return count === assigns.length;
      return subplans(step).every((next) => assignsAll(next, count + Number(step.step === 'assign')));
    };
    const steps = stepsOf(plan);
    if (!assignsAll(plan, 0) || steps.flatMap(subformulas).some(readsUnassigned)) return undefined;
    if (
      steps.some(
        (step) =>
          this.keptCall(step)?.isLabel ?? (step.step === 'successor' && this.labelOf(step) !== undefined),
      )
    )
      return { plan, assigns, gives: 'steps' };
    const isCertain = (step: Plan): boolean =>
      ['assign', 'bind', 'successor'].includes(step.step) || this.keptCall(step)?.action.gives === 'changes';
    const isHelper = role === 'initial' || !this.#labelled.has(definition.action ?? '');
    return { plan, assigns, gives: isHelper && steps.every(isCertain) ? 'changes' : 'states' };
  }

  #keep(
    use: Formula<'call'>,
    role: Exclude<Role, 'value'>,
    assigned: ReadonlySet<number>,
  ): Formula | undefined {
    const { definition, arguments: operands, span } = use;
    const { lowering } = this.#module;
    const { facts } = lowering;
    const isValue = (parameter: Local, index: number): boolean =>
      !facts.isPrimed(parameter) &&
      parameter.arity === 0 &&
      [...facts.reads(operands[index] as Formula)[role === 'action' ? 'next' : 'now']].every((variable) =>
        assigned.has(variable),
      );
    if (
      definition.action === undefined ||
      facts.isRecursive(definition) ||
      !definition.parameters.every(isValue)
    )
      return undefined;
    const action = this.of(definition, role);
    if (
      action === undefined ||
      action.assigns.length === 0 ||
      action.assigns.some((variable) => assigned.has(variable))
    )
      return undefined;
    const parameters = definition.parameters.map(({ name }) => newLocal(lowering, name, 0));
    // It reads its parameters, so that the call reads what its arguments do.
    const body: Formula = { op: 'tuple', elements: parameters.map((local) => localUse(local, span)), span };
    const standIn = {
      ...newDefinition(lowering, definition.name, body),
      parameters,
      inner: false,
    };
    this.#calls.set(standIn, { definition, action, isLabel: role === 'action' && this.#labels.has(span) });
    const result = newLocal(lowering, 'result');
    const items = action.assigns.map((index) => {
      const variable: Formula = { op: 'variable', index, span };
      return builtin(
        '=',
        [role === 'action' ? { op: 'prime', of: variable, span } : variable, localUse(result, span)],
        span,
      );
    });
    const bound = { locals: [result], tuple: false, set: call(standIn, span, operands), span };
    return { op: 'exists', bounds: [bound], body: { op: 'and', items, span }, span };
  }
}
