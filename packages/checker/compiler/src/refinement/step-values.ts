// The values of an action's conjuncts in one step, for a reader who follows its source line by line.

import { key, type TlaValue } from '@synod/tla';
import { formulaText } from '../explain/one-line.js';
import { call, type Formula, type Local } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import type { Span } from '../parse/syntax.js';
import { attempt, type Instance, instanceFinder } from './abstract-step.js';
import type { Guard } from './guards.js';
import { within } from './levels.js';
import { type Inputs, type Queries, type Query, singletonOf, unionOver, type Wrap } from './queries.js';

/** A condition with its truth value, or a binding such as `m = …`. */
interface Part {
  readonly span: Span;
  /** Only a condition has a text. */
  readonly text?: string;
  /** Undefined for a binding, and for a condition that cannot be evaluated. */
  readonly holds?: boolean | undefined;
  /** The condition with values for its operands, or the binding. May be empty. */
  readonly values: string;
}

export interface StepValues {
  /** The action's body, followed by those of the actions that it calls in this step. */
  readonly sources: readonly Span[];
  readonly parts: readonly Part[];
  /** The removed guards that are false, and so would have prevented the step. */
  readonly bypassed: readonly string[];
}

interface Outcome extends StepValues {
  /** 0 if the formula is true, and below 1 if it is true without the removed guards. */
  readonly cost: number;
}

interface Scope {
  readonly inputs: Inputs & { readonly values: readonly TlaValue[] };
  readonly locals: readonly Local[];
  readonly wrap: Wrap;
  readonly removed: readonly Guard[];
  /** Whether the formula is part of a named action, and not only of a disjunct of Next. */
  readonly isInAction?: boolean;
  /** How many more witnesses of a false `\E` may be compared. */
  readonly budget: { witnesses: number };
}

const removedGuardCost = 1e-6;
const comparisons: ReadonlySet<string> = new Set('= # < > <= >= \\in \\notin \\subseteq'.split(' '));

function all(outcomes: readonly Partial<Outcome>[]): Outcome {
  return {
    cost: outcomes.reduce((sum, { cost = 0 }) => sum + cost, 0),
    sources: outcomes.flatMap(({ sources = [] }) => sources),
    parts: outcomes.flatMap(({ parts = [] }) => parts),
    bypassed: outcomes.flatMap(({ bypassed = [] }) => bypassed),
  };
}

const closest = (outcomes: readonly Outcome[]): Outcome | undefined =>
  outcomes.toSorted((a, b) => a.cost - b.cost)[0];

/** The instances that fit a label best. That of a trace's event has no quotes, and may lack arguments. */
function labelled(instances: readonly Instance[], step: string): readonly Instance[] {
  const [name, ...given] = wordsOf(step);
  const labels = instances.map(({ label, inputs }) => label(inputs));
  const tests = [
    (label: string) => label.replaceAll('"', '') === step.replaceAll('"', ''),
    (label: string) => wordsOf(label)[0] === name && given.every((word) => wordsOf(label).includes(word)),
    (label: string) => wordsOf(label)[0] === name,
  ];
  const test = tests.find((fits) => labels.some(fits));
  return instances.filter((_, index) => test?.(labels[index] as string) ?? true);
}

/** The name of an action without its instance, and the words of its arguments. */
const wordsOf = (label: string): readonly string[] => label.replace(/^[\w!]*!/, '').match(/\w+/g) ?? [];

/** Evaluates the conjuncts of a next-state relation, or of an initial predicate. */
export class StepEvaluator {
  readonly #queries: Queries;
  readonly #relation: Formula<'call'>['definition'] | undefined;
  readonly #instances: ReturnType<typeof instanceFinder>;
  /** By formula, and by the locals around it. */
  readonly #compiled = new Map<object, Map<string, Query>>();
  readonly #bodies = new Map<Formula, Formula>();

  constructor(relation: Formula, queries: Queries) {
    this.#queries = queries;
    this.#relation = relation.op === 'call' ? relation.definition : undefined;
    this.#instances = instanceFinder(relation, queries);
  }

  /**
   * Explains the action that allows a step, preferably the one labelled `states.step`.
   *
   * @returns undefined if there is none, even without the removed guards
   */
  valuesOf(states: Inputs, removed: readonly Guard[]): StepValues | undefined {
    const candidates = labelled(this.#instances(states), states.step ?? '');
    const taken = candidates.find(({ body, inputs }) => attempt(() => body.value(inputs)) === true);
    const budget = { witnesses: 2000 };
    const outcome = closest(
      (taken ? [taken] : removed.length > 0 ? candidates : []).map(({ formula, ...scope }) => {
        const found = this.#visit(formula, { ...scope, removed, budget }, true);
        return formula.op === 'call' ? found : all([{ sources: [formula.span] }, found]);
      }),
    );
    return outcome && (taken || outcome.cost < 1) ? outcome : undefined;
  }

  #visit(formula: Formula, scope: Scope, isTop = false): Outcome {
    const outcome = this.#parts(formula, scope, isTop);
    const guard = outcome.cost < 1 ? undefined : scope.removed.find(({ span }) => span === formula.span);
    return guard === undefined ? outcome : { ...outcome, cost: removedGuardCost, bypassed: [guard.id] };
  }

