import { argumentSets, type Domain, termsFor, value } from './domain.js';
import { expression } from './expression.js';
import { boolean } from './type.js';
import { deeper, newName, oneIn, someType, type Writer, withTerms } from './writer.js';

/** A variable and the values that it may have. */
export interface Variable {
  readonly name: string;
  readonly domain: Domain;
}

/** The variables to assign: `x` for Init, `x'` for Next. */
export interface Goal {
  readonly prime: '' | "'";
  readonly remaining: readonly Variable[];
}

/** A formula that assigns each of the goal's variables on every path. */
export function action(writer: Writer, goal: Goal): string {
  if (writer.depth <= 0) return assignments(writer, goal);
  return writer.random.pick(forms)(deeper(writer), goal);
}

const expressions = (writer: Writer): Writer => ({ ...writer, depth: Math.min(writer.depth, 1) });
const guard = (writer: Writer): string => expression(expressions(writer), boolean);

const forms: readonly ((writer: Writer, goal: Goal) => string)[] = [
  (writer, goal) => `(${guard(writer)} /\\ ${action(writer, goal)})`,
  (writer, goal) => `(\\/ ${action(writer, goal)} \\/ ${action(writer, goal)})`,
  (writer, goal) => {
    const name = newName(writer);
    const { text, type } = argumentSets[writer.random.pick(['m', 'n'] as const)];
    return `(\\E ${name} \\in ${text} : ${action(withTerms(writer, { text: name, type }), goal)})`;
  },
  (writer, goal) => {
    const [name, type] = [newName(writer), someType(expressions(writer))];
    const set = expression(expressions(writer), { kind: 'set', of: type });
    return `(\\E ${name} \\in ${set} : ${action(withTerms(writer, { text: name, type }), goal)})`;
  },
  (writer, goal) => `(IF ${guard(writer)} THEN ${action(writer, goal)} ELSE ${action(writer, goal)})`,
  (writer, goal) =>
    `(CASE ${guard(writer)} -> ${action(writer, goal)} [] ${guard(writer)} -> ${action(writer, goal)} [] OTHER -> ${action(writer, goal)})`,
  (writer, goal) => {
    const [name, type] = [newName(writer, 'd'), someType(expressions(writer))];
    return `(LET ${name} == ${expression(expressions(writer), type)} IN ${action(withTerms(writer, { text: name, type }), goal)})`;
  },
  assignInSequence,
  assignInSequence,
  assignOptionally,
  assignments,
];

/** Assigns one variable, and then the rest, which may read it. */
function assignInSequence(writer: Writer, goal: Goal): string {
  const [variable, ...remaining] = shuffled(writer, goal.remaining);
  if (variable === undefined) return guard(writer);
  const first = action(writer, { ...goal, remaining: [variable] });
  const assigned = withTerms(writer, ...termsFor(`${variable.name}${goal.prime}`, variable.domain));
  return `(${first} /\\ ${action(assigned, { ...goal, remaining })})`;
}

/** Assignments that only some paths make, followed by an action that either compares or assigns these variables. */
function assignOptionally(writer: Writer, goal: Goal): string {
  const optional = goal.remaining.map((variable) => {
    const [condition, assigned] = [guard(writer), assignment(expressions(writer), variable, goal)];
    return writer.random.pick([
      `(IF ${condition} THEN ${assigned} ELSE TRUE)`,
      `(${condition} => ${assigned})`,
      `(${condition} \\/ ${assigned})`,
    ]);
  });
  return `(${[...optional, action(writer, goal)].join(' /\\ ')})`;
}

function assignments(writer: Writer, goal: Goal): string {
  let current = expressions(writer);
  const parts: string[] = [];
  for (const variable of shuffled(writer, goal.remaining)) {
    parts.push(assignment(current, variable, goal));
    current = withTerms(current, ...termsFor(`${variable.name}${goal.prime}`, variable.domain));
    // A second assignment is a condition.
    if (oneIn(writer, 12)) parts.push(assignment(current, variable, goal));
  }
  if (parts.length === 0) return guard(writer);
  return parts.length === 1 ? (parts[0] as string) : `(${parts.join(' /\\ ')})`;
}

function assignment(writer: Writer, { name, domain }: Variable, { prime }: Goal): string {
  const old = prime === '' ? undefined : name;
  if (old !== undefined && oneIn(writer, 4)) return `UNCHANGED ${writer.random.pick([name, `<<${name}>>`])}`;
  if (oneIn(writer, 4))
    return `${name}${prime} \\in {${value(writer, domain, old)}, ${value(writer, domain)}}`;
  return `${name}${prime} = ${value(writer, domain, old)}`;
}

function shuffled(writer: Writer, variables: readonly Variable[]): readonly Variable[] {
  const remaining = [...variables];
  return variables.map(() => remaining.splice(writer.random.below(remaining.length), 1)[0] as Variable);
}
