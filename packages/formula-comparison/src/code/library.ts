// What the functions of the packages `tla` and `spec` mean. These tables are trusted: the functions' unit tests and the
// comparison with TLC check them.
import { integer, partOf, scalar, setOf } from '../formula/shape.js';
import {
  type Binder,
  bind,
  isFromOne,
  leaf,
  literal,
  type Operator,
  type Origin,
  refuse,
  type Term,
  term,
} from '../formula/term.js';
import {
  call,
  expectKind,
  type FunctionValue,
  object,
  opaque,
  toDomain,
  toSet,
  toTerm,
  toText,
  typed,
  type Value,
} from './value.js';

type Meaning = (at: Origin, ...args: readonly Value[]) => Value;

function variadic(meaning: Meaning): FunctionValue {
  return { kind: 'function', parameters: [], call: (args, at) => meaning(at, ...args) };
}

function builtIn(arity: number, meaning: Meaning): FunctionValue {
  return variadic((at, ...args) =>
    args.length === arity ? meaning(at, ...args) : refuse('this number of arguments', at),
  );
}

function operator(op: Operator, arity: number): FunctionValue {
  return builtIn(arity, (at, ...args) =>
    term(
      op,
      args.map((arg) => toTerm(arg, at)),
      at,
    ),
  );
}

const holds = (predicate: Value, args: readonly Value[], at: Origin): Term =>
  typed('boolean', call(predicate, args, at), at);

/** A function of a set and a predicate. */
export function selection(op: Binder, domain: typeof toSet = toSet): FunctionValue {
  return builtIn(2, (at, set, predicate) => bind(op, domain(set, at), (x) => holds(predicate, [x], at), at));
}

function image(op: Binder, set: Value, f: Value, at: Origin): Term {
  return bind(op, toSet(set, at), (x) => toTerm(call(f, [x], at), at), at);
}

function interval(low: Value, high: Value, at: Origin): Term {
  return term('..', [typed('integer', low, at), typed('integer', high, at)], at);
}

function isFunctionOn(value: Value, domain: Term, isInRange: Value, at: Origin): Term {
  const f = toTerm(value, at);
  const values = bind('\\A', domain, (x) => holds(isInRange, [term('apply', [f, x], at)], at), at);
  return term('/\\', [term('hasDomain', [f, domain], at), values], at);
}

const itemsOf = (array: Value, at: Origin): readonly Term[] =>
  expectKind('array', array, at).items.map((item) => toTerm(item, at));

const tla: Readonly<Record<string, Value>> = {
  at: operator('apply', 2),
  except: operator('except', 3),
  equal: operator('=', 2),
  isSubset: operator('\\subseteq', 2),
  union: operator('\\cup', 2),
  intersection: operator('\\cap', 2),
  difference: operator('\\', 2),
  exists: selection('\\E', toDomain),
  forAll: selection('\\A', toDomain),
  filter: selection('filter'),
  map: builtIn(2, (at, set, f) => image('map', set, f, at)),
  functionOn: builtIn(2, (at, set, f) => image('function', set, f, at)),
  set: builtIn(1, (at, array) => term('set', itemsOf(array, at), at)),
  including: builtIn(2, (at, set, x) =>
    term('\\cup', [toSet(set, at), term('set', [toTerm(x, at)], at)], at),
  ),
  implies: builtIn(2, (at, p, q) => term('=>', [typed('boolean', p, at), holds(q, [], at)], at)),
  range: builtIn(2, (at, low, high) => ({ kind: 'iterator', set: interval(low, high, at) })),
  product: builtIn(1, (at, sets) => ({ kind: 'iterator', set: expectKind('repeated', sets, at).product })),
  isFunctionOn: builtIn(3, (at, f, domain, isInRange) => isFunctionOn(f, toSet(domain, at), isInRange, at)),
  sequenceOn: builtIn(2, (at, set, f) => {
    const t = image('function', set, f, at);
    return { ...t, shape: { kind: 'sequence', of: partOf(t.shape, undefined) } };
  }),
  SubSeq: operator('SubSeq', 3),
  TlaSet: opaque('the class TlaSet'),
};

export const setClass: Value | undefined = tla['TlaSet'];

/** The argument of a specification's `constants`. */
export const assignment: Value = opaque('the assignment of the constants');

const identity = builtIn(1, (_, value) => value);

const steps = builtIn(3, (at, name, parameters, states) => {
  const label = term('label', itemsOf(parameters, at), at, toText(name, at));
  return { kind: 'states', formula: term('/\\', [label, expectKind('states', states, at).formula], at) };
});

