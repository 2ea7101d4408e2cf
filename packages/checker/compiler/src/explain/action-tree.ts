import { setsText, withElements } from '../code/collections.js';
import { useOfValues } from '../code/definition-code.js';
import { listOf, objectOf, valueOf, type Writer } from '../code/writer.js';
import {
  call,
  constant,
  type Definition,
  type Formula,
  type FormulaBound,
  type Local,
  localUse,
  newDefinition,
  newLocal,
} from '../formula/formula.js';
import { componentsOf, copyWith } from '../formula/place.js';
import type { Span } from '../parse/syntax.js';
import { variableIn } from '../steps/planning.js';
import type { ActionTree, Node } from './nearest-step.js';
import { type Asked, type Binding, loadQuestion, sceneText } from './question.js';

/** An action, and the constraints that restrict its steps. */
export interface ConstrainedAction {
  readonly action: Definition;
  readonly actionConstraints?: readonly Definition[];
  readonly constraints?: readonly Definition[];
  /** How the specification finds the current event of its log: by the variable with this index, or by `TLCGet("level")`. */
  readonly position?: number | 'level';
}

/** Definitions are inlined at each use, which can take exponential space. */
const maxNodes = 20_000;

class TooLarge extends Error {}

/** Compiles an action for `nearestPath`. Undefined if it is too large. */
export function actionTree(source: ConstrainedAction, asked: Asked): ActionTree | undefined {
  const { action, actionConstraints = [], constraints = [], position } = source;
  const write = (w: Writer): string => {
    const parts = new PartWriter(position);
    const top: Scope = { bindings: [], definitions: [] };
    const part = (inner: Writer, definition: Definition): string =>
      parts.inline(inner, useOfValues(inner, definition), top);
    const root = w.function(['v'], (inner) => {
      const after = constraints.map((definition) =>
        node(inner, 'constraint', () => ({
          readsLog: parts.readsLog(inner, definition.body),
          body: part(inner, definition),
        })),
      );
      const steps = [action, ...actionConstraints].map((definition) => part(inner, definition));
      return node(inner, 'and', () => ({ items: listOf([...steps, ...after]) }));
    });
    const enter = w.function(['now', 'next'], (inner) => {
      for (const index of asked.variables.keys())
        inner.push(`x${index} = now[${index}] ?? N[${index}];`, `p${index} = next[${index}] ?? N[${index}];`);
      return undefined;
    });
    return objectOf({ variables: JSON.stringify(asked.variables), enter, root });
  };
  try {
    return loadQuestion(asked, write) as ActionTree;
  } catch (error) {
    if (error instanceof TooLarge) return undefined;
    throw error;
  }
}

interface Scope {
  /** The names that are shown with a false condition. */
  readonly bindings: readonly Binding[];
  /** The LET definitions and operator arguments in scope. */
  readonly definitions: readonly Definition[];
}

type Fields = Parameters<typeof objectOf>[0];

/** The code of a `Part`. */
function node(w: Writer, type: Node['type'], fields: (inner: Writer) => Fields): string {
  return w.function([], (inner) => objectOf({ type: JSON.stringify(type), ...fields(inner) }));
}

/** Each formula gets its own copy of the definitions in scope: a cached value would be stale after backtracking. */
function closed(body: Formula, { definitions }: Scope): Formula {
  return { op: 'let', definitions, body, span: body.span };
}

function reading({ facts }: Writer, formulas: readonly Formula[]): Fields {
  const indices = (state: 'now' | 'next'): string =>
    JSON.stringify([...new Set(formulas.flatMap((formula) => [...facts.reads(formula)[state]]))]);
  return { now: indices('now'), next: indices('next') };
}

class PartWriter {
  readonly #position: ConstrainedAction['position'];
  /** The bindings that are in scope where a LET definition or an argument is written. */
  readonly #bindings = new Map<Definition, readonly Binding[]>();
  #nodes = 0;

  constructor(position: ConstrainedAction['position']) {
    this.#position = position;
  }

