// What must hold of a table: its behaviour, assumptions, actions and operators are those of its module.
import type { Formula } from '@synod/compiler';
import { buildPlan, enclosingLabels, labelsIn } from '@synod/compiler/internal';
import type { Config } from '@synod/tla';
import { toAction, toDomain } from '../code/convert.js';
import { call, type ObjectValue, toTerm } from '../code/value.js';
import { applied } from '../formula/selection.js';
import { bare, literal, nodesOf, type Origin, type Term, term } from '../formula/term.js';
import { type Path, unlessUnassigned } from '../tla/actions.js';
import { type Closure, originOf, untranslated } from '../tla/translate.js';
import { bodyOf } from './counterparts.js';
import type { Judge, Place } from './judge.js';
import {
  domainsOf,
  entriesOf,
  formalsOf,
  readConstants,
  type Subject,
  textOr,
  type World,
} from './subject.js';

export interface Context extends Subject, World {
  readonly judge: Judge;
}

const closed = (formula: Formula): Closure => ({ formula, names: new Map() });

export function valueOf({ actions, now }: Context, closure: Closure): Term {
  return (
    unlessUnassigned(() => actions.tla.value(closure, { now, next: [] })) ?? untranslated(closure.formula)
  );
}

/** A path that leaves a variable without a value is an error. */
function actionOf({ actions, module }: Context, closure: Closure, start: Path): Term {
  const at = originOf(closure.formula);
  return actions.paths(closure, start, (end) => {
    const state = actions.stateOf(end, at);
    if (state.args.length < module.variables.length) return term('step', [], at);
    return term('step', [start.label === undefined ? state : actions.stepOf(end, at)], at);
  });
}

export const placeOf = ({ name, at, header }: Subject, code: Origin = at): Place => ({
  definition: name,
  code,
  spec: header,
});

/** @param config names the initial predicate and the next-state relation */
export function compareTable(context: Context, config: Config): void {
  const { table, at, k, s, now, judge, module, actions } = context;
  const place = placeOf(context);
  const yields = (field: string, args: readonly ObjectValue[]) => (): Term =>
    toAction(call(table.fields.get(field), args, at), at);
  const { init, next, nextName } = module.behaviour(config);
  actions.nextName = nextName;
  for (const { call: span, action } of next === undefined
    ? []
    : labelsIn(buildPlan(next, module, nextName)).flatMap(enclosingLabels))
    actions.labels.add(span).add(action);
  judge.compare({ ...place, spec: originOf(init) }, yields('Init', [k]), () =>
    actionOf(context, closed(init), { now: [], next: [], builds: 'now' }),
  );
  let steps: Term | undefined;
  if (next !== undefined) {
    const label = { action: nextName, parameters: [], at: originOf(next) };
    judge.compare(
      { ...place, spec: label.at },
      yields('Next', [k, s]),
      () => (steps = actionOf(context, closed(next), { now, next: [], builds: 'next', label })),
    );
  }
  const declared = module.variables.map((name) => literal(name, place.spec));
  judge.compare(
    place,
    () => toDomain(table.fields.get('variables'), at),
    () => term('set', declared, place.spec),
  );
  const compareEntry = (name: string, entry: ObjectValue, field: 'next' | 'value'): void => {
    // The comparison in a model lists an entry that the module does not define.
    const definition = module.definitionOf(name);
    const formals = formalsOf(context, entry);
    if (definition?.parameters.length !== formals.length) return;
    const where = entry.at ?? at;
    const result = () => call(entry.fields.get(field), [k, s, ...formals], where);
    const body = bodyOf(context, definition, formals);
    actions.tla.used.add(definition);
    if (field === 'value')
      judge.compare(
        judge.placeOf(definition, where),
        () => toTerm(result(), where),
        () => valueOf(context, body),
      );
    else
      judge.compare(
        judge.placeOf(definition, where),
        () => toAction(result(), where),
        () => actionOf(context, body, { now, next: [], builds: 'next' }),
      );
  };
  for (const [label, entry] of entriesOf(context, 'actions'))
    compareEntry(textOr(entry, 'definition', label, at), entry, 'next');
  for (const [name, entry] of entriesOf(context, 'operators')) compareEntry(name, entry, 'value');
  if (steps !== undefined) compareDomains(context, steps);
}

/** Code for a module that the root extends need not check what the root assumes. */
export function compareAssumptions(context: Context): void {
  const { modules, name, module, judge, table, at } = context;
  const filesOf = (one: string): readonly string[] => {
    const { file, extends: others = [] } = modules.get(one) ?? {};
    return [file ?? '', ...others.flatMap((other) => filesOf(other.name))];
  };
  const where = table.fields.get('assumptions');
  const place = placeOf(context, (where?.kind === 'object' ? where.at : undefined) ?? at);
  const own = () => module.assumptions().filter(({ span }) => filesOf(name).includes(span.file));
  judge.compare(
    place,
    () => term('/\\', readConstants(context).assumptions, place.code),
    () =>
      term(
        '/\\',
        own().map(({ body }) => valueOf(context, closed(body))),
        place.spec,
      ),
  );
}

const field = (step: Term, name: string): Term => applied(step, literal(name, step.at), step.at);

const signature = (name: unknown, domains: readonly Term[], at: Origin | undefined): Term =>
  term('tuple', domains, at, String(name));

/** A table of actions has each label of Next. A parameter that Next takes from a constant set ranges over that. */
function compareDomains(context: Context, next: Term): void {
  const entries = entriesOf(context, 'actions');
  const steps = nodesOf(next).flatMap(({ op, args }) => (op === 'step' ? args : []));
  if (entries.size === 0 || nodesOf(next).some(({ op }) => op === 'unplanned')) return;
  const listed = new Map(
    Array.from(entries, ([name, entry]) => [name, signature(name, domainsOf(context, entry), entry.at)]),
  );
  const quantified = new Map(
    steps.map((step) => {
      const { name } = field(step, 'action');
      const domains = field(step, 'parameters').args.map((x, index) => {
        const domain = bare(bare(x).variable?.domain ?? x);
        return domain.op === 'constant' && domain !== bare(x)
          ? domain
          : (listed.get(String(name))?.args[index] ?? x);
      });
      return [name, signature(name, domains, step.at)];
    }),
  );
  context.judge.compare(
    placeOf(context),
    () => term('set', [...listed.values()], context.at),
    () => term('set', [...quantified.values()], next.at),
  );
}
