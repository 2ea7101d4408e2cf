// What the functions of `synod/spec` mean. Like `library.ts`, this table is trusted.
import {
  arrayOf,
  boolean,
  forms,
  functionOf,
  integer,
  recordOf,
  type Shape,
  scalar,
  setOf,
  unknown,
} from '../formula/shape.js';
import { leaf, literal, type Origin, refuse, term } from '../formula/term.js';
import { toEach } from './convert.js';
import { isFunctionOn } from './library.js';
import { member } from './members.js';
import { observing, silent } from './observer.js';
import {
  builtIn,
  call,
  expectKind,
  type FunctionValue,
  fieldsOf,
  object,
  opaque,
  toTerm,
  toText,
  type Value,
  variadic,
} from './value.js';

const identity = builtIn(1, (_, value) => value);

const steps = builtIn(3, (at, action, given, states) => {
  const values = given.kind === 'object' ? [...given.fields.values()] : expectKind('array', given, at).items;
  const label = Object.entries<Value>({ action, parameters: { kind: 'array', items: values, at } });
  return {
    kind: 'states',
    each: (test) => toEach(states, at)((state) => test(object([...label, ['state', state]], at))),
  };
});

/** The wrappers only reword errors. A guard's `check` is evaluated so that one with an effect is refused. */
function definer(at: Origin, _declarations: Value, guards: Value = object([])): Value {
  const body = builtIn(2, (where, _signature, f) => expectKind('function', f, where));
  const action = builtIn(2, (where, signature, value) => {
    const f = expectKind('function', value, where);
    const guard = expectKind('object', guards, at).fields.get(
      /\w+/.exec(toText(signature, where))?.[0] ?? '',
    );
    const check = guard && expectKind('object', guard, at).fields.get('check');
    const checked: FunctionValue['call'] = (args, site) => {
      if (check !== undefined) observing(silent, () => call(check, args, site));
      return f.call(args, site);
    };
    return { ...f, call: checked };
  });
  return object(Object.entries({ operator: body, mapping: body, action, steps, bodyOf: identity }));
}

/** `readConstants` rejects a value of another shape. */
function readConstants(at: Origin, shapes: Value | undefined, given: Value): Value {
  const read = ([name, type]: readonly [string, Value]): readonly [string, Value] => {
    const value = toTerm(member(given, literal(name, at), at), at);
    if (value.op !== 'constant') refuse('constants that are not those of the model', at);
    return [name, leaf('constant', value.name, expectKind('shape', type, at).shape)];
  };
  return object(Array.from(expectKind('object', shapes, at).fields, read), at);
}

/** Expands a declaration to the table that it stands for. */
function specification(at: Origin, declaration: Value): Value {
  const { fields } = expectKind('object', declaration, at);
  const entries = (field: string) => [...expectKind('object', fields.get(field) ?? object([]), at).fields];
  const constants = builtIn(1, (where, given) => {
    const k = readConstants(at, fields.get('constants'), given);
    const check = fields.get('assumptions');
    if (check?.kind === 'function')
      return { ...expectKind('assuming', call(check, [literal('the module', at), k], where), at), result: k };
    return {
      kind: 'assuming',
      assumptions: entries('assumptions').map(([, holds]) => toTerm(call(holds, [k], at), at)),
      result: k,
    };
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
    actions: object(entries('actions'), at),
    operators: object([...entries('operators'), ...invariants], at),
    invariants: { kind: 'array', items: invariants.map(([name]) => literal(name, at)), at },
    refinements: { kind: 'array', items: refinements, at },
  };
  return object([...fields, ...Object.entries(derived)], at);
}

const shape = (value: Shape): Value => ({ kind: 'shape', shape: value });

const composite = (arity: number, build: (...parts: readonly Shape[]) => Shape): Value =>
  builtIn(arity, (at, ...parts) => shape(build(...parts.map((part) => expectKind('shape', part, at).shape))));

export const specLibrary: Readonly<Record<string, Value>> = {
  steps,
  specification: builtIn(1, specification),
  withoutProperties: identity,
  definer: variadic(definer),
  UNCHANGED: variadic((at, state, ...names) =>
    object(
      names.map((name) => [toText(name, at), toTerm(fieldsOf(state)?.get(toText(name, at)), at)]),
      at,
    ),
  ),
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
  isSequenceOf: builtIn(3, (at, f, length, test) =>
    isFunctionOn(toTerm(f, at), term('..', [literal(1, at), toTerm(length, at)], at), test, at),
  ),
  scalar: shape({ ...scalar, forms: forms.scalar - forms.boolean }),
  integer: shape(integer),
  boolean: shape(boolean),
  anyValue: shape(unknown),
  setOf: composite(1, setOf),
  sequenceOf: composite(1, arrayOf),
  functionOf: composite(2, (argument, result) =>
    functionOf(forms.array | forms.object | forms.function, argument, result),
  ),
  recordOf: builtIn(1, (at, fields) =>
    shape(
      recordOf(
        Array.from(expectKind('object', fields, at).fields, ([name, part]) => [
          name,
          expectKind('shape', part, at).shape,
        ]),
      ),
    ),
  ),
  readConstants: builtIn(3, (at, _module, shapes, given) => readConstants(at, shapes, given)),
  assume: builtIn(4, (at, _module, _name, holds) => ({
    kind: 'assuming',
    assumptions: [toTerm(holds, at)],
    result: opaque('undefined'),
  })),
};
