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
export interface Targets {
  readonly prime: '' | "'";
  readonly remaining: readonly Variable[];
}

/** A formula that assigns each of the target variables on every path. */
export function action(writer: Writer, targets: Targets): string {
  if (writer.depth <= 0) return assignments(writer, targets);
  return writer.random.pick(forms)(deeper(writer), targets);
}

const shallow = (writer: Writer): Writer => ({ ...writer, depth: Math.min(writer.depth, 1) });
const guard = (writer: Writer): string => expression(shallow(writer), boolean);

const forms: readonly ((writer: Writer, targets: Targets) => string)[] = [
  (writer, targets) => `(${guard(writer)} /\\ ${action(writer, targets)})`,
  (writer, targets) => `(\\/ ${action(writer, targets)} \\/ ${action(writer, targets)})`,
  (writer, targets) => {
    const name = newName(writer);
    const { text, type } = argumentSets[writer.random.pick(['m', 'n'] as const)];
    return `(\\E ${name} \\in ${text} : ${action(withTerms(writer, { text: name, type }), targets)})`;
  },
  (writer, targets) => {
    const [name, type] = [newName(writer), someType(shallow(writer))];
    const set = expression(shallow(writer), { kind: 'set', of: type });
    return `(\\E ${name} \\in ${set} : ${action(withTerms(writer, { text: name, type }), targets)})`;
  },
  (writer, targets) =>
    `(IF ${guard(writer)} THEN ${action(writer, targets)} ELSE ${action(writer, targets)})`,
  (writer, targets) =>
    `(CASE ${guard(writer)} -> ${action(writer, targets)} [] ${guard(writer)} -> ${action(writer, targets)} [] OTHER -> ${action(writer, targets)})`,
  (writer, targets) => {
    const [name, type] = [newName(writer, 'd'), someType(shallow(writer))];
    return `(LET ${name} == ${expression(shallow(writer), type)} IN ${action(withTerms(writer, { text: name, type }), targets)})`;
  },
  assignInSequence,
  assignInSequence,
  assignOptionally,
  assignments,
  assignRecursively,
  assignForAll,
];

/** A recursive operator that assigns in its base case, or on the way down or up. */
function assignRecursively(writer: Writer, targets: Targets): string {
  const [name, depth] = [newName(writer, 'R'), newName(writer)];
  const again = `${name}(${depth} - 1)`;
  const step = writer.random.pick([
    () => again,
    () => `(${assignments(writer, targets)} \\/ ${again})`,
    () => `(${optionalAssignments(writer, targets)} /\\ ${again})`,
    () => `((${again} \\/ ${again}) /\\ ${assignments(writer, targets)})`,
  ])();
  const body = `IF ${depth} = 0 THEN ${action(writer, targets)} ELSE ${step}`;
  return `(LET RECURSIVE ${name}(_) ${name}(${depth}) == ${body} IN ${name}(${writer.random.below(3)}))`;
}

/** A `\A` that assigns a different variable for each element. */
function assignForAll(writer: Writer, targets: Targets): string {
  const name = newName(writer);
  const instances = targets.remaining.map(
    (variable, index) => `(${name} = ${index} => ${assignment(shallow(writer), variable, targets)})`,
  );
  return `(\\A ${name} \\in 0..${instances.length} : (${[...instances, 'TRUE'].join(' /\\ ')}))`;
}

/** Assigns one variable, and then the rest, which may read it. */
function assignInSequence(writer: Writer, targets: Targets): string {
  const [variable, ...remaining] = shuffled(writer, targets.remaining);
  if (variable === undefined) return guard(writer);
  const first = action(writer, { ...targets, remaining: [variable] });
  const assigned = withTerms(writer, ...termsFor(`${variable.name}${targets.prime}`, variable.domain));
  return `(${first} /\\ ${action(assigned, { ...targets, remaining })})`;
}

/** Assignments that only some paths make, followed by an action that either compares or assigns these variables. */
function assignOptionally(writer: Writer, targets: Targets): string {
  return `(${optionalAssignments(writer, targets)} /\\ ${action(writer, targets)})`;
}

function optionalAssignments(writer: Writer, targets: Targets): string {
  const optional = targets.remaining.map((variable) => {
    const [condition, assigned] = [guard(writer), assignment(shallow(writer), variable, targets)];
    return writer.random.pick([
      `(IF ${condition} THEN ${assigned} ELSE TRUE)`,
      `(${condition} => ${assigned})`,
      `(${condition} \\/ ${assigned})`,
    ]);
  });
  return optional.length === 0 ? 'TRUE' : optional.join(' /\\ ');
}

function assignments(writer: Writer, targets: Targets): string {
  let current = shallow(writer);
  const parts: string[] = [];
  for (const variable of shuffled(writer, targets.remaining)) {
    parts.push(assignment(current, variable, targets));
    current = withTerms(current, ...termsFor(`${variable.name}${targets.prime}`, variable.domain));
    // A second assignment is a condition.
    if (oneIn(writer, 12)) parts.push(assignment(current, variable, targets));
  }
  if (parts.length === 0) return guard(writer);
  return parts.length === 1 ? (parts[0] as string) : `(${parts.join(' /\\ ')})`;
}

function assignment(writer: Writer, { name, domain }: Variable, { prime }: Targets): string {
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
