// Writes the plan of an action as statements: a guard leaves, a choice loops, and each complete path yields.
import type { FormulaDefinition as Definition, Formula, Plan } from '@synod/compiler';
import { subformulas, subplans } from '@synod/compiler/internal';
import type { Action, Actions, KeptCall } from './actions.js';
import { iterable, pattern } from './binders.js';
import {
  as,
  assuming,
  type Code,
  callText,
  declare,
  list,
  mark,
  not,
  type Role,
  refusal,
  type Scope,
  type StateAccess,
  stateNamed,
  write,
  writeCondition,
  writeValue,
} from './code.js';
import { declarations, invocation, neededBy } from './definitions.js';
import { layOut, withoutMarks } from './layout.js';
import { access, property, quoted } from './names.js';
import * as types from './types.js';

/** What is known on one path through a plan. */
export interface Path extends Scope {
  readonly actions: Actions;
  readonly role: Exclude<Role, 'value'>;
  readonly gives: Action['gives'] | 'truth';
  /** The statement that abandons the path. There is none while a later branch must still run. */
  readonly exit: 'return' | 'continue' | undefined;
  /** The LET definitions that have not been needed yet. */
  readonly pending: readonly Definition[];
  /** The properties of the new state. */
  readonly entries: readonly string[];
  readonly unchanged: readonly { readonly variable: number; readonly mark: string }[];
  readonly values: ReadonlyMap<number, Code>;
  /** The action and the parameters for `steps`, or the name of a step that has the label. */
  readonly label: readonly [string, string] | string;
  readonly isLabelled: boolean;
  /** Within `A \cdot B`, the path before it. */
  readonly before?: Path | undefined;
}

export function statements(plan: Plan, path: Path): string {
  switch (plan.step) {
    case 'bind':
      return statements(plan.next, { ...path, pending: [...path.pending, ...plan.definitions] });
    case 'when':
      return using([plan.condition], path, (inner) => guard(plan, inner));
    case 'assign':
      return using([plan.value], path, (inner) => assignment(plan, inner));
    case 'either':
      return plan.branches
        .map((alternative, index) => {
          const isLast = index === plan.branches.length - 1;
          const text = statements(alternative, isLast ? path : { ...path, exit: undefined });
          const declares = text.includes('const ') && /^const /m.test(layOut(text));
          return !isLast && declares ? `{\n${text}\n}` : text;
        })
        .join('\n');
    case 'branch':
      return using([plan.condition], path, (inner) => branch(plan, inner));
    case 'each':
      return using([plan.bound.set], path, (inner) => loop(plan, inner));
    case 'between':
      return between(plan, path);
    case 'successor':
      return using(
        path.gives === 'steps' ? (path.actions.labelOf(plan)?.parameters ?? []) : [],
        path,
        (inner) => successor(plan, inner),
      );
    case 'incomplete': {
      const names = plan.variables.map((variable) => path.file.module.variables[variable]).join(', ');
      return `${callText('fail', [quoted(plan.message ?? `${names} is not assigned`)])};`;
    }
    default:
      throw refusal('an assignment in a recursive operator or under \\A', plan.span);
  }
}

/** Declares the LET definitions that some formulas are the first to need. */
function using(formulas: readonly Formula[], path: Path, rest: (path: Path) => string): string {
  const needed = neededBy(formulas, path.pending);
  const [text, inner] = declarations(needed, formulas, {
    ...path,
    pending: path.pending.filter((other) => !needed.includes(other)),
  });
  return text + rest(inner);
}

function guard(plan: Plan<'when'>, path: Path): string {
  const { condition, next } = plan;
  if (
    path.exit === undefined &&
    next.step === 'when' &&
    neededBy([next.condition], path.pending).length === 0
  ) {
    const items = [...(condition.op === 'and' ? condition.items : [condition]), next.condition];
    return guard({ ...next, condition: { op: 'and', items, span: condition.span } }, path);
  }
  const code = writeCondition(condition, path);
  const rest = statements(next, assuming(path, code, true));
  const start = mark(condition.span, path);
  return path.exit === undefined
    ? `${start}if (${code.text}) {\n${rest}\n}`
    : `${start}if (${not(code).text}) ${path.exit};\n${rest}`;
}

function branch({ condition, consequent, alternative }: Plan<'branch'>, path: Path): string {
  const code = writeCondition(condition, path);
  const [yes, no] = [
    statements(consequent, assuming(path, code, true)),
    statements(alternative, assuming(path, code, false)),
  ];
  const isChain = alternative.step === 'branch' && withoutMarks(no).startsWith('if (');
  return `${mark(condition.span, path)}if (${code.text}) {\n${yes}\n} else ${isChain ? no : `{\n${no}\n}`}`;
}

