import type { Variable } from './action.js';
import { termsFor } from './domain.js';
import { expression } from './expression.js';
import { type Declared, innerModule } from './inner-module.js';
import { leaf } from './leaf.js';
import type { ActionUse } from './next.js';
import { scalars, type Type } from './type.js';
import { newName, oneIn, someType, type Term, type Writer } from './writer.js';

/** An INSTANCE with its modules, and the terms that it offers to the root module. */
export interface Instanced {
  readonly modules: { readonly [name: string]: string };
  readonly units: readonly string[];
  readonly cfg: readonly string[];
  readonly ofStates: readonly Term[];
  readonly ofSteps: readonly Term[];
  /** An action that assigns every variable. */
  readonly action: ActionUse | undefined;
}

interface Root {
  readonly number: number;
  readonly variables: readonly Variable[];
}

/**
 * An INSTANCE in a random form: named, parameterized or unnamed; LOCAL or not; with explicit or implicit substitutions.
 * Its module instantiates another.
 */
export function instanced(writer: Writer, root: Root): Instanced {
  const { number } = root;
  const form = writer.random.pick(['named', 'named', 'parameterised', 'unnamed'] as const);
  const parameter = form === 'parameterised' ? newName(writer, 'w') : undefined;
  const type = writer.random.pick(scalars);
  const hasAction = oneIn(writer, 2);
  const isImplicit = hasAction && oneIn(writer, 3);
  const constant: Declared = {
    name: 'kk',
    replacement: parameter ?? expression({ ...writer, known: [], depth: 1 }, type),
    known: (name) => [{ text: name, type }],
  };
  const declared = hasAction ? renamed(writer, root, isImplicit) : expressed(writer);
  const inner = innerModule(writer, { number, constant, declared, hasAction });
  const substituted = [constant, ...(isImplicit ? [] : declared)];
  const withs = substituted.map(({ name, replacement }) => `${name} <- ${replacement}`).join(', ');
  const local = oneIn(writer, 4) ? 'LOCAL ' : '';
  const name = form === 'unnamed' ? '' : `J_${number}${parameter === undefined ? '' : `(${parameter})`} == `;
  const argument = leaf({ ...writer, depth: 0, known: [] }, type, expression);
  const prefix = form === 'unnamed' ? '' : `J_${number}${parameter === undefined ? '' : `(${argument})`}!`;
  // If the INSTANCE has a parameter, TLC 2.18 fails on reaching the override.
  const { units, cfg } =
    parameter === undefined ? overridden(writer, number, inner.term) : { units: [], cfg: [] };
  return {
    modules: inner.modules,
    units: [`${local}${name}INSTANCE I_${number} WITH ${withs}`, ...units],
    cfg,
    ofStates: inner.ofStates(prefix),
    ofSteps: inner.ofSteps(prefix),
    action: hasAction
      ? {
          ...inner.action,
          name: `${prefix}Act_${number}`,
          foreign: {
            label: `${form === 'unnamed' ? '' : `J_${number}!`}Act_${number}`,
            operands: parameter === undefined ? [] : [argument],
          },
        }
      : undefined,
  };
}

/** Substitutes variables for variables, either rotated or under the same names. */
function renamed(writer: Writer, { variables }: Root, isImplicit: boolean): readonly Declared[] {
  const by = isImplicit ? 0 : 1 + writer.random.below(2);
  return variables.map((_, index) => {
    const { name: replacement, domain } = variables[(index + by) % variables.length] as Variable;
    const name = isImplicit ? replacement : `v${'abc'[index] ?? ''}`;
    return {
      name,
      replacement,
      known: (text) => termsFor(text, domain),
      variable: { name, domain },
    };
  });
}

/** Substitutes expressions for variables. */
function expressed(writer: Writer): readonly Declared[] {
  return ['va', 'vb'].map((name) => {
    const type = someType({ ...writer, depth: 1 });
    return {
      name,
      replacement: expression({ ...writer, depth: 1 }, type),
      known: (text) => [{ text, type }],
    };
  });
}

/** Sometimes overrides a definition of the module with one of the root, in the cfg file. */
function overridden(
  writer: Writer,
  number: number,
  term: Type,
): { readonly units: readonly string[]; readonly cfg: readonly string[] } {
  if (!oneIn(writer, 4)) return { units: [], cfg: [] };
  const replacement = `TermInstead_${number}`;
  return {
    units: [`${replacement} == ${expression({ ...writer, known: [], depth: 1 }, term)}`],
    cfg: [`CONSTANT Term_${number} <- [I_${number}] ${replacement}`],
  };
}
