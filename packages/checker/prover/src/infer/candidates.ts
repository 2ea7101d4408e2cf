import type { Theory } from '@synod/compiler/internal';
import { isTuple, key, SynodError, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { Deadline } from '../deadline.js';

/** The reachable states of a small instance. */
export interface Sample {
  readonly constants: readonly TlaValue[];
  readonly states: readonly (readonly TlaValue[])[];
}

/** A quantified variable of the candidate invariants. */
interface Binder {
  readonly name: string;
  /** The name of the set that it ranges over. */
  readonly set: string;
  readonly elements: ReadonlySet<string>;
}

const maxLiterals = 3;
const maxAtoms = 70;
const maxSampledStates = 3000;
const maxCandidates = 1500;

const bounds = (used: readonly Binder[]): string =>
  used.map(({ name, set }) => `${name} \\in ${set}`).join(', ');

/**
 * Finds candidate invariants: the universally quantified clauses of up to three literals that hold in all sampled
 * states. Returns them as TLA+ text, shortest first.
 */
export async function findCandidates(
  theory: Theory,
  sample: Sample,
  { run }: Deadline,
): Promise<readonly string[]> {
  const stride = Math.ceil(sample.states.length / maxSampledStates);
  const states = sample.states.filter((_, index) => index % stride === 0);
  const binders = await bindersFor(theory, { ...sample, states }, run);
  const columns = new Map<string, string>();
  for (const atom of run(() => atomsFor(theory, { ...sample, states }, binders))) {
    if (columns.size === maxAtoms) break;
    const column = await evaluateAtom(
      theory,
      { ...sample, states },
      binders.length === 0 ? `<<${atom}>>` : `[${bounds(binders)} |-> ${atom}]`,
      run,
    );
    if (column !== undefined) columns.set(atom, column);
  }
  const [first, second] = binders;
  const swapBinders = (text: string): string =>
    first && first.set === second?.set
      ? text.replaceAll(new RegExp(`\\b(?:${first.name}|${second.name})\\b`, 'g'), (name) =>
          name === first.name ? second.name : first.name,
        )
      : text;
  const canonical = (clause: readonly string[]): string =>
    clause
      .map((part) => (part === `${second?.name} = ${first?.name}` ? swapBinders(part) : part))
      .sort()
      .join();
  const seen = new Set<string>();
  return run(() => validClauses(columns))
    .filter(
      (clause) =>
        !clause.includes(`${first?.name} # ${second?.name}`) &&
        !seen.has(canonical(clause.map(swapBinders))) &&
        seen.add(canonical(clause)),
    )
    .slice(0, maxCandidates)
    .map((clause) => {
      const body = clause.join(' \\/ ');
      const used = binders.filter(({ name }) => new RegExp(`\\b${name}\\b`).test(body));
      return used.length === 0 ? body : `\\A ${bounds(used)} : ${body}`;
    });
}

/**
 * The truth values of an atom for all states and bindings, as binary digits. Undefined if it cannot be evaluated.
 *
 * @param table a TLA+ function that maps each binding of the quantified variables to the atom's value
 */
async function evaluateAtom(
  theory: Theory,
  { constants, states }: Sample,
  table: string,
  run: Deadline['run'],
): Promise<string | undefined> {
  try {
    const formula = await theory.parse(table);
    return run(() =>
      states
        .flatMap(
          (state) =>
            entriesOf(theory.evaluate(formula, [...state, ...constants], [...state, ...constants])) ?? [],
        )
        .map(([, value]) => (value === true ? '1' : '0'))
        .join(''),
    );
  } catch (error) {
    if (error instanceof SynodError) return undefined;
    throw error;
  }
}

/** The minimal disjunctions of literals that are true in every row of the atoms' truth table. */
function validClauses(columns: ReadonlyMap<string, string>): readonly (readonly string[])[] {
  const texts = [...columns.values()];
  const rows = new Set(Array.from(texts[0] ?? '', (_, row) => texts.map((column) => column[row]).join('')));
  const all = (1n << BigInt(rows.size)) - 1n;
  const literals = [...columns.keys()].flatMap((atom, index) => {
    const trueRows = BigInt(`0b0${[...rows].map((row) => row[index]).join('')}`);
    return [
      { index, text: atom, rows: trueRows },
      { index, text: negate(atom), rows: all ^ trueRows },
    ];
  });
  type Literal = (typeof literals)[number];
  const valid: (readonly Literal[])[] = [];
  const extend = (clause: readonly Literal[], covered: bigint, length: number): void => {
    if (clause.length === length) {
      const isMinimal = (): boolean =>
        clause.every(
          (omitted) =>
            clause.reduce((sum, other) => (other === omitted ? sum : sum | other.rows), 0n) !== all,
        );
      if (covered === all && isMinimal()) valid.push(clause);
    } else if (covered !== all) {
      for (const next of literals)
        if (next.index > (clause.at(-1)?.index ?? -1)) extend([...clause, next], covered | next.rows, length);
    }
  };
  for (let length = 1; length <= maxLiterals; length++) extend([], 0n, length);
  return valid.map((clause) => clause.map(({ text }) => text));
}

function negate(atom: string): string {
  const [, left, operator, right] = /^(.*) (\\in|=|<=) (.*)$/.exec(atom) ?? [];
  return operator === undefined
    ? `~${atom}`
    : `${left} ${{ '\\in': '\\notin', '=': '#', '<=': '>' }[operator]} ${right}`;
}

function entriesOf(value: TlaValue): readonly (readonly [TlaValue, TlaValue])[] | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction)
    return value.domain.map((argument, index) => [argument, value.valueAt(index)]);
  return isTuple(value) ? value.map((item, index) => [index + 1, item]) : Object.entries(value);
}