/** Whether the rest of a plan reads one of the variables that it is building. */
function isReadIn(plan: Plan, variables: readonly number[], path: Path): boolean {
  const { facts } = path.file.module.lowering;
  const label = plan.step === 'successor' ? (path.actions.labelOf(plan)?.parameters ?? []) : [];
  const reads = (formula: Formula): boolean =>
    variables.some((variable) => facts.reads(formula)[path.role === 'action' ? 'next' : 'now'].has(variable));
  return (
    [...subformulas(plan), ...label].some(reads) ||
    subplans(plan).some((next) => isReadIn(next, variables, path))
  );
}

const countStates = (plan: Plan): number =>
  plan.step === 'successor' ? 1 : subplans(plan).reduce((sum, next) => sum + countStates(next), 0);

function withValues(
  path: Path,
  added: readonly (readonly [number, Code])[],
  entry: string | undefined,
): Path {
  const { variables } = path.file.module;
  const values = new Map([...path.values, ...added]);
  const building: StateAccess = {
    read(variable) {
      const code = values.get(variable);
      if (code === undefined || code.text === '')
        throw new Error(`the value of ${variables[variable]} was not kept`);
      return code;
    },
    whole() {
      const known = [...values]
        .filter(([, { text }]) => text !== '')
        .map(([variable, { text }]) => property(variables[variable] as string, text));
      return path.role === 'action'
        ? `{ ${list([`...${path.now.whole()}`, ...known])} }`
        : `{ ${list(known)} } as State`;
    },
  };
  return {
    ...path,
    values,
    entries: entry === undefined ? path.entries : [...path.entries, entry],
    [path.role === 'action' ? 'next' : 'now']: building,
  };
}

function assignment({ variable, value, next, span }: Plan<'assign'>, path: Path): string {
  const { file } = path;
  const name = file.module.variables[variable] as string;
  if (path.role === 'action' && value.op === 'variable' && value.index === variable)
    return statements(next, {
      ...withValues(path, [[variable, write(value, path)]], undefined),
      unchanged: [...path.unchanged, { variable, mark: mark(span, path) }],
    });
  const written = writeValue(value, path);
  const bound = file.flow(file.module, `bound ${variable}`);
  const type = file.flow(
    file.module,
    variable,
    bound.length === 0 ? written.type : types.restrict(written.type, bound),
  );
  const code = as(written, type, path);
  const isRepeated = countStates(next) > 1 && withoutMarks(code.text).length > 20;
  const isShared = isRepeated || isReadIn(next, [variable], path);
  if (!isShared || /^[\w.]+$/.test(code.text))
    return statements(
      next,
      withValues(
        path,
        [[variable, isShared ? code : { text: '', type }]],
        mark(span, path) + property(name, code.text),
      ),
    );
  const [text, inner] = declare(path, path.role === 'action' ? `${name}Next` : name);
  const rest = statements(
    next,
    withValues(inner, [[variable, { text, type: code.type }]], property(name, text)),
  );
  return `${mark(span, path)}const ${text}: ${file.nameOf(code.type)} = ${code.text};\n${rest}`;
}

function loop(plan: Plan<'each'>, path: Path): string {
  const kept = path.actions.keptCall(plan);
  if (kept !== undefined) return callOf(kept, plan.next, path);
  const set = iterable(plan.bound.set, path);
  const [names, inner] = pattern(plan.bound, types.elementOf(set.type), path);
  return `${mark(plan.bound.span, path)}for (const ${names} of ${set.text}) {\n${statements(plan.next, { ...inner, exit: 'continue' })}\n}`;
}

function callOf({ call, action, isLabel }: KeptCall, assignments: Plan, outer: Path): string {
  const { file } = outer;
  const next = action.assigns.reduce((plan) => (plan as Plan<'assign'>).next, assignments);
  const { text, operands } = invocation(call, outer.role, outer);
  const start = mark(call.span, outer);
  const path: Path = isLabel
    ? {
        ...outer,
        label: labelOf(
          call.definition.action ?? '',
          call.definition.parameters.map(({ name }) => name),
          operands,
        ),
        isLabelled: true,
      }
    : outer;
  if (
    next.step === 'successor' &&
    path.entries.length + path.unchanged.length === 0 &&
    action.gives !== 'changes'
  ) {
    if (path.gives === 'truth' || (path.gives === action.gives && (isLabel || path.gives === 'states')))
      return `${start}yield* ${text};`;
    if (
      action.gives === 'states' &&
      typeof path.label !== 'string' &&
      (isLabel || path.actions.labelOf(next) === undefined)
    )
      return `${start}yield* ${callText('steps', [...path.label, text])};`;
  }
  const valuesIn = (state: string): readonly (readonly [number, Code])[] =>
    action.assigns.map((variable) => [
      variable,
      {
        text: state && state + access(file.module.variables[variable] as string),
        type: file.flow(file.module, variable),
      },
    ]);
  if (action.gives === 'changes' && !isReadIn(next, action.assigns, path))
    return statements(next, withValues(path, valuesIn(''), `${start}...${text}`));
  const [name, named] = declare(path, action.gives === 'steps' ? 'step' : 'changes');
  const state = action.gives === 'steps' ? `${name}.state` : name;
  const label = action.gives === 'steps' && isLabel ? name : path.label;
  const inner = withValues({ ...named, label }, valuesIn(state), `...${state}`);
  if (action.gives === 'changes') return `${start}const ${name} = ${text};\n${statements(next, inner)}`;
  return `${start}for (const ${name} of ${text}) {\n${statements(next, { ...inner, exit: 'continue' })}\n}`;
}

