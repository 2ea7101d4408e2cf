// Finds the conjuncts of an invariant or a safety property that are false at the end of a behaviour.

import { type Config, key, product, type TlaSet, type TlaValue } from '@synod/tla';
import { bindInternTable } from '../codegen/run.js';
import { builtin, call, constant, type Formula } from '../ir/formula.js';
import { inlineCall, substitute } from '../ir/substitute.js';
import { splitProperty } from '../lower/specification.js';
import type { Span } from '../parse/syntax.js';
import { type Failure, failureOf } from '../refinement/failure.js';
import { createQueries, type Inputs } from '../refinement/queries.js';
import type { Modules } from '../resolve/load-modules.js';
import { withTimeLimit } from '../search/deadline.js';
import { TreeStore } from '../trees/store.js';
import { toTla } from '../values/convert.js';
import { InternTable } from '../values/intern-table.js';
import { definitionNamed, prepareEvaluation, type State, stateReader } from './evaluator.js';
import { type Conjunct, explain } from './explainers.js';
import { withBindings } from './nearest-step.js';
import { asDefinition, type CompiledQuery, compileQuery, type QueryInputs } from './query.js';
import { addPremises } from './reads.js';

/** The last states of a behaviour that violates a check for the first time in its last state or step. */
export interface ViolatingBehaviour {
  readonly states: readonly State[];
  /** Whether the first of them is an initial state. */
  readonly isComplete: boolean;
}

/** What encloses a subformula of a temporal formula. */
interface Demand {
  /** Whether the subformula must hold at a position of the behaviour. */
  readonly appliesAt: (position: number) => boolean;
  readonly wrap: (inner: Formula) => Formula;
  readonly premises: readonly Formula[];
}

const maxRefinementMs = 5000;

/** Explains the invariants and properties of a cfg file. Its methods throw if a formula cannot be evaluated. */
export class ViolationExplainer {
  readonly #config: Partial<Config>;
  readonly #evaluation: ReturnType<typeof prepareEvaluation>;
  readonly #queries = new WeakMap<Formula, CompiledQuery>();
  readonly #read: ReturnType<typeof stateReader>;
  #states: readonly State[] = [];

  constructor(modules: Modules, root: string, config: Partial<Config>) {
    this.#config = config;
    const { context, ...evaluation } = prepareEvaluation(modules, root, config.constants ?? {}, config);
    // The states of a trace may be so large that a join needs its index.
    const withTable = bindInternTable(new InternTable(context.texts, false, new TreeStore()));
    this.#evaluation = { ...evaluation, context: { ...context, isIncremental: true }, withTable };
    this.#read = stateReader(this.variables);
  }

  get variables(): readonly string[] {
    return this.#evaluation.linked.variables;
  }