/** The wrappers only reword errors. A guard's `check` is evaluated so that one with an effect is refused. */
function definer(at: Origin, _declarations: Value, guards: Value): Value {
  const body = builtIn(2, (where, _signature, f) => expectKind('function', f, where));
  const action = builtIn(2, (where, signature, value) => {
    const f = expectKind('function', value, where);
    const guard = expectKind('object', guards, at).fields.get(
      /\w+/.exec(toText(signature, where))?.[0] ?? '',
    );
    const check = guard && expectKind('object', guard, at).fields.get('check');
    const checked: FunctionValue['call'] = (args, site) => {
      if (check !== undefined) call(check, args, site);
      return expectKind('states', f.call(args, site), where);
    };
    return { ...f, call: checked };
  });
  return object(Object.entries({ operator: body, mapping: body, action, steps, bodyOf: identity }));
}

function readConstants(at: Origin, shapes: Value | undefined, given: Value): Value {
  if (given !== assignment) refuse('constants that are not those of the model', at);
  const declared = [...expectKind('object', shapes, at).fields];
  return object(
    declared.map(([name, type]) => [name, leaf('constant', name, expectKind('shape', type, at).shape)]),
    at,
  );
}

/** Expands a declaration to the table that it stands for. */
function specification(at: Origin, declaration: Value): Value {
  const { fields } = expectKind('object', declaration, at);
  const entries = (field: string) => [...expectKind('object', fields.get(field) ?? object([]), at).fields];
  const constants = builtIn(1, (where, given) => {
    const k = readConstants(at, fields.get('constants'), given);
    if (!fields.has('assumptions')) return k;
    const assumed = call(fields.get('assumptions'), [literal('the module', at), k], where);
    return { ...expectKind('assuming', assumed, at), result: k };
  });
  const invariants = entries('invariants').map(
    ([name, value]) => [name, object([['value', value]], at)] as const,
  );
  const refinements = entries('refinements').map(([name, value]) => {
    const entry = expectKind('object', value, at);
    return object([['name', literal(name, at)], ...entry.fields], entry.at);
  });
  const derived: Readonly<Record<string, Value>> = {
    constantNames: { kind: 'array', items: entries('constants').map(([name]) => literal(name, at)), at },
    constants,
    operators: object([...entries('operators'), ...invariants], at),
    refinements: { kind: 'array', items: refinements, at },
  };
  return object([...fields, ...Object.entries(derived)], at);
}

const spec: Readonly<Record<string, Value>> = {
  steps,
  specification: builtIn(1, specification),
  withoutProperties: identity,
  definer: builtIn(2, definer),
  UNCHANGED: variadic((at, state, ...names) => {
    const { fields } = expectKind('object', state, at);
    return object(
      names.map((name) => [toText(name, at), toTerm(fields.get(toText(name, at)), at)]),
      at,
    );
  }),
  hasDomain: variadic((at, f, ...domain) =>
    term(
      'hasDomain',
      [
        toTerm(f, at),
        term(
          'set',
          domain.map((x) => toTerm(x, at)),
          at,
        ),
      ],
      at,
    ),
  ),
  isSequenceOf: builtIn(3, (at, f, length, isInRange) =>
    isFunctionOn(f, interval(literal(1, at), length, at), isInRange, at),
  ),
  scalar: { kind: 'shape', shape: scalar },
  integer: { kind: 'shape', shape: integer },
  setOf: builtIn(1, (at, element) => ({
    kind: 'shape',
    shape: setOf(expectKind('shape', element, at).shape),
  })),
  readConstants: builtIn(3, (at, _module, shapes, given) => readConstants(at, shapes, given)),
  assume: builtIn(4, (at, _module, _name, condition) => ({
    kind: 'assuming',
    assumptions: [typed('boolean', condition, at)],
    result: opaque('undefined'),
  })),
};

/** The exports of each package. */
export const libraries: Readonly<Record<'tla' | 'spec', ReadonlyMap<string, Value>>> = {
  tla: new Map(Object.entries(tla)),
  spec: new Map(Object.entries(spec)),
};

/** `Array.from(range(1, n), () => set)` */
const arrayFrom = builtIn(2, (at, positions, f) => {
  const domain = expectKind('iterator', positions, at).set;
  if (!isFromOne(domain)) refuse('this use of Array.from', at);
  return { kind: 'repeated', product: term('functionSet', [domain, toSet(call(f, [], at), at)], at) };
});

export const globals: ReadonlyMap<string, Value> = new Map([['Array', object([['from', arrayFrom]])]]);
