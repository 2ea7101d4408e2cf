// Generates JavaScript for terms. No text of a specification becomes code: values and functions are passed in.
import { lazily } from '../../cache.js';
import { remembering } from '../loops/remember.js';
import {
  type LoopCode,
  loopSite,
  outputs,
  type Scan,
  setOperatorSite,
  setOperators,
} from '../loops/sites.js';
import { inputAt } from '../loops/watches.js';
import { sorted } from '../values/canonical.js';
import { equal } from '../values/compare.js';
import { length } from '../values/functions.js';
import { setOf } from '../values/sets.js';
import { apply } from '../values/tables.js';
import { boolean, domain, isLarge, TableDomain } from '../values/values.js';
import { enabledIn } from './guards.js';
import { less, negate } from './logic.js';
import { candidatesOf, lookupOf } from './lookups.js';
import { minus, plus } from './operators.js';
import { chargeSource, newName, type Operator, operands, type Term, uses } from './terms.js';
import { track } from './tracking.js';

/** A JavaScript function in the making. */
interface Frame {
  /** The outside values that the code refers to, with their names. Nested functions share them. */
  readonly references: Map<unknown, string>;
  readonly variables: Set<string>;
  /** The names that change from one call of a lambda to the next. Undefined outside any. */
  readonly varying?: Set<Term>;
}

const nameOf = ({ id }: Term): string => `v${id}`;
const list = (names: Iterable<Term>): string => Array.from(names, nameOf).join();
const refer = ({ references }: Frame, value: unknown): string =>
  references.getOrInsertComputed(value, () => `r${references.size}`);
const declarations = ({ variables }: Frame): string =>
  variables.size === 0 ? '' : `let ${[...variables].join()};`;

function load(write: (frame: Frame) => string): never {
  const frame: Frame = { references: new Map(), variables: new Set() };
  const source = write(frame);
  // oxlint-disable-next-line typescript/no-implied-eval -- this is a compiler
  const create = new Function(
    'all',
    `'use strict';const[${[...frame.references.values()].join()}]=all;${source}`,
  );
  return create([...frame.references.keys()]) as never;
}

export function compile(parameters: readonly Term[], body: Term): (...values: unknown[]) => never {
  return load((frame) => `return ${functionCode(parameters, body, frame)}`);
}

function functionCode(parameters: readonly Term[], body: Term, frame: Frame): string {
  const result = code(body, frame);
  return `((${list(parameters)})=>{${declarations(frame)}return ${result}})`;
}

const quickOperators = new Set<unknown>([
  apply,
  equal,
  less,
  negate,
  plus,
  minus,
  length,
  domain,
  boolean,
  inputAt,
]);

const maxQuickLevels = 3;

const isQuick = ({ op, args }: Term, levels = maxQuickLevels): boolean =>
  args.length === 0 ||
  (levels > 0 && quickOperators.has(op) && args.every((arg) => isQuick(arg, levels - 1)));

const isOfState = ({ op, free }: Term): boolean =>
  op !== 'lambda' && free.size > 0 && [...free].every(({ datum }) => datum === 'state');

/** Constants, definitions, loops over the state and loop-invariant terms keep their last value. */
function isCached(part: Term, { varying }: Frame): boolean {
  if (part.op === 'lambda') return part.isShared;
  if (part.op === 'array' || isQuick(part) || uses(part, 'step')) return false;
  return (
    part.isShared ||
    part.free.size === 0 ||
    (outputs.has(part.op) && isOfState(part)) ||
    (varying !== undefined && ![...part.free].some((name) => varying.has(name)))
  );
}

const caches = new WeakMap<Term, Operator>();
const sites = new WeakMap<Term, Operator>();

/** A loop over a sorted set may stop early. */
function presort(constant: unknown): unknown {
  if (constant instanceof TableDomain) sorted(constant);
  return constant;
}

function cacheOf(part: Term): Operator {
  const names = Array.from(part.free, nameOf);
  return load((frame) => {
    const value = `${names.length === 0 ? refer(frame, presort) : ''}(${plainCode(part, frame)})`;
    const each = (text: string): string => names.map((name) => text.replaceAll('$', name)).join('');
    return `let last${each(',$_')};
      const compute=${isOfState(part) ? refer(frame, remembering) : ''}((${names.join()})=>{${declarations(frame)}return ${value}});
      const evaluate=(${names.join()})=>{last=compute(${names.join()});${each('$_=$;')}return last};
      return(${names.join()})=>last!==undefined${each('&&$===$_')}?last:evaluate(${names.join()})`;
  });
}

/** About the length of a name with its punctuation. */
const charactersPerTerm = 10;

function code(part: Term, frame: Frame): string {
  chargeSource(charactersPerTerm * (1 + part.free.size));
  if (!isCached(part, frame)) return plainCode(part, frame);
  return `${refer(
    frame,
    caches.getOrInsertComputed(part, () => cacheOf(part)),
  )}(${list(part.free)})`;
}

function plainCode(part: Term, frame: Frame): string {
  const { op, binds, datum } = part;
  if (op === 'name') return nameOf(part);
  if (op === 'literal') return refer(frame, datum);
  if (op === 'lambda')
    return functionCode(binds, operands(part)[0], {
      ...frame,
      variables: new Set(),
      ...(binds.length > 0 && { varying: new Set(binds) }),
    });
  for (const name of binds) {
    frame.variables.add(nameOf(name));
    frame.varying?.add(name);
  }
  const args = part.args.map((arg) => code(arg, frame));
  if (op === 'let') return `(${list(binds)}=${args.join()})`;
  if (op === 'array') return `[${args.join()}]`;
  if (op === 'if') return `(${args[0]}?${args[1]}:${args[2]})`;
  if (typeof op === 'string') return `(${args.join(op) || op === '&&'})`;
  if (op === negate) return `!${args[0]}`;
  const isSite = outputs.has(op) || (setOperators.has(op) && part.args.every((arg) => arg.op !== setOf));
  return isSite && !uses(part, 'instance')
    ? siteCode(part, args, frame)
    : `${refer(frame, op)}(${args.join()})`;
}

function siteCode(part: Term, [first, second]: readonly string[], frame: Frame): string {
  const [set, other] = [`s${part.id}`, `t${part.id}`];
  const isLoop = outputs.has(part.op);
  const site = sites.getOrInsertComputed(part, () =>
    isLoop
      ? loopSite(
          part.op as Scan,
          lazily(() => loopCode(part)),
        )
      : setOperatorSite(part.op as never),
  );
  const scope = isLoop ? `[${list(operands(part)[1].free)}],` : '';
  const locals = list([...part.free].filter(({ datum }) => datum !== 'state'));
  frame.variables.add(set).add(other);
  return `(${set}=${first},${other}=${second},${refer(frame, isLarge)}(${set})?${refer(frame, site)}(${set},${other},${scope}[${locals}]):${refer(frame, part.op)}(${set},${other}))`;
}

function loopCode(loop: Term): LoopCode {
  const [, at] = operands(loop);
  const set = newName();
  if (uses(loop, 'step'))
    return { candidates: compile([set, ...at.free], enabledIn(set, at)), tracked: undefined };
  const lookup = outputs.get(loop.op) === 'selection' ? lookupOf(at, compile) : undefined;
  const tracked = lazily(() => {
    const { instance, body, inputs } = track(at, compile);
    return { inputs: compile([...at.free], inputs), body: compile([...at.binds, instance], body) };
  });
  return {
    candidates: compile([set, ...at.free], candidatesOf(set, lookup)),
    tracked,
  };
}
