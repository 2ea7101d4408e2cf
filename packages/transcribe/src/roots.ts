// The functions that the specification itself lists: Init, Next, the invariants and the assumptions.
import type { FormulaDefinition as Definition, Formula } from '@synod/compiler';
import { contains, newDefinition, type ParametricModule } from '@synod/compiler/internal';
import { builtins } from './builtins.js';
import { type Input, type Role, writeSet } from './code.js';
import { property } from './names.js';
import * as types from './types.js';
import type { Writer } from './writer.js';

/** The definition that a formula merely calls, or else a new one. */
export function definitionOf(formula: Formula, name: string, module: ParametricModule): Definition {
  const only = formula.op === 'and' && formula.items.length === 1 ? (formula.items[0] as Formula) : formula;
  if (only.op === 'call' && only.arguments.length === 0 && only.definition.action !== undefined)
    return only.definition;
  return { ...newDefinition(module.lowering, name, formula), inner: false };
}

/** The first part of a formula that cannot be written. */
export function obstacleIn(formula: Formula): string | undefined {
  let found: Formula | undefined;
  contains(
    formula,
    (part) => (found ??= part.op === 'builtin' && !builtins.has(part.name) ? part : undefined) !== undefined,
  );
  return (
    found && `it uses \`${found.span.text.split('\n')[0]}\` (${found.span.file}, line ${found.span.line})`
  );
}

/** The invariants or assumptions, as entries of the specification. */
export function conditions(
  all: ParametricModule['invariants'],
  inputs: readonly ('k' | 's')[],
  writer: Writer,
  notes: string[],
): readonly string[] {
  return [...new Map(all.map(({ name, body }) => [name, body]))].flatMap(([name, body]) => {
    const obstacle = obstacleIn(body);
    if (obstacle !== undefined)
      notes.push(`${name} is not written, and is checked only on the module: ${obstacle}.`);
    if (obstacle !== undefined) return [];
    const definition = definitionOf(body, name.includes(' ') ? 'Assumption' : name, writer.module);
    return property(name, reference(definition, 'value', inputs, writer));
  });
}

/** A function with the inputs that the specification passes. Another may have needed it first, with fewer. */
export function reference(
  definition: Definition,
  role: Role,
  inputs: readonly Input[],
  writer: Writer,
): string {
  const written = writer.functionFor(definition, role, { inputs, isCondition: true });
  if (written.inputs.length === inputs.length) return written.name;
  return `(${inputs.join(', ')}) => ${written.name}${written.isConst ? '' : `(${written.inputs.join(', ')})`}`;
}

/** An invariant `v \in S` gives v the type of S's elements, whatever the assignments seem to allow. */
export function addBounds(formula: Formula, writer: Writer): void {
  const { module } = writer;
  if (formula.op === 'and') for (const item of formula.items) addBounds(item, writer);
  if (
    formula.op === 'call' &&
    formula.arguments.length === 0 &&
    !module.lowering.facts.isRecursive(formula.definition)
  )
    addBounds(formula.definition.body, writer);
  if (formula.op !== 'builtin' || !['\\in', '\\subseteq'].includes(formula.name)) return;
  const [variable, set] = formula.arguments as [Formula, Formula];
  if (
    variable.op !== 'variable' ||
    !module.lowering.facts.isConstant(set) ||
    writer.flow(module, `bound ${variable.index}`).length > 0
  )
    return;
  const { type } = writeSet(set, writer.scopeOf(undefined));
  const bound = formula.name === '\\in' ? types.elementOf(type) : type;
  writer.flow(module, `bound ${variable.index}`, bound);
  writer.flow(module, variable.index, bound);
}