  /** Explains a step or an initial state by the closest abstract action. Undefined if no refinement fails there. */
  refinement(name: string, inputs: Inputs, values: readonly TlaValue[] = []): Failure | undefined {
    const { linked, context } = this.#evaluation;
    if (this.#config.invariants?.includes(name) === true) return undefined;
    const definition = asDefinition(definitionNamed(name, linked.scope, context), context);
    const span = { ...definition.body.span, text: name };
    const operands = values.map((value) => constant(value, span));
    const queries = createQueries(context.lowering, context.variables, context.texts);
    const limited = withTimeLimit({ deadline: performance.now() + maxRefinementMs });
    try {
      return limited(() => failureOf(call(definition, span, operands), linked.scope, queries, inputs))?.value;
    } catch {
      // The verdict is already known, and the caller can still list the false conjuncts.
      return undefined;
    }
  }

  /** The body of an action or, for a specification, of its initial predicate. */
  spanOf(name: string): Span {
    const { linked, context } = this.#evaluation;
    const { body } = asDefinition(definitionNamed(name, linked.scope, context), context);
    if (name !== this.#config.specification) return body.span;
    const [init] = splitProperty({ name, body }, context.lowering).initial;
    return (init?.op === 'call' ? init.definition.body : body).span;
  }

  /** Empty if none is found, as for a temporal formula of an unusual form. */
  falseConjuncts(name: string, { states, isComplete }: ViolatingBehaviour): readonly Conjunct[] {
    const { linked, context, withTable, withRun } = this.#evaluation;
    const { body } = asDefinition(definitionNamed(name, linked.scope, context), context);
    const last = states.length - 1;
    this.#states = states;
    const find = (): readonly Conjunct[] => {
      if (this.#config.invariants?.includes(name) === true) return this.#falseAt(body, last);
      const { initial, always, steps, temporal } = splitProperty({ name, body }, context.lowering);
      const predicates = last === 0 && isComplete ? [...initial, ...always] : always;
      const actions = steps.filter(({ unchanged }) => last > 0 && this.#value(unchanged, last - 1) === false);
      const found = [
        ...predicates.flatMap((predicate) => this.#falseAt(predicate, last)),
        ...actions.flatMap(({ action }) => this.#falseAt(action, last - 1)),
      ];
      if (found.length > 0) return found;
      const demand: Demand = {
        appliesAt: (position) => position === 0,
        wrap: (inner) => inner,
        premises: [],
      };
      const unmet = (assumes: boolean): readonly Conjunct[] =>
        temporal.flatMap((formula) => this.#unmet(formula, demand, assumes));
      const certain = unmet(false);
      return certain.length > 0 || isComplete ? certain : unmet(true);
    };
    return withTable(() => withRun(find));
  }

  /**
   * The false conjuncts that a temporal formula demands of the last state or step, such as Q in `[](P => []Q)`.
   *
   * @param assumes whether a premise may have held before the first of the states
   */
  #unmet(formula: Formula, demand: Demand, assumes: boolean): readonly Conjunct[] {
    const { lowering } = this.#evaluation.context;
    const { appliesAt, wrap, premises } = demand;
    const visit = (inner: Formula, change?: Partial<Demand>): readonly Conjunct[] =>
      this.#unmet(inner, { ...demand, ...change }, assumes);
    if (!lowering.facts.isTemporal(formula)) return this.#unmetAtom(wrap(formula), demand);
    if (formula.op === 'and') return formula.items.flatMap((item) => visit(item));
    if (formula.op === 'call') return visit(inlineCall(formula.definition, formula.arguments, lowering));
    if (formula.op === 'let') return visit(formula.body, { wrap: (body) => wrap({ ...formula, body }) });
    if (formula.op === 'forall' || formula.op === 'exists') return this.#unmetInstance(formula, wrap, visit);
    if (formula.op === 'always')
      return visit(formula.of, {
        appliesAt: (end) => this.#states.some((_, at) => at <= end && appliesAt(at)),
      });
    const [left, right] = formula.op === 'builtin' ? formula.arguments : [];
    if (right === undefined && left?.op === 'eventually')
      return visit({ ...left, op: 'always', of: negation(left.of) });
    const isImplication = formula.op === 'builtin' && formula.name === '=>';
    const disjuncts = formula.op === 'or' ? formula.items : [];
    const items = isImplication ? [negation(left as Formula), right as Formula] : disjuncts;
    const excuses = items.filter((item) => !lowering.facts.isTemporal(item)).map(wrap);
    const isExcused = (at: number): boolean =>
      !(assumes && at === 0) && excuses.some((excuse) => this.#value(excuse, at) === true);
    const change = {
      appliesAt: (at: number) => appliesAt(at) && !isExcused(at),
      premises: [...premises, ...excuses],
    };
    return items.flatMap((item) => (lowering.facts.isTemporal(item) ? visit(item, change) : []));
  }

  #unmetAtom(atom: Formula, { appliesAt, premises }: Demand): readonly Conjunct[] {
    const isAction = this.#evaluation.context.lowering.facts.reads(atom).next.size > 0;
    const position = this.#states.length - (isAction ? 2 : 1);
    if (position < 0 || !appliesAt(position)) return [];
    // The property held until now, so whatever was false before was not demanded.
    if (position > 0 && appliesAt(position - 1) && this.#value(atom, position - 1) === false) return [];
    const conjuncts = this.#falseAt(atom, position);
    addPremises(conjuncts, premises);
    return conjuncts;
  }

  /** Explains the first instance of a quantified formula that the last step violates. */
  #unmetInstance(
    { bounds, body, span }: Formula<'forall' | 'exists'>,
    wrap: Demand['wrap'],
    visit: (instance: Formula) => readonly Conjunct[],
  ): readonly Conjunct[] {
    if (bounds.some(({ tuple }) => tuple)) return [];
    const locals = bounds.flatMap((bound) => bound.locals);
    const sets = bounds.flatMap((bound) => bound.locals.map(() => this.#value(wrap(bound.set), 0) as TlaSet));
    for (const elements of product(sets.map((set) => set.elements))) {
      const bound = locals.map((local, index) => [local, elements[index] as TlaValue] as const);
      const constants = bound.map(
        ([local, value]) => [local, constant(value, { ...span, text: key(value) })] as const,
      );
      const conjuncts = visit(substitute(body, new Map(constants), this.#evaluation.context.lowering));
      const bindings = Object.fromEntries(bound.map(([{ name }, value]) => [name, value]));
      if (conjuncts.length > 0) return conjuncts.map((conjunct) => withBindings(conjunct, bindings));
    }
    return [];
  }

  #falseAt(formula: Formula, position: number): readonly Conjunct[] {
    const explainer = this.#query(formula).explainer(...this.#inputs(position));
    const { holds, conjuncts } = explain(explainer, { bindings: {}, guardsOnly: false });
    return holds ? [] : conjuncts;
  }

  #value(formula: Formula, position: number): TlaValue {
    return toTla(this.#query(formula).value(...this.#inputs(position)));
  }

  /** The last state is followed by stuttering. */
  #inputs(position: number): QueryInputs {
    const now = this.#states[position] as State;
    return [[], this.#read(now), this.#read(this.#states[position + 1] ?? now)];
  }

  #query(formula: Formula): CompiledQuery {
    const { context } = this.#evaluation;
    // A definition without an action name counts as a library operator, whose body is not explained.
    const compile = (): CompiledQuery =>
      compileQuery({ ...asDefinition(formula, context), action: '' }, context);
    return this.#queries.getOrInsertComputed(formula, compile);
  }
}

function negation(formula: Formula): Formula {
  return builtin('~', [formula], { ...formula.span, text: `~${formula.span.text}` });
}
