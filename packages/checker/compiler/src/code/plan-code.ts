import type { Formula, Local } from '../formula/formula.js';
import { isFamily } from '../formula/lower-specification.js';
import { planOf } from '../steps/planner.js';
import type { Plan, PlanLabel } from '../steps/step-plan.js';
import { endless, writeLoops } from './collections.js';
import { argumentText, bind, withDefinitions } from './definition-code.js';
import { declaring, listOf, type Writer } from './writer.js';

/** The purpose that a plan is written for. */
export interface PlanWriter {
  /** Writes in the states that formulas speak of. The last of them is the one that is found. */
  readonly w: Writer;
  /** Writes what is done with a state that was found: it may return true, which ends the search. */
  readonly found: (w: Writer, label: PlanLabel | undefined) => void;
  /** Within `A \\cdot B`: what is around it. */
  readonly around?: PlanWriter;
  /** An action need not say all of its outcome: these variables then stay as they are. */
  readonly keeps?: ReadonlySet<number>;
}

/** The beginning of the names of the variables that are assigned. */
export function assignedIn({ at }: Writer): string {
  return at.next ?? at.now;
}

export function writePlan(p: PlanWriter, plan: Plan): void {
  const { w, found } = p;
  const assigned = assignedIn(w);
  switch (plan.step) {
    case 'when':
      return w.block(`if (${w.truth(plan.condition)})`, () => writePlan(p, plan.next));
    case 'assign':
      w.push(`${assigned}${plan.variable} = ${w.stored(plan.value)};`);
      return writePlan(p, plan.next);
    case 'each':
      return writeLoops(w, [plan.bound], () => writePlan(p, plan.next));
    case 'every':
      return writeEvery(p, plan);
    case 'either':
      for (const branch of plan.branches) w.block('', () => writePlan(p, branch));
      return;
    case 'branch':
      w.block(`if (${w.truth(plan.condition)})`, () => writePlan(p, plan.consequent));
      return w.block('else', () => writePlan(p, plan.alternative));
    case 'bind':
      return withDefinitions(
        w,
        plan.definitions,
        (inner) => writePlan({ ...p, w: inner }, plan.next),
        assigned,
      );
    case 'join': {
      const name = w.fresh('rest');
      const parameters = plan.parameters.map((local) => bind(w, local, true));
      w.block(`function ${name}(${parameters.join(', ')})`, () => writePlan(p, plan.rest));
      w.known.set(`goto ${plan.id}`, name);
      return writePlan(p, plan.body);
    }
    case 'goto': {
      const operands = plan.arguments.map((operand) => argumentText(w, operand));
      return w.push(`if (${w.known.get(`goto ${plan.id}`)}(${operands.join(', ')})) return true;`);
    }
    case 'between':
      return writeBetween(p, plan);
    case 'successor':
      return found(w, plan.label);
    case 'incomplete':
      return writeIncomplete(p, plan);
  }
}

function writeIncomplete(p: PlanWriter, plan: Plan<'incomplete'>): void {
  const { w, found, keeps } = p;
  const { variables, label, message, span } = plan;
  if (message === undefined && keeps !== undefined) {
    const kept = variables.filter((index) => keeps.has(index));
    keep(w, kept, w.at.now);
    return found(w, label);
  }
  const missing = variables.map((index) => w.variables[index]).join(', ');
  const when = w.at.next === undefined ? 'an initial state' : 'the next state';
  const text = message ?? `${missing} ${variables.length === 1 ? 'has' : 'have'} no value in ${when}`;
  const action = label === undefined ? '' : ` (${label.action})`;
  w.push(`${w.run('fail', span, JSON.stringify(text + action))};`);
}

/** Gives variables the values that they have in another state. */
function keep(w: Writer, variables: readonly number[], from: string): void {
  w.push(...variables.map((index) => `${assignedIn(w)}${index} = ${from}${index};`));
}

/** A conjunction of as many as the sets have elements: each goes on with the next. */
function writeEvery(p: PlanWriter, plan: Plan<'every'>): void {
  const { w } = p;
  const [name, index, all] = [w.fresh('every'), w.fresh('i'), w.fresh('all')];
  const locals = plan.bounds.flatMap((bound) => bound.locals);
  w.push(`const ${all} = [];`);
  writeLoops(w, plan.bounds, () => {
    w.push(`${all}.push(${listOf(locals.map((local) => w.locals.get(local)?.text))});`);
  });
  w.block(`function ${name}(${index})`, () => {
    w.block(`if (${index} === ${all}.length)`, () => {
      writePlan(p, plan.next);
      w.push('return false;');
    });
    w.push(`const ${listOf(locals.map((local) => bind(w, local)))} = ${all}[${index}];`);
    w.known.set(`goto ${plan.id}`, `(() => ${name}(${index} + 1))`);
    writePlan(p, plan.body);
  });
  w.push(`if (${name}(0)) return true;`);
}