  readsLog({ facts }: Writer, formula: Formula): boolean {
    const position = this.#position;
    if (position === undefined) return false;
    return position === 'level' ? facts.hasEffects(formula) : facts.reads(formula).now.has(position);
  }

  /** The body of a definition. Arguments are passed by name, so they can be actions, or variables that the body assigns. */
  inline(w: Writer, { definition, arguments: operands }: Formula<'call'>, scope: Scope): string {
    const { parameters, body } = definition;
    const values = new Map<Local, Formula>();
    const definitions = [...scope.definitions];
    const bindings = [...(this.#bindings.get(definition) ?? [])];
    for (const [index, parameter] of parameters.entries()) {
      const operand = operands[index] as Formula;
      const { argument, use } = namedArgument(w, parameter, operand, body.span);
      this.#bindings.set(argument, scope.bindings);
      definitions.push(argument);
      values.set(parameter, use);
      if (parameter.arity === 0) bindings.push([parameter.name, use]);
    }
    return this.#part(w, copyWith(body, values, w.lowering), { bindings, definitions });
  }

  #part(w: Writer, formula: Formula, scope: Scope): string {
    if (++this.#nodes > maxNodes) throw new TooLarge();
    if (formula.op === 'and') return this.#junction(w, formula, scope);
    if (formula.op === 'let') {
      for (const definition of formula.definitions) this.#bindings.set(definition, scope.bindings);
      const definitions = [...scope.definitions, ...formula.definitions];
      return this.#part(w, formula.body, { ...scope, definitions });
    }
    const isAction = w.facts.reads(formula).next.size > 0;
    const isOpened = isAction || this.readsLog(w, formula);
    return (
      (isOpened ? this.#opened(w, formula, scope, isAction) : undefined) ?? this.#test(w, formula, scope)
    );
  }

  /** Undefined for a formula that has no parts to search. */
  #opened(w: Writer, formula: Formula, scope: Scope, isAction: boolean): string | undefined {
    const { span } = formula;
    switch (formula.op) {
      case 'or':
        return this.#junction(w, formula, scope);
      case 'exists':
        return this.#exists(w, formula, scope);
      case 'if':
        return this.#if(w, formula.condition, formula.consequent, formula.alternative, scope);
      case 'case': {
        const [arm, ...arms] = formula.arms;
        if (arm === undefined) return formula.other && this.#part(w, formula.other, scope);
        return this.#if(w, arm.condition, arm.value, { ...formula, arms }, scope);
      }
      case 'call': {
        const { definition } = formula;
        const isOwn = definition.inner || definition.action !== undefined;
        return isOwn && !w.facts.isRecursive(definition) ? this.inline(w, formula, scope) : undefined;
      }
      case 'compose':
        return node(w, 'compose', (inner) => ({
          left: this.#part(inner, formula.left, scope),
          right: this.#part(inner, formula.right, scope),
        }));
      case 'unchanged':
        return this.#unchanged(w, formula, scope);
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '=>' && isAction) return this.#if(w, left, right, constant(true, span), scope);
        if (formula.name === '\\in') return this.#assign(w, formula, left, right, scope);
        if (formula.name !== '=') return undefined;
        return this.#assign(w, formula, left, { op: 'set', elements: [right], span }, scope);
      }
      default:
        return undefined;
    }
  }

  #test(w: Writer, formula: Formula, scope: Scope): string {
    const { now, next } = w.facts.reads(formula);
    const bindings = scope.bindings.map(([name, value]): Binding => [name, closed(value, scope)]);
    return node(w, 'test', (inner) => ({
      ...reading(inner, [formula]),
      isSelector: this.readsLog(inner, formula) && [...now, ...next].every((one) => one === this.#position),
      holds: inner.function([], (own) => own.truth(closed(formula, scope))),
      why: sceneText(inner, bindings, closed(formula, scope)),
    }));
  }

