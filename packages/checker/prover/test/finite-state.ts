import { nameOf, TlaFunction, type TlaValue } from '@synod/tla';
import type { State } from '../dist/encode/evaluate.js';
import { integer, type SetValue, scalar, type Value } from '../dist/encode/value.js';
import { interpret, type Model } from '../dist/smt/finite-model.js';
import { apply, is, keyOf, literal, type Sort, type Term, type Variable } from '../dist/smt/term.js';

type Environment = Map<Variable, Term>;

/** Builds the model in which symbolic values stand for given TLA+ values. It is the inverse of `reify`. */
export function modelOf(values: State, concrete: readonly TlaValue[], integers: readonly number[]): Model {
  const domains = new Map<Sort, Term[]>([
    ['Bool', [false, true]],
    ['Int', [...integers]],
  ]);
  // A sort is never empty. Its first element is in no relation.
  const domainOf = (sort: Sort): Term[] => {
    if (!domains.has(sort)) domains.set(sort, [literal(sort, 'unused')]);
    return domains.get(sort) as Term[];
  };
  const model: Model = { domains: domainOf, cells: new Map() };
  const element = (sort: Sort, text: string): Term => {
    const term = literal(sort, text);
    if (!domainOf(sort).some((other) => keyOf(other) === keyOf(term))) domainOf(sort).push(term);
    return term;
  };
  const termOf = (sort: Sort, value: TlaValue): Term => {
    if (typeof value === 'number' || typeof value === 'boolean') return value;
    return element(sort, typeof value === 'symbol' ? nameOf(value) : (value as string));
  };
  const assign = (term: Term, value: Term, environment: Environment): void => {
    if (is('variable', term)) environment.set(term, value);
    if (!is('apply', term)) return;
    const cell = apply(
      term.symbol,
      term.args.map((arg) => interpret(arg, model, environment)),
    );
    model.cells.set(keyOf(cell), { term: cell, value });
  };
  const loadSet = (set: SetValue, elements: Iterable<TlaValue>, outer: Environment): void => {
    for (const item of elements) {
      const generator = set.generators().find(({ value }) => hasTags(value, item));
      if (generator === undefined) throw new Error('no shape fits an element');
      const environment = new Map(outer);
      load(generator.value, item, environment);
      assign(generator.guard, true, environment);
    }
  };
  const load = (value: Value | undefined, item: TlaValue, environment: Environment): void => {
    if (value && 'box' in value && value.box) {
      const { sort, index } = value.box;
      assign(index, element(sort, `box${domainOf(sort).length}`), environment);
    }
    if (value?.kind === 'scalar') assign(value.term, termOf(value.sort, item), environment);
    else if (value?.kind === 'set') loadSet(value, item as Iterable<TlaValue>, environment);
    else if (value?.kind === 'record') {
      for (const [key, field] of entriesOf(item))
        load(value.fields.get(`${key as string | number}`), field, environment);
    } else if (value?.kind === 'function') {
      const entries = entriesOf(item);
      const first = value.domain.generators()[0]?.value;
      const sort = first?.kind === 'scalar' ? first.sort : 'Int';
      if (value.length !== undefined) assign(value.length, entries.length, environment);
      for (const [key, result] of entries)
        load(
          value.at(typeof key === 'number' ? integer(key) : scalar(sort, termOf(sort, key))),
          result,
          environment,
        );
    } else throw new Error(`cannot load a value of kind ${value?.kind}`);
  };
  values.forEach((value, index) => load(value, concrete[index] as TlaValue, new Map()));
  return model;
}

function entriesOf(value: TlaValue): readonly (readonly [TlaValue, TlaValue])[] {
  if (Array.isArray(value)) return value.map((item: TlaValue, index) => [index + 1, item]);
  return value instanceof TlaFunction
    ? value.domain.map((key, index) => [key, value.values[index] as TlaValue])
    : Object.entries(value as Record<string, TlaValue>);
}

/** Whether a concrete value matches the literal fields (tags) of a symbolic value, such as `type |-> "request"`. */
function hasTags(symbolic: Value, item: TlaValue): boolean {
  if (symbolic.kind === 'scalar') return !is('literal', symbolic.term) || symbolic.term.text === item;
  return (
    symbolic.kind !== 'record' ||
    entriesOf(item).every(([key, field]) => {
      const part = symbolic.fields.get(`${key as string | number}`);
      return part !== undefined && hasTags(part, field);
    })
  );
}
