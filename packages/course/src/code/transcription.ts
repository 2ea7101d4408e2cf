// Compares actions that the learner wrote as generators with the compiled specification, state by state.
import { key, type TlaSet, type TlaValue } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { Rejection } from '../exercise.js';
import { inEachModel, type Reference } from '../graders/definitions.js';
import { toCounterexample } from '../graders/run.js';
import { wrapperModel } from '../model.js';
import { lastOf, Stepper } from '../stepper.js';
import { canonical, toPlain } from './plain.js';
import { type Program, type ProgramGrader, show } from './program.js';

type PlainState = { readonly [variable: string]: unknown };

/** The constant over which each parameter of an action ranges. */
const ranges: { readonly [parameter: string]: string } = { a: 'Acceptor', b: 'Ballot', v: 'Value' };

/** No action of these models has nearly as many successors. */
const maxSuccessors = 1000;

/** Requires that each generator yields exactly the successors of its action, in every reachable state of its model. */
export function sameSuccessors(
  ...parts: readonly (readonly [Reference, readonly string[]])[]
): ProgramGrader {
  return async (program) => {
    let states = 0;
    for (const [reference, actions] of parts)
      states += await inEachModel(reference, (model) => compare(program, model, actions));
    return `Your code yields exactly the specification's next states in ${counted(states, 'state')}.`;
  };
}

async function compare(program: Program, reference: Reference, actions: readonly string[]): Promise<number> {
  const names = ['Value', 'Acceptor', 'Quorum', 'Ballot'].filter((name) =>
    reference.constants.includes(`${name} =`),
  );
  const source = wrapperModel(
    reference.files,
    [
      `EXTENDS ${reference.module}`,
      `Bound == ${reference.constraint ?? 'TRUE'}`,
      `Constants == [${names.map((name) => `${name} |-> ${name}`).join(', ')}]`,
    ],
    `${reference.constants}\nINIT Init\nNEXT Next\nCONSTRAINT Bound`,
  );
  const stepper = await Stepper.open(source);
  const constants = stepper.evaluator.evaluate('Constants', undefined) as { readonly [name: string]: TlaSet };
  const calls = actions.flatMap((action) => callsOf(action, stepper, constants));
  const [k, plainState] = [toPlain(constants), plainStates(stepper)];
  let count = 0;
  for (const { run, steps } of stepper.reachable()) {
    count++;
    const state = plainState(lastOf(run));
    for (const { action, label, args } of calls) {
      const expected = steps
        .filter((step) => action === 'Next' || step.label === label)
        .map(({ to }) => plainState(to));
      const problem = difference(label, state, expected, successors(program, action, [k, state, ...args]));
      if (problem === undefined) continue;
      const labels = run.slice(1).map((step) => step.label);
      const where = labels.length === 0 ? 'In the initial state' : `After ${labels.join(', ')}, in the state`;
      throw new Rejection(`${problem}\n${where}:\n${fieldsText(state)}`, {
        counterexample: toCounterexample(source, run, stepper),
      });
    }
  }
  return count;
}

/** Every list of arguments of an action. */
function callsOf(
  action: string,
  stepper: Stepper,
  constants: { readonly [name: string]: TlaSet },
): readonly { readonly action: string; readonly label: string; readonly args: readonly unknown[] }[] {
  const { formals = [] } =
    (action !== 'Next' && stepper.engine.actions.find(({ name }) => name === action)) || {};
  const lists = formals.reduce<readonly (readonly TlaValue[])[]>(
    (prefixes, formal) =>
      prefixes.flatMap((prefix) =>
        Array.from(constants[ranges[formal] ?? ''] ?? [], (value) => [...prefix, value]),
      ),
    [[]],
  );
  return lists.map((values) => ({
    action,
    label: values.length === 0 ? action : `${action}(${values.map((value) => key(value)).join(', ')})`,
    args: values.map(toPlain),
  }));
}

function plainStates(stepper: Stepper): (id: number) => PlainState {
  const states: PlainState[] = [];
  return (id) =>
    (states[id] ??= Object.freeze(
      Object.fromEntries(Object.entries(stepper.state(id)).map(([name, value]) => [name, toPlain(value)])),
    ));
}

function successors(program: Program, action: string, args: readonly unknown[]): readonly unknown[] {
  const result = program.call(action, ...args);
  if (typeof result !== 'object' || result === null || !(Symbol.iterator in result))
    throw new Rejection(`${action} must be a generator (function*), but it returned ${show(result)}.`);
  return program.guard(action, () => {
    const states: unknown[] = [];
    for (const state of result as Iterable<unknown>)
      if (states.push(state) > maxSuccessors) throw new Rejection(`${action} yields states without end.`);
    return states;
  });
}

/** Describes the first difference between two sets of successors. Stuttering steps are optional. */
function difference(
  label: string,
  state: PlainState,
  expected: readonly unknown[],
  actual: readonly unknown[],
): string | undefined {
  if (expected.length + actual.length === 0) return undefined;
  const beyond = (states: readonly unknown[], others: readonly unknown[]): readonly unknown[] => {
    const known = new Set([state, ...others].map(canonical));
    return states.filter((next) => !known.has(canonical(next)));
  };
  const [extra, missing] = [beyond(actual, expected), beyond(expected, actual)];
  if (extra.length + missing.length === 0) return undefined;
  const required = fieldsText(missing[0], state);
  if (extra.length === 0)
    return `Your ${label} misses a next state that the specification allows. That step sets:\n${required}`;
  const instead = missing.length === 0 ? '' : `\nThe specification sets this instead:\n${required}`;
  return `Your ${label} yields a next state that the specification does not allow. That step sets:\n${fieldsText(extra[0], state)}${instead}`;
}

/** Formats a state with one variable per line. With `before`, it shows only the variables that changed. */
function fieldsText(state: unknown, before?: PlainState): string {
  if (typeof state !== 'object' || state === null) return `  ${show(state)}`;
  const fields = state as PlainState;
  return Object.keys({ ...before, ...fields })
    .filter(
      (name) =>
        before === undefined || !(name in before) || canonical(before[name]) !== canonical(fields[name]),
    )
    .map((name) => `  ${name}: ${valueText(fields[name], before?.[name])}`)
    .join('\n');
}

/** Shows a set that has grown as its additions. */
function valueText(value: unknown, before: unknown): string {
  if (value instanceof Set) return `${show(value)} (use an array, not a Set)`;
  if (!Array.isArray(value)) return show(value);
  const list = `[${value.map(show).join(value.length > 2 ? ',\n         ' : ', ')}]`;
  if (!Array.isArray(before) || before.length === 0) return list;
  const [old, now] = [new Set(before.map(canonical)), new Set(value.map(canonical))];
  if ([...old].some((element) => !now.has(element))) return list;
  return `as before, plus ${value
    .filter((element) => !old.has(canonical(element)))
    .map(show)
    .join(', ')}`;
}