  #junction(w: Writer, formula: Formula<'and' | 'or'>, scope: Scope): string {
    return node(w, formula.op, (inner) => ({
      ...(formula.op === 'or' ? reading(inner, [formula]) : {}),
      items: listOf(formula.items.map((item) => this.#part(inner, item, scope))),
    }));
  }

  #if(w: Writer, condition: Formula, consequent: Formula, alternative: Formula, scope: Scope): string {
    return node(w, 'if', (inner) => ({
      ...reading(inner, [condition]),
      branch: inner.function([], (own) => {
        const holds = own.truth(closed(condition, scope));
        return `${holds} ? ${this.#part(own, consequent, scope)} : ${this.#part(own, alternative, scope)}`;
      }),
    }));
  }

  #exists(w: Writer, formula: Formula<'forall' | 'exists'>, scope: Scope): string {
    const { bounds, body, span } = formula;
    const bound = bounds.flatMap(({ locals }) =>
      locals.map((one): Binding => [one.name, localUse(one, span)]),
    );
    const bindings = [...scope.bindings, ...bound];
    return node(w, 'exists', (inner) => ({
      ...reading(inner, [formula]),
      domain: this.#domain(inner, bounds, span, scope),
      body: withElements(inner, bounds, (own) => this.#part(own, body, { ...scope, bindings })),
    }));
  }

  #domain(w: Writer, bounds: readonly FormulaBound[], span: Span, scope: Scope): string {
    const closedBounds = bounds.map((bound) => ({ ...bound, set: closed(bound.set, scope) }));
    const sets = bounds.map(({ set }) => set);
    return objectOf({
      ...reading(w, sets),
      span: w.span(span),
      sets: w.function([], (inner) => listOf(setsText(inner, closedBounds, valueOf))),
      nonEmpty: this.#test(w, { op: 'exists', bounds, body: constant(true, span), span }, scope),
    });
  }

  /** Undefined unless the target is a primed variable. */
  #assign(w: Writer, test: Formula, target: Formula, set: Formula, scope: Scope): string | undefined {
    const variable = variableIn(target, true);
    if (typeof variable !== 'number') return undefined;
    const { span } = test;
    const bound = { locals: [newLocal(w.lowering, 'value')], tuple: false, set, span };
    return node(w, 'assign', (inner) => ({
      variable,
      domain: this.#domain(inner, [bound], span, scope),
      test: this.#test(inner, test, scope),
    }));
  }

  /** One part for each component, since some may be assigned already and others not. */
  #unchanged(w: Writer, { of: whole, span }: Formula<'unchanged'>, scope: Scope): string {
    const component = (inner: Writer, of: Formula): string => {
      const text = `UNCHANGED ${/^\w+$/.test(of.span.text) ? of.span.text : `(${of.span.text})`}`;
      const test: Formula = { op: 'unchanged', of, span: { ...span, text } };
      const same: Formula = { op: 'set', elements: [of], span };
      return (
        this.#assign(inner, test, { op: 'prime', of, span }, same, scope) ?? this.#test(inner, test, scope)
      );
    };
    return node(w, 'and', (inner) => ({
      items: listOf(componentsOf(whole, inner.lowering).map((of) => component(inner, of))),
    }));
  }
}

/** A definition for an argument, and the formula that replaces its parameter. The formula keeps the parameter's name as its text. */
function namedArgument(
  { lowering }: Writer,
  parameter: Local,
  operand: Formula,
  within: Span,
): { readonly argument: Definition; readonly use: Formula } {
  const span = { ...within, text: parameter.name };
  if (operand.op !== 'lambda') {
    const argument = newDefinition(lowering, parameter.name, operand);
    return { argument, use: call(argument, span) };
  }
  const argument = {
    ...newDefinition(lowering, parameter.name, operand.body),
    parameters: operand.parameters,
  };
  const parameters = operand.parameters.map(({ name }) => newLocal(lowering, name, 0));
  const operands = parameters.map((local) => localUse(local, span));
  return { argument, use: { op: 'lambda', parameters, body: call(argument, operand.span, operands), span } };
}
