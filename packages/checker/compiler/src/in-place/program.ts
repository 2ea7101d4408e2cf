import { call as callOf, type Formula } from '../ir/formula.js';
import type { Lowered, Named } from '../ir/model.js';
import { planOfAction } from '../plan/query/specialize.js';
import { misplacedInvariant } from '../vacuity/state-predicates.js';
import { planTerm, type Step } from './code/actions.js';
import { type Scope, Translator } from './code/formulas.js';
import { compile } from './code/generate.js';
import { and, asTest, asValue, conjuncts } from './code/logic.js';
import { newName, share, type Term } from './code/terms.js';
import { giveUp } from './values/budget.js';
import type { Value } from './values/values.js';

export type OfState<Result> = (...variables: Value[]) => Result;

export interface Action {
  readonly formals: readonly string[];
  readonly run: (step: Step, ...variables: Value[]) => void;
}

export interface Checks {
  readonly inState: OfState<boolean>;
  /** It takes the variables of a state, and then those of its successor. Undefined if there is no action property. */
  readonly onStep: OfState<boolean> | undefined;
}

const bodiesOf = (formulas: readonly Named[]): readonly Formula[] => formulas.map(({ body }) => body);

/** Resolves the names in a trace, which may omit the prefix of an instance. Undefined if there is no such thing. */
export interface Names {
  readonly action: (logged: string) => string | undefined;
  readonly operator: (logged: string) => string | undefined;
}

/** The code of a model. Each part is compiled when a trace first needs it. */
export class InPlaceProgram {
  /** It takes the variables of a state, and then those of its successor. Undefined if there are no constraints. */
  readonly isWithinConstraints: OfState<boolean> | undefined;
  readonly #lowered: Lowered;
  readonly #names: Names;
  readonly #translator: Translator;
  readonly #scope: Scope & { readonly now: readonly Term[] };
  readonly #next: readonly Term[];
  readonly #actions = new Map<string | undefined, Action>();
  readonly #operators = new Map<string, OfState<Value>>();
  readonly #checks = new Map<string, Checks>();

  constructor(lowered: Lowered, names: Names) {
    const { variables, constraints, actionConstraints, lowering } = lowered;
    const [now, next] = [variables.map(() => newName('state')), variables.map(() => newName('state'))];
    this.#lowered = lowered;
    this.#names = names;
    this.#translator = new Translator(lowering);
    this.#scope = { names: new Map(), now, next: variables.map(() => undefined) };
    this.#next = next;
    this.isWithinConstraints = this.#stepTest([
      ...this.#tests(bodiesOf(constraints), { now: next, next: [] }),
      ...this.#tests(bodiesOf(actionConstraints), { next }),
    ]);
  }

  /** @param logged undefined for the next-state relation */
  action(logged: string | undefined): Action {
    return (
      this.#actions.get(logged) ??
      this.#actions.getOrInsertComputed(logged, () => this.#compileAction(logged))
    );
  }

  operator(logged: string): OfState<Value> {
    return this.#operators.getOrInsertComputed(logged, () => {
      const definition =
        this.#lowered.operators.get(this.#names.operator(logged) ?? '')?.definition() ??
        giveUp('an unknown operator');
      return compile(
        this.#scope.now,
        asValue(this.#translator.term(callOf(definition, definition.body.span), this.#scope)),
      );
    });
  }

  /** The invariants and the safety properties with these names. A property's part for initial states counts only if it is all of it. */
  checks(names: readonly string[]): Checks {
    return this.#checks.getOrInsertComputed(names.join(), () => {
      const [invariants, properties] = [this.#lowered.invariants, this.#lowered.properties];
      const isNamed = ({ name }: Pick<Named, 'name'>): boolean => names.includes(name);
      if (!names.every((wanted) => [...invariants, ...properties].some(({ name }) => name === wanted)))
        giveUp('an unknown invariant');
      const parts = properties.filter(isNamed);
      const inStates = parts.flatMap((part) =>
        misplacedInvariant(part, this.#lowered) ? part.initial : part.always,
      );
      const always = [...bodiesOf(invariants.filter(isNamed)), ...inStates];
      const steps = parts
        .flatMap((part) => part.steps)
        .map(({ action, unchanged, span }): Formula => ({ op: 'or', items: [action, unchanged], span }));
      return {
        inState: compile(this.#scope.now, and(...this.#tests(always, {}))),
        onStep: this.#stepTest(this.#tests(steps, { next: this.#next })),
      };
    });
  }

  #stepTest(tests: readonly Term[]): OfState<boolean> | undefined {
    return tests.length === 0 ? undefined : compile([...this.#scope.now, ...this.#next], and(...tests));
  }

  /** Each conjunct keeps its value while the variables that it reads do not change. */
  #tests(formulas: readonly Formula[], states: Partial<Scope>): readonly Term[] {
    return formulas
      .flatMap((body) => conjuncts(asTest(this.#translator.term(body, { ...this.#scope, ...states }))))
      .map(share);
  }

  #compileAction(logged: string | undefined): Action {
    const name =
      logged === undefined ? undefined : (this.#names.action(logged) ?? giveUp('an unknown action'));
    const plan = planOfAction(this.#lowered, name) ?? giveUp('an unknown action');
    const step = newName('step');
    return {
      formals: this.#lowered.actions.find((action) => action.name === name)?.formals ?? [],
      run: compile([step, ...this.#scope.now], planTerm(plan, this.#translator, this.#scope, step)),
    };
  }
}
