// Translates the plan of an action. It tries at least the steps that the ordinary engine would try for the same event.
import type { Json } from '@synod/tla';
import { operations } from '../../builtins/table.js';
import type { Formula } from '../../ir/formula.js';
import type { Plan } from '../../ir/plan.js';
import { type Known, knownEntry } from '../../plan/query/operators.js';
import { maxEnumeratedSize } from '../../values/primitives.js';
import type { LoggedValues } from '../logged.js';
import { each } from '../loops/scans.js';
import { contains } from '../values/compare.js';
import { fromTla, toTla } from '../values/convert.js';
import { setOf } from '../values/sets.js';
import { asSet, isSet, type Operand, type SetValue, SmallSet, type Value } from '../values/values.js';
import { extended, type Scope, type Translator, withElement } from './formulas.js';
import { asTest, asValue, not } from './logic.js';
import {
  bind,
  call,
  fail,
  lambda,
  literal,
  newName,
  type Operator,
  share,
  type Term,
  term,
} from './terms.js';

/** The event that an action is asked to match. */
export interface Step {
  readonly logged: LoggedValues;
  /** By position. */
  readonly parameters: readonly (Json | undefined)[];
  /** The candidates for a logged parameter or variable, as the ordinary engine gets them. */
  known(field: 'parameter' | 'after', index: number): Known;
  /** Receives each successor, with the parameters of its label. */
  offer(successor: readonly Value[], action: string, parameters: readonly Value[]): void;
}

const offer = (step: Step, successor: readonly Value[], action: string, parameters: readonly Value[]): void =>
  step.offer(successor, action, parameters);
const known = (step: Step, field: 'parameter' | 'after', index: number): Known => step.known(field, index);
/** A disjunction of actions takes both branches. */
export const any = (a: boolean, b: boolean): boolean => a || b;
const invoke = (rest: (...values: Operand[]) => boolean, ...values: Operand[]): boolean => rest(...values);

/** The common cases of `restrict`: a parameter is logged as a scalar, or as a record from a set that is enumerated. */
function byParameter({ parameters, logged }: Step, index: number, set: Operand): Operand | undefined {
  const json = parameters[index];
  if (typeof json !== 'object')
    return json === undefined ? undefined : new SmallSet(logged.members(set, json));
  const isRecord = !Array.isArray(json) && Object.keys(json ?? {})[0]?.[0] !== '#';
  return isRecord && isSet(set) ? set : undefined;
}

interface Restriction {
  readonly candidates: readonly Value[];
  readonly set: Operand;
  readonly members: SetValue;
}

/** A value with n names of model values has 2^n candidates, and such values recur. */
const lastRestrictions = new WeakMap<object, Restriction>();

/** Like the ordinary engine, it tries every element for a value that may be logged in part, unless they are too many. */
function restrict(set: Operand, ...sources: readonly Known[]): Operand {
  const exact = sources.find((source) => source?.partial === false);
  const source = exact ?? (asSet(set).size > maxEnumeratedSize ? sources.find(Boolean) : undefined);
  if (source === undefined) return set;
  const last = lastRestrictions.get(source);
  const candidates = last?.candidates ?? source.values.map(fromTla);
  const members =
    last?.set === set ? last.members : setOf(candidates.filter((value) => contains(set, value)));
  if (candidates.length > 2) lastRestrictions.set(source, { candidates, set, members });
  return exact !== undefined || members.size > 0 ? members : set;
}

function knownAt(whole: Known, argument: () => Value, mayBeAbsent: boolean): Known {
  const part = whole && knownEntry(whole, toTla(argument()));
  return mayBeAbsent && part?.partial === false && part.values.length === 0 ? undefined : part;
}

