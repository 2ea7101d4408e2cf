// Pairs the definitions of a module with their code: the exported function, and the entries of the `Specification`
// object, which is called the table here.
import type { Instance, Unit } from '@synod/compiler';
import type { Exports } from './code/files.js';
import { assignment } from './code/library.js';
import {
  call,
  expectKind,
  type ObjectValue,
  object,
  toTerm,
  toText,
  typed,
  type Value,
} from './code/value.js';
import { elementOf, type Shape, unknown, untested } from './formula/shape.js';
import { leaf, literal, type Origin, operands, prime, refuse, type Term, term } from './formula/term.js';
import { originOf, type Scope, type TlaTranslator, valueOf } from './tla.js';

/** Two terms that must be the same formula. Translating them may be refused. */
export type Obligation = () => readonly [code: Term, spec: Term];

export interface Transcribed {
  readonly module: string;
  readonly tla: TlaTranslator;
  readonly table: ObjectValue;
  /** The functions that the module's entry point exports. */
  readonly exports: Exports;
  readonly tablesOf: (module: string) => readonly ObjectValue[];
  /** The first line of the module, for what belongs to no definition. */
  readonly header: Origin;
}

/** A symbolic state, for the code and for the TLA+. */
interface World {
  readonly state: ObjectValue;
  readonly scope: Scope;
}

export class Obligations {
  readonly #transcribed: Transcribed;
  readonly #at: Origin;
  /** The constants, as the code reads them. Their shapes hold for all that it accepts. */
  readonly #k: ObjectValue;
  readonly #assumptions: readonly Term[];
  /** TypeOK is compared in all states, and every other definition in the states that have its shapes. */
  readonly #anyState: World;
  readonly #typedState: World;
  readonly #next: string;
  /** The label of each action, by the name of its definition. */
  readonly #labels: ReadonlyMap<unknown, string>;
  readonly #refinements: ReadonlyMap<string, ObjectValue>;