/** The properties of the new state so far. */
function entriesOf({ entries, unchanged, now, file }: Path): readonly string[] {
  const names = unchanged.map(({ variable }) => quoted(file.module.variables[variable] as string));
  const marks = [...new Set(unchanged.map((one) => one.mark))].join('');
  return names.length === 0
    ? entries
    : [...entries, `${marks}...${callText('UNCHANGED', [now.whole(), ...names])}`];
}

const objectOf = (entries: readonly string[]): string =>
  `{\n${entries.map((entry) => `${entry},\n`).join('')}}`;

/** In `A \cdot B`, A builds the state from which B starts. */
function between({ part, next }: Plan<'between'>, path: Path): string {
  const { before = path, file } = path;
  if (part === 'first')
    return statements(next, { ...path, before: path, entries: [], unchanged: [], values: new Map() });
  if (part === 'last') {
    const ended = { ...path, entries: [...before.entries, ...entriesOf(path)], unchanged: before.unchanged };
    return statements(
      next,
      withValues(
        { ...ended, now: before.now, isPrimed: before.isPrimed, before: before.before },
        [],
        undefined,
      ),
    );
  }
  const [name, named] = declare(path, 'between');
  const { values, label, isLabelled } = before;
  // As under a prime, a LET definition must not read the state that it has captured.
  const second = {
    ...named,
    now: stateNamed(name, file),
    isPrimed: true,
    entries: [],
    unchanged: [],
    values,
    label,
    isLabelled,
  };
  const state = objectOf([`...${path.now.whole()}`, ...entriesOf(path)]);
  return `const ${name}: State = ${state};\n${statements(next, withValues(second, [], undefined))}`;
}

function successor(plan: Plan<'successor'>, path: Path): string {
  if (path.gives === 'truth') return 'yield true;';
  const state = path.unchanged.length === path.file.module.variables.length ? 's' : objectOf(entriesOf(path));
  if (path.gives !== 'steps') return `${path.gives === 'changes' ? 'return' : 'yield'} ${state};`;
  const inlined = path.isLabelled ? undefined : path.actions.labelOf(plan);
  const label =
    inlined === undefined
      ? path.label
      : labelOf(
          inlined.action,
          inlined.formals,
          inlined.parameters.map((parameter) => write(parameter, path).text),
        );
  if (typeof label === 'string') return `yield { ...${label}, state: ${state} };`;
  return `yield* steps(${label.join(', ')}, [${state}]);`;
}

/** With their names, traces and adapters can refer to the parameters. Those of an instance have no usable names. */
export function labelOf(
  action: string,
  formals: readonly string[],
  values: readonly string[],
): readonly [string, string] {
  const isNamed = formals.length > 0 && formals.every((formal) => /^[A-Za-z]\w*$/.test(formal));
  const fields = formals.map((formal, index) => property(formal, values[index] as string));
  return [quoted(action), isNamed ? `{ ${list(fields)} }` : `[${list(values)}]`];
}

export const startOfPath = (
  scope: Scope,
  start: Pick<Path, 'actions' | 'role' | 'gives' | 'label'>,
): Path => ({
  ...scope,
  ...start,
  exit: 'return',
  pending: [],
  entries: [],
  unchanged: [],
  values: new Map(),
  isLabelled: false,
});

/** `ENABLED A`, from the plan of A. */
export function enabled(plan: Plan, actions: Actions, scope: Scope): Code {
  const body = statements(
    plan,
    startOfPath({ ...scope, isPrimed: false }, { actions, role: 'action', gives: 'truth', label: '' }),
  );
  const [, only] = /^yield\* ([^\n]*);$/.exec(withoutMarks(body)) ?? [];
  return { text: callText('ENABLED', [only ?? `(function* () {\n${body}\n})()`]), type: types.boolean };
}