  #parts(formula: Formula, scope: Scope, isTop: boolean): Outcome {
    switch (formula.op) {
      case 'and':
        return all(formula.items.map((item) => this.#visit(item, scope)));
      case 'or': {
        const outcomes = formula.items.map((item) => this.#visit(item, scope));
        return { ...all([closest(outcomes) ?? {}]), parts: all(outcomes).parts };
      }
      case 'exists':
        return this.#witness(formula, scope) ?? this.#condition(formula, scope);
      case 'let':
        return this.#let(formula, { ...scope, wrap: within(formula, scope.wrap) });
      case 'if':
        return this.#branch(
          [{ condition: formula.condition, value: formula.consequent }],
          formula.alternative,
          scope,
        );
      case 'case':
        return this.#branch(formula.arms, formula.other, scope);
      case 'call':
        return this.#call(formula, scope, isTop);
      default:
        return this.#condition(formula, scope);
    }
  }

  #branch([arm, ...rest]: Formula<'case'>['arms'], other: Formula | undefined, scope: Scope): Outcome {
    if (arm === undefined) return other === undefined ? all([{ cost: 1 }]) : this.#visit(other, scope);
    const { parts, cost } = this.#condition(arm.condition, scope);
    return all([{ parts }, cost === 0 ? this.#visit(arm.value, scope) : this.#branch(rest, other, scope)]);
  }

  #condition(formula: Formula, scope: Scope): Outcome {
    const value = this.#value(formula, scope);
    const holds = typeof value === 'boolean' ? value : undefined;
    const values = this.#withValues(formula, scope, holds) ?? '';
    const parts = [{ span: formula.span, text: formulaText(formula), holds, values }];
    // The witness that has the step's effect is closer than one that only passes more guards.
    return all([{ parts, cost: holds === true ? 0 : this.#isAction(formula) ? 1000 : 1 }]);
  }

  #withValues(formula: Formula, scope: Scope, holds: boolean | undefined): string | undefined {
    if (formula.op !== 'call' && (formula.op !== 'builtin' || !comparisons.has(formula.name)))
      return undefined;
    const operands = formula.arguments.map((operand) => this.#text(operand, scope));
    if (operands.length === 0 || operands.includes(undefined)) return undefined;
    if (formula.op === 'call') return `${formula.definition.name.split('!').at(-1)}(${operands.join(', ')})`;
    // A true equation has one value.
    if (formula.name === '=' && holds === true) return operands[0];
    return operands.join(` ${formula.name} `);
  }

  #witness(formula: Formula<'forall' | 'exists'>, outer: Scope): Outcome | undefined {
    const bound = formula.bounds.flatMap(({ locals }) => locals);
    const tuples = this.#value(formula.bounds, outer, () => unionOver(formula, singletonOf(bound, formula)));
    const scopes = ((tuples ?? { elements: [] }) as { elements: readonly TlaValue[][] }).elements.map(
      (values): Scope => ({
        ...outer,
        locals: [...outer.locals, ...bound],
        inputs: { ...outer.inputs, values: [...outer.inputs.values, ...values] },
      }),
    );
    const witness = scopes.find((scope) => this.#value(formula.body, scope) === true);
    const compared = witness ? [witness] : scopes.filter(() => outer.budget.witnesses-- > 0);
    return closest(
      compared.map((scope) => {
        const chosen = scope.inputs.values.slice(outer.locals.length);
        const values = chosen.map((value, index) => `${bound[index]?.name} = ${key(value)}`).join(', ');
        return all([{ parts: [{ span: formula.span, values }] }, this.#visit(formula.body, scope)]);
      }),
    );
  }

  #let({ definitions, body }: Formula<'let'>, scope: Scope): Outcome {
    const parts = definitions.flatMap((definition) => {
      const { span } = definition.body;
      const value =
        definition.parameters.length > 0 || this.#isAction(definition.body)
          ? undefined
          : this.#value(definition, scope, () => call(definition, span));
      return value === undefined ? [] : { span, values: `${definition.name} = ${key(value)}` };
    });
    return all([{ parts }, this.#visit(body, scope)]);
  }

  #call(formula: Formula<'call'>, scope: Scope, isTop: boolean): Outcome {
    const { definition } = formula;
    const { lowering } = this.#queries;
    const own = this.#condition(formula, scope);
    if (lowering.facts.isRecursive(definition) || !(isTop || this.#isAction(formula))) return own;
    const body = this.#bodies.getOrInsertComputed(formula, () =>
      inlineCall(definition, formula.arguments, lowering),
    );
    const inner = this.#visit(body, { ...scope, isInAction: definition !== this.#relation });
    // The call of an action such as `Send(m)` says all that its source would.
    if (scope.isInAction === true && inner.parts.length < 2 && inner.bypassed.length === 0)
      return { ...own, cost: inner.cost };
    return all([{ sources: [definition.body.span], parts: isTop ? [] : own.parts }, inner]);
  }

  #isAction(formula: Formula): boolean {
    return this.#queries.lowering.facts.reads(formula).next.size > 0;
  }

  #text(formula: Formula, scope: Scope): string | undefined {
    const value = formula.op === 'lambda' ? undefined : this.#value(formula, scope);
    return value === undefined ? undefined : key(value);
  }

  /** Undefined if the formula cannot be evaluated, as when an earlier conjunct that guards it is false. */
  #value(
    owner: object,
    { inputs, locals, wrap }: Scope,
    create = () => owner as Formula,
  ): TlaValue | undefined {
    const compiled = this.#compiled.getOrInsertComputed(owner, () => new Map<string, Query>());
    const ids = locals.map(({ id }) => id).join();
    const query = compiled.getOrInsertComputed(ids, () => this.#queries.compile(wrap(create()), locals));
    return attempt(() => query.value(inputs));
  }
}