/** A term that tries every path of a plan. Within the body of an `every`, it is true if some path reaches the end. */
export function planTerm(root: Plan, translator: Translator, start: Scope, step: Term): Term {
  const jumps = new Map<number, (scope: Scope, args: readonly Term[]) => Term>();
  const visit = (plan: Plan, scope: Scope): Term => {
    const of = (f: Formula): Term => translator.term(f, scope);
    switch (plan.step) {
      case 'when':
        return call('&&', asTest(of(plan.condition)), visit(plan.next, scope));
      case 'assign':
        return bind(
          asValue(of(plan.value)),
          (value) => visit(plan.next, { ...scope, next: scope.next.with(plan.variable, value) }),
          'state',
        );
      case 'each':
        if (!plan.bound.tuple && plan.bound.locals.length > 1) return fail('a loop with several names');
        return call(
          each,
          rangeOf(plan.bound.set, of, step),
          lambda((x) => withElement(plan.bound, x, scope, (inner) => visit(plan.next, inner))),
        );
      case 'either': {
        const [first = literal(false), ...rest] = plan.branches.map((branch) => visit(branch, scope));
        return rest.reduce((earlier, branch) => call(any, earlier, branch), first);
      }
      case 'branch':
        return call(
          'if',
          asTest(of(plan.condition)),
          visit(plan.consequent, scope),
          visit(plan.alternative, scope),
        );
      case 'procedure':
        return visit(plan.next, scope);
      case 'bind':
        return visit(plan.next, translator.withDefinitions(plan.definitions, scope));
      case 'every': {
        jumps.set(plan.id, () => literal(true));
        const isBlocked = translator.some(
          (set, test) => call(each, set, test),
          plan.bounds,
          scope,
          (inner) => not(visit(plan.body, inner)),
        );
        return call('&&', not(isBlocked), visit(plan.next, scope));
      }
      case 'join':
        jumps.set(plan.id, continuation(plan, scope, visit));
        return visit(plan.body, scope);
      case 'goto':
        return jumps.get(plan.id)?.(scope, plan.arguments.map(of)) as Term;
      case 'successor': {
        const successor = term(
          'array',
          scope.next.map((value) => value ?? fail('an unassigned variable')),
        );
        return call(
          offer,
          step,
          successor,
          literal(plan.label?.action),
          term('array', plan.label?.parameters.map(of).map(asValue) ?? []),
        );
      }
      default:
        return fail(plan.step);
    }
  };
  return visit(root, start);
}

/** The rest of a join, as a function of its parameters and of the variables that the paths to it have assigned. */
function continuation(
  { rest, parameters }: Plan<'join'>,
  outer: Scope,
  visit: (plan: Plan, scope: Scope) => Term,
): (scope: Scope, args: readonly Term[]) => Term {
  const byAssigned = new Map<string, Term>();
  const added = (next: Scope['next']): Term[] =>
    next.flatMap((value, i) => (value === outer.next[i] ? [] : (value ?? [])));
  return (scope, args) => {
    const code = byAssigned.getOrInsertComputed(
      scope.next.map((value, i) => value === outer.next[i]).join(),
      () => {
        const next = scope.next.map((value, i) => (value === outer.next[i] ? value : newName('state')));
        const names = parameters.map(() => newName('parameter'));
        return share(
          term(
            'lambda',
            [visit(rest, extended({ ...outer, next }, parameters, names))],
            [...names, ...added(next)],
          ),
        );
      },
    );
    return call(invoke, code, ...args, ...added(scope.next));
  };
}

/** The set of a loop, narrowed by what the event says. See `specializeForQueries`. */
function rangeOf(range: Formula, of: (f: Formula) => Term, step: Term): Term {
  const inference = (f: Formula): Term => {
    if (f.op === 'lambda') return call('lambda', asValue(of(f.body)));
    if (f.op !== 'builtin') return of(f);
    const [name, args] = [f.name.slice('log:'.length), f.arguments.map(inference)];
    if (name === 'parameter' || name === 'after') return call(known, step, literal(name), ...args);
    if (name === 'at' || name === 'entry') return call(knownAt, ...args, literal(name === 'entry'));
    return call(operations.get(f.name)?.run as Operator, ...args, literal(f.span));
  };
  if (range.op !== 'builtin' || range.name !== 'log:restrict') return of(range);
  const set = of(range.arguments[1] as Formula);
  const sources = range.arguments.slice(2).map(inference);
  const [first] = sources;
  if (first === undefined) return set;
  const general = call(restrict, share(set), ...sources);
  const isParameter = first.op === known && first.args[1]?.datum === 'parameter';
  return isParameter ? call('??', call(byParameter, step, first.args[2] as Term, set), general) : general;
}
