// Reads a `Specification` object, which is called the table here, and gives it and its module the same symbols.
import type { Modules } from '@synod/compiler';
import type { OpenModule } from '@synod/compiler/internal';
import type { Config } from '@synod/tla';
import {
  call,
  expectKind,
  itemsOf,
  type ObjectValue,
  object,
  toTerm,
  toText,
  type Value,
} from '../code/value.js';
import { partOf, type Shape, unknown } from '../formula/shape.js';
import { leaf, type Origin, refuse, type Term } from '../formula/term.js';
import { Actions } from '../tla/actions.js';
import { openModule } from '../tla/model.js';
import type { State } from '../tla/translate.js';

export interface Source {
  readonly modules: Modules;
  readonly root: string;
  readonly config: Config;
  /** The order in which TLC meets strings and model values. Only a model has one. */
  readonly order: (() => readonly string[]) | undefined;
}

export type Entries = ReadonlyMap<string, ObjectValue>;

export interface Subject extends Source {
  readonly table: ObjectValue;
  readonly at: Origin;
  /** The name of the module that the table transcribes, and its first line. */
  readonly name: string;
  readonly header: Origin;
  readonly module: OpenModule;
  readonly actions: Actions;
  /** The constants, as the code reads them. Their shapes hold for all that it accepts. */
  readonly k: ObjectValue;
  readonly constantNames: readonly string[];
}

/** What `constants` returns for any values, with the assumptions that it checks. */
export function readConstants({
  table,
  at,
  constantNames,
}: Pick<Subject, 'table' | 'at' | 'constantNames'>): Extract<Value, { kind: 'assuming' }> {
  const assignment = object(constantNames.map((name) => [name, leaf('constant', name, unknown)]));
  const result = call(table.fields.get('constants'), [assignment], at);
  return result.kind === 'assuming' ? result : { kind: 'assuming', assumptions: [], result };
}

export function constantNamesOf({ fields }: ObjectValue, at: Origin): readonly string[] {
  return itemsOf(fields.get('constantNames'), at).map((name) => toText(name, at));
}

export function readSubject(source: Source, table: ObjectValue, at: Origin): Subject {
  const { modules, root, config } = source;
  const name = textOr(table, 'name', root, at);
  const constantNames = constantNamesOf(table, at);
  const k = expectKind('object', readConstants({ table, at, constantNames }).result, at);
  const module = openModule(modules, root, config, constantNames, name === root);
  const constant = (wanted: string): Term => {
    const value = k.fields.get(wanted);
    return leaf(
      'constant',
      wanted,
      value?.kind === 'term' && value.op === 'constant' && value.name === wanted ? value.shape : unknown,
    );
  };
  const header: Origin = () => ({ file: (modules.get(name) ?? module.scope.module).file, line: 1 });
  return {
    ...source,
    table,
    at,
    name,
    header,
    module,
    actions: new Actions(module, constant),
    k,
    constantNames,
  };
}

/** A symbolic state, for the code and for the TLA+. */
export interface World {
  readonly s: ObjectValue;
  readonly now: State;
}

export function worldOf({ module: { variables } }: Subject, state: Shape): World {
  const now = variables.map((name) => leaf('variable', name, partOf(state, name)));
  return { now, s: object(variables.map((name, index) => [name, now[index] as Term])) };
}

export function textOr({ fields }: ObjectValue, field: string, otherwise: string, at: Origin): string {
  return fields.has(field) ? toText(fields.get(field), at) : otherwise;
}

export function entriesOf({ table, at }: Subject, field: 'actions' | 'operators' | 'refinements'): Entries {
  const listed = table.fields.get(field);
  const pairs =
    listed?.kind === 'array'
      ? listed.items.map(
          (item) => [toText(expectKind('object', item, at).fields.get('name'), at), item] as const,
        )
      : [...expectKind('object', listed, at).fields];
  const entries = new Map(pairs.map(([name, entry]) => [name, expectKind('object', entry, at)]));
  // An entry that another one replaced would go uncompared.
  return entries.size === pairs.length ? entries : refuse('two entries for one definition', at);
}

/** The sets over which the parameters of an entry range. */
export function domainsOf({ k, at: table }: Subject, entry: ObjectValue): readonly Term[] {
  const { fields, at = table } = expectKind('object', entry.fields.get('formals') ?? object([]), table);
  return Array.from(fields.values(), (set) => toTerm(k.fields.get(toText(set, at)), at));
}

export function formalsOf(subject: Subject, entry: ObjectValue): readonly Term[] {
  return domainsOf(subject, entry).map(({ shape }, index) => leaf('formal', index, shape.element));
}