/** `A \\cdot B`: A leads from this state to one between, and B from there to the next one. */
function writeBetween(p: PlanWriter, { next, part, kept = [] }: Plan<'between'>): void {
  const { w, around = p } = p;
  if (part === 'first') {
    const at = { now: w.at.now, next: stateBetween(w) };
    return writePlan({ ...p, w: w.with({ at, out: w.out }), around: p }, next);
  }
  if (part === 'last') return writePlan({ ...around, w: around.w.with({ out: w.out }) }, next);
  keep(w, kept, around.w.at.now);
  const at = { now: assignedIn(w), next: around.w.at.next };
  writePlan({ ...around, w: w.with({ at, out: w.out }), around }, next);
}

/** The names of the variables of a state between two steps begin with this. */
function stateBetween(w: Writer): string {
  const middle = `${w.fresh('between')}_`;
  // A LET around it may be asked for its value there.
  w.top.push(...declaring(w.state(middle)));
  return middle;
}

/** The text of whether a plan leads to a state that is wanted: `found` returns true there. */
function leadsTo(
  w: Writer,
  plan: Plan,
  wanted: Pick<PlanWriter, 'found' | 'keeps'>,
  variables: readonly string[] = [],
): string {
  const text = w.function([], (inner) => {
    inner.push(...declaring(variables));
    writePlan({ w: inner, ...wanted }, plan);
    return 'false';
  });
  return `(${text})()`;
}

/** `ENABLED A`: whether there is a state to which A leads. */
export function writeEnabled(w: Writer, { action }: Formula<'enabled'>): string {
  const prefix = `${w.fresh('e')}_`;
  const plan = planOf(action, w, 'ENABLED', true);
  const steps = w.with({ at: { now: w.at.now, next: prefix } });
  return leadsTo(
    steps,
    plan,
    { found: (own) => own.push('return true;'), keeps: new Set() },
    w.state(prefix),
  );
}

/** `A \\cdot B` over a step: whether A leads to a state from which B leads to the next one. */
export function writeCompose(w: Writer, { left, right }: Formula<'compose'>): string {
  const plan = planOf(left, w, '\\cdot');
  const middle = stateBetween(w);
  const at = { now: middle, next: w.at.next };
  const found: PlanWriter['found'] = ({ out }) => {
    const then = w.with({ at, out });
    then.push(`if (${then.truth(right)}) return true;`);
  };
  const steps = w.with({ at: { now: w.at.now, next: middle } });
  return leadsTo(steps, plan, { found, keeps: w.facts.reads(right).now });
}

/** The names that are bound to constants. */
export type Constants = ReadonlySet<Local>;

/**
 * Writes a next-state relation in parts: one for each disjunct, and for each element that a parameter of it can be, where these are
 * constant: `\E a \in Acceptor : Phase1b(a) \/ Phase2b(a)` has two for each acceptor. `add` is given each part, as a function that finds
 * its steps, and what it reads.
 */
export function writeLeaves(
  w: Writer,
  plan: Plan,
  found: PlanWriter['found'],
  readsText: (inner: Writer, plan: Plan, constants: Constants) => string,
  constants: Constants = new Set(),
): void {
  const isConstant = (formula: Formula): boolean => w.facts.isFixed(formula, constants);
  if (plan.step === 'either') {
    for (const branch of plan.branches) writeLeaves(w, branch, found, readsText, constants);
  } else if (plan.step === 'each' && isConstant(plan.bound.set) && isShort(plan.bound.set)) {
    const bound = new Set([...constants, ...plan.bound.locals]);
    writeLoops(w, [plan.bound], () => writeLeaves(w, plan.next, found, readsText, bound));
  } else if (plan.step === 'when' && isConstant(plan.condition)) {
    w.block(`if (${w.truth(plan.condition)})`, () => writeLeaves(w, plan.next, found, readsText, constants));
  } else if (plan.step === 'bind' && plan.definitions.every(({ body }) => isConstant(body))) {
    withDefinitions(w, plan.definitions, (inner) =>
      writeLeaves(inner, plan.next, found, readsText, constants),
    );
  } else {
    const write = (inner: Writer): undefined => {
      inner.push(...declaring(w.state('y')));
      const steps = inner.with({ at: { now: 'x', next: 'y' }, out: inner.out });
      writePlan({ w: steps, found }, plan);
    };
    w.push(`add(${w.ofStates(write, ['from', 'at', 'emit'])}, ${readsText(w, plan, constants)});`);
  }
}

/** Whether a set is not of a kind that is soon large, or has no end. */
function isShort(set: Formula): boolean {
  if (set.op === 'call') return isShort(set.definition.body);
  return !isFamily(set) && (set.op !== 'builtin' || !endless.has(set.name));
}