  constructor(transcribed: Transcribed) {
    const { table, header } = transcribed;
    const at = table.at ?? header;
    this.#transcribed = transcribed;
    this.#at = at;
    const read = call(table.fields.get('constants'), [assignment], at);
    this.#k = expectKind('object', read.kind === 'assuming' ? read.result : read, at);
    this.#assumptions = read.kind === 'assuming' ? read.assumptions : [];
    this.#anyState = this.#world(() => untested);
    const shapes = new Map(shapesIn(valueOf(this.#anyState.scope, 'TypeOK', [], header)));
    this.#typedState = this.#world((name) => shapes.get(name) ?? unknown);
    const textOr = ({ fields }: ObjectValue, field: string, otherwise: string): string =>
      fields.has(field) ? toText(fields.get(field), at) : otherwise;
    this.#next = textOr(table, 'nextName', 'Next');
    this.#labels = new Map(
      Array.from(this.#entries('actions'), ([label, entry]) => [textOr(entry, 'definition', label), label]),
    );
    const refinements = expectKind('array', table.fields.get('refinements'), at).items.map((item) =>
      expectKind('object', item, at),
    );
    this.#refinements = new Map(refinements.map((entry) => [textOr(entry, 'name', ''), entry]));
    if (this.#refinements.size < refinements.length) refuse('two refinements with one name', at);
    if (this.#labels.size < this.#entries('actions').size) refuse('two actions with one definition', at);
  }

  #world(shapeOf: (variable: string) => Shape): World {
    const { module, tla } = this.#transcribed;
    const variable = (name: string): Term => leaf('variable', name, shapeOf(name));
    return {
      state: object(tla.declaredIn(module, 'variables').map((name) => [name, variable(name)])),
      scope: tla.scopeOf(module, (name, type) =>
        type === 'variables' ? variable(name) : this.#constant(name),
      ),
    };
  }

  #constant(name: string): Term {
    const value = this.#k.fields.get(name);
    return leaf('constant', name, value?.kind === 'term' ? value.shape : unknown);
  }

  #entries(field: 'actions' | 'operators'): ReadonlyMap<string, ObjectValue> {
    const { fields } = expectKind('object', this.#transcribed.table.fields.get(field), this.#at);
    return new Map(Array.from(fields, ([name, entry]) => [name, expectKind('object', entry, this.#at)]));
  }

  /** The sets over which the parameters of an entry range. */
  #domains(entry: ObjectValue | undefined): readonly Term[] {
    const formals = entry?.fields.get('formals');
    if (formals === undefined) return [];
    const { fields, at = this.#at } = expectKind('object', formals, this.#at);
    return Array.from(fields.values(), (set) => ({ ...this.#constant(toText(set, at)), at }));
  }

  /** The declarations and assumptions, and that the table names only what the module defines. */
  ofModule(): readonly Obligation[] {
    const { module, tla, table, header } = this.#transcribed;
    const at = this.#at;
    const { scope } = this.#typedState;
    const units = tla.unitsOf(module);
    const variables = tla.declaredIn(module, 'variables').map((name) => literal(name, header));
    const constants = object(tla.declaredIn(module, 'constants').map((name) => [name, this.#constant(name)]));
    const listed = [...this.#labels.keys(), ...this.#entries('operators').keys(), 'Init', this.#next];
    const stray = listed.find((name) => !scope.has(String(name)));
    if (stray !== undefined) refuse(`${stray}, which ${module} does not define`, at);
    const assumed = (): readonly Term[] =>
      units.flatMap((unit) => {
        if (unit.type !== 'assume') return [];
        const { name, body } = unit;
        return name === undefined ? tla.translate(body, scope) : valueOf(scope, name, [], originOf(unit));
      });
    // A module refines one that it extends without substituting anything.
    const extended = [...this.#refinements.keys()].filter((name) => !scope.has(name));
    const span = { ...identity.span, ...header() };
    return [
      () => [toTerm(table.fields.get('variables'), at), term('tuple', variables, header)],
      () => [toTerm(this.#k, at), toTerm(constants, header)],
      () => [term('/\\', this.#assumptions, this.#k.at), term('/\\', assumed(), header)],
      ...extended.flatMap((name) => this.of({ ...identity, module: name, span }, name)),
    ];
  }

  /** None for a definition without code of its own, such as a temporal formula. */
  of(unit: Unit, name: string): readonly Obligation[] {
    const { table, exports, tla } = this.#transcribed;
    const world = name === 'TypeOK' ? this.#anyState : this.#typedState;
    const label = this.#labels.get(name);
    const action = label === undefined ? undefined : this.#entries('actions').get(label);
    const operator = this.#entries('operators').get(name);
    const refinement = this.#refinements.get(name);
    if ((unit.type === 'instance') !== (refinement !== undefined))
      refuse(
        `refinements that do not match the module at ${name}`,
        expectKind('array', table.fields.get('refinements'), this.#at).at,
      );
    const domains = this.#domains(action ?? operator ?? refinement);
    const formals = ('parameters' in unit ? unit.parameters : []).map((parameter, index) => {
      const domain = domains[index];
      const shape = domain === undefined ? tla.argumentShapes.get(unit)?.[index] : elementOf(domain.shape);
      return leaf('formal', parameter.name, shape ?? untested);
    });
    const specAt = originOf(unit);
    const formula = (): Term => valueOf(world.scope, name, formals, specAt);
    const against = (result: Value, at: Origin, isLabelled = false): ReturnType<Obligation> => {
      if (unit.type === 'instance') return this.#mapping(unit, formals, result, at);
      if (name === 'Init') return [expectKind('states', result, at).formula, prime(formula())];
      if (isLabelled) return [expectKind('states', result, at).formula, this.#labelled(formula())];
      if (label !== undefined || result.kind === 'states')
        return [expectKind('states', result, at).formula, formula()];
      return [result.kind === 'iterator' ? result.set : toTerm(result, at), assignedValue(formula())];
    };
    const entry = (
      owner: ObjectValue | undefined,
      field: string,
      args: readonly Value[],
      isLabelled = false,
    ): readonly Obligation[] => {
      const at = owner?.at ?? this.#at;
      return owner === undefined
        ? []
        : [() => against(call(owner.fields.get(field), args, at), at, isLabelled)];
    };
    const exported = (f: Value, args: readonly Term[]): readonly [Value, Origin] => {
      const { parameters, at = this.#at } = expectKind('function', f, this.#at);
      const leading = parameters.slice(0, Math.max(0, parameters.length - args.length)).map((parameter) => {
        if (parameter === 'k' || parameter === '_') return this.#k;
        return parameter === 's' || parameter === 'state' ? world.state : refuse('this parameter list', at);
      });
      return [call(f, [...leading, ...args], at), at];
    };
    const own = exports(name);
    // A set may be transcribed as its membership test: `isMessage(k, m)` is `m \in Message`.
    const test = exports(`is${name}`);
    const element = leaf('formal', 'the element', untested);
    const args = [this.#k, world.state, ...formals];
    const obligations: (Obligation | false | undefined)[] = [
      own && (() => against(...exported(own, formals), name === this.#next && label === undefined)),
      test &&
        (() => [
          typed('boolean', ...exported(test, [...formals, element])),
          term('\\in', [element, formula()], specAt),
        ]),
      ...entry(action, 'next', args),
      ...entry(operator, 'value', args),
      ...entry(refinement, 'mapping', args),
      ...entry(name === 'Init' ? table : undefined, 'Init', [this.#k]),
      ...entry(name === this.#next ? table : undefined, 'Next', args, true),
      name === this.#next && (() => this.#actionDomains(this.#labelled(formula()))),
      unit.type === 'instance' && refinement && (() => this.#abstractConstants(unit, formals, refinement)),
    ];
    return obligations.filter((obligation) => typeof obligation === 'function');
  }

  /** Adds the labels that TLC gives the steps of a next-state relation. */
  #labelled(t: Term): Term {
    const label = t.op === 'use' ? this.#labels.get(t.name) : undefined;
    if (label !== undefined) return term('/\\', [term('label', t.actuals ?? [], t.at, label), t], t.at);
    return ['use', '\\/', '\\E'].includes(t.op)
      ? { ...t, args: t.args.map((arg) => this.#labelled(arg)) }
      : t;
  }

  /** The parameters of each action range over the sets that Next quantifies over. */
  #actionDomains(next: Term): ReturnType<Obligation> {
    const labelsIn = (t: Term): readonly Term[] => (t.op === 'label' ? [t] : t.args.flatMap(labelsIn));
    const labels = labelsIn(next);
    const listed = Array.from(this.#entries('actions'), ([name, entry]) =>
      term('label', this.#domains(entry), entry.at, name),
    );
    const quantified = labels.map((label) => ({
      ...label,
      args: label.args.map((x) => x.variable?.domain ?? x),
    }));
    return [term('set', listed, this.#at), term('set', quantified, next.at)];
  }

  #substituted(instance: Instance, formals: readonly Term[], type: 'constants' | 'variables'): Term {
    const { tla } = this.#transcribed;
    const substitute = tla.substitution(instance, formals, this.#typedState.scope);
    return toTerm(
      object(tla.declaredIn(instance.module, type).map((name) => [name, substitute(name)])),
      originOf(instance),
    );
  }

  #mapping(instance: Instance, formals: readonly Term[], result: Value, at: Origin): ReturnType<Obligation> {
    const { tla } = this.#transcribed;
    // The abstract code reads a sequence as an array, so an equal function would not do.
    const abstract = tla.scopeOf(instance.module, (name) => leaf('variable', name, untested));
    const { fields, at: where = at } = expectKind('object', result, at);
    for (const [name, { kind }] of shapesIn(valueOf(abstract, 'TypeOK', [], originOf(instance))))
      if (kind === 'sequence')
        typed('sequence', fields.get(name), toTerm(fields.get(name), where).at ?? where);
    return [toTerm(result, at), this.#substituted(instance, formals, 'variables')];
  }

  #abstractConstants(
    instance: Instance,
    formals: readonly Term[],
    refinement: ObjectValue,
  ): ReturnType<Obligation> {
    const { tla, tablesOf } = this.#transcribed;
    const { fields, at = this.#at } = refinement;
    if (!tablesOf(instance.module).some((table) => table === fields.get('above')))
      refuse(`an abstract specification other than ${instance.module}`, at);
    const given = expectKind('object', call(fields.get('constants'), [this.#k], at), at);
    const declared = tla.declaredIn(instance.module, 'constants');
    const used = object(
      [...given.fields].filter(([name]) => declared.includes(name)),
      given === this.#k ? at : given.at,
    );
    return [toTerm(used, at), this.#substituted(instance, formals, 'constants')];
  }
}

const identity: Instance & Unit = {
  type: 'instance',
  name: undefined,
  module: '',
  parameters: [],
  substitutions: [],
  local: false,
  documentation: '',
  span: { file: '', line: 1, column: 1, endLine: 1, endColumn: 1, text: '' },
};

/** `Send(m) == msgs' = e` is transcribed as a function that returns e. */
function assignedValue(t: Term): Term {
  return t.op === '=' && operands(t)[0].op === 'primed' ? operands(t)[1] : t;
}

/** The shapes that a type invariant gives the variables. */
function shapesIn(t: Term): readonly (readonly [string, Shape])[] {
  const [variable, set] = operands(t);
  if (t.op === '\\E') return shapesIn(set);
  if (t.op === '/\\' || t.op === 'use') return t.args.flatMap(shapesIn);
  if ((t.op !== '\\in' && t.op !== '\\subseteq') || variable.op !== 'variable') return [];
  return [[String(variable.name), t.op === '\\in' ? elementOf(set.shape) : set.shape]];
}