/**
 * Chooses the quantified variables: two over one constant set that occurs in the states, and one over a second, disjoint
 * set. Sets that are the domain of a state variable are preferred.
 */
async function bindersFor(
  theory: Theory,
  { constants, states }: Sample,
  run: Deadline['run'],
): Promise<readonly Binder[]> {
  const sets = new Map<string, TlaValue | undefined>(
    theory.constants.map(({ name }, index) => [name, constants[index]]),
  );
  const state = [...(states[0] ?? []), ...constants];
  for (const name of theory.definitions) {
    try {
      const formula = await theory.parse(name);
      const { now, next } = theory.analysis.reads(formula);
      const dependsOnlyOnConstants =
        now.size > 0 && next.size === 0 && [...now].every((index) => index >= theory.variables.length);
      if (dependsOnlyOnConstants && !theory.analysis.isTemporal(formula))
        sets.set(
          name,
          run(() => theory.evaluate(formula, state, state)),
        );
    } catch (error) {
      if (!(error instanceof SynodError)) throw error;
    }
  }
  const domains = new Set(
    states.flat().map((value) =>
      entriesOf(value)
        ?.map(([argument]) => key(argument))
        .sort()
        .join(),
    ),
  );
  const text = states.flat().map(key).join();
  const ranked = [...sets]
    .flatMap(([set, value]) => {
      const items = value instanceof TlaSet ? [...value] : [];
      const elements = items.map(key).sort();
      const isDomain = domains.has(elements.join());
      const isUsed =
        items.every((item) => typeof item === 'symbol' || typeof item === 'string') &&
        elements.some((element) => text.includes(element));
      return items.length > 0 && items.length <= 8 && (isDomain || isUsed)
        ? [{ set, elements, rank: isDomain ? 0 : 1 }]
        : [];
    })
    .sort((a, b) => a.rank - b.rank);
  const [main] = ranked;
  const other = ranked.find(({ elements }) => !elements.some((element) => main?.elements.includes(element)));
  const reservedNames = new Set([...theory.variables, ...theory.definitions, ...sets.keys()]);
  const names = ['p', 'q', 'v', 'p1', 'p2', 'v1', 'p_1', 'p_2', 'v_1'].filter(
    (name) => !reservedNames.has(name),
  );
  return [main, main, other].flatMap((item, index) =>
    item ? [{ name: names[index] as string, set: item.set, elements: new Set(item.elements) }] : [],
  );
}

/** Atomic formulas over the state variables and their components, generalized from the values in the sampled states. */
function atomsFor(
  theory: Theory,
  { constants, states }: Sample,
  binders: readonly Binder[],
): readonly string[] {
  const [first, second] = binders;
  const atoms = new Set(first && first.set === second?.set ? [`${first.name} = ${second.name}`] : []);
  const integers = new Set<string>();
  const constantNamesOf = (value: TlaValue): string[] =>
    theory.constants.flatMap(({ name }, index) =>
      key(constants[index] as TlaValue) === key(value) ? [name] : [],
    );
  /** The TLA+ expressions for a value, with each element of a quantified set replaced by a bound variable. */
  const patterns = (value: TlaValue): readonly string[] => {
    const bound = binders.filter(({ elements }) => elements.has(key(value))).map(({ name }) => name);
    if (bound.length > 0) return bound;
    if (typeof value === 'symbol') return constantNamesOf(value);
    if (typeof value !== 'object') return [key(value)];
    if (value instanceof TlaSet) return [...(value.size === 0 ? ['{}'] : []), ...constantNamesOf(value)];
    if (value instanceof TlaFunction) return [];
    const parts = (entriesOf(value) ?? []).reduce<string[][]>(
      (prefixes, [name, item]) =>
        prefixes.flatMap((prefix) =>
          patterns(item).map((text) => [...prefix, isTuple(value) ? text : `${name as string} |-> ${text}`]),
        ),
      [[]],
    );
    return parts.map((items) => (isTuple(value) ? `<<${items.join(', ')}>>` : `[${items.join(', ')}]`));
  };
  const visit = (term: string, value: TlaValue): void => {
    const entries = entriesOf(value);
    if (entries !== undefined) {
      for (const [argument, item] of entries)
        for (const text of patterns(argument)) visit(`${term}[${text}]`, item);
      return;
    }
    if (typeof value === 'boolean') atoms.add(term);
    else if (typeof value !== 'number' || Math.abs(value) <= 2)
      for (const text of patterns(value)) atoms.add(`${term} = ${text}`);
    if (typeof value === 'number') integers.add(term);
    if (value instanceof TlaSet)
      for (const element of value) for (const text of patterns(element)) atoms.add(`${text} \\in ${term}`);
  };
  theory.variables.forEach((name, index) => {
    for (const value of new Map(
      states.map((state) => [key(state[index] as TlaValue), state[index] as TlaValue]),
    ).values())
      visit(name, value);
  });
  const numbers = [
    ...integers,
    ...theory.constants.flatMap(({ name }, index) => (typeof constants[index] === 'number' ? [name] : [])),
  ];
  for (const a of numbers)
    for (const b of numbers) if (a !== b && (integers.has(a) || integers.has(b))) atoms.add(`${a} <= ${b}`);
  return [...atoms, ...[...integers].map((term) => `0 <= ${term}`)];
}
